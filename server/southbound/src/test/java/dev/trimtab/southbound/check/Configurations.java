package dev.trimtab.southbound.check;

import static java.util.Objects.requireNonNull;

import com.google.common.io.Resources;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.ClaimState;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.port.render.LazyRenderState;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.records.LoggedChange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeSnapshot;

/** Makes the transactions of the check, as the server's kernel does. Each method gives nothing where the kernel would refuse. */
final class Configurations {
    static final TargetId TARGET = new TargetId("box");
    static final ServedModel SERVED = load();
    static final Path SEARCH = Path.parse("/box/search");
    static final Path VLANS = Path.parse("/box/vlan");

    private static final LoadedModel MODEL = SERVED.model();
    private static final Claim.Claimant SERVICE =
            new Claim.Claimant(new RenderInput("service", TARGET, "one"), "rule", "", 0, false);
    private static final Map<Values, DataTreeSnapshot> TREES = new ConcurrentHashMap<>();

    private Configurations() {}

    /**
     * One revision, with the change that has led to it.
     *
     * @param claimed what the service wants
     * @param rendered the nodes of those that no person has set
     */
    record Version(Values values, Values claimed, Set<String> rendered, TargetSnapshot snapshot, LoggedChange change) {
        Version with(UnaryOperator<Lineage> lineage) {
            TargetChange other = change.change().with(lineage.apply(change.lineage()));
            return new Version(values, claimed, rendered, snapshot, new LoggedChange(change.transaction(), other));
        }

        String key() {
            return values + " " + claimed + " " + rendered;
        }
    }

    private static ServedModel load() {
        try {
            String yang = Resources.toString(Resources.getResource("check/shapes.yang"), StandardCharsets.UTF_8);
            return TestModels.with("shapes", yang).require(new ModelId("shapes", "1.0.0"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Version first() {
        var empty = new TargetSnapshot(TARGET, SERVED, Revision.NONE, 0, Instant.EPOCH, Nodes.emptyTree(MODEL));
        return new Version(
                Values.NONE,
                Values.NONE,
                Set.of(),
                empty.with(LazyRenderState.NONE),
                new LoggedChange(0, new TargetChange(MODEL.id(), Revision.NONE, List.of())));
    }

    /** A person's change. It may not touch what the service wants, nor write into an entry of the service. */
    static Optional<Version> change(Version now, Values next, Lineage lineage) {
        boolean touchesService = now.values().differences(next).stream()
                .anyMatch(node -> now.claimed().has(node)
                        || Values.entryAround(node)
                                .filter(now.rendered()::contains)
                                .isPresent());
        return touchesService || !next.isValid() || next.equals(now.values())
                ? Optional.empty()
                : Optional.of(version(now, next, now.claimed(), now.rendered(), lineage, false));
    }

    static Optional<Version> toggleService(Version now, String edits) {
        if (!now.claimed().nodes().isEmpty()) {
            return Optional.of(version(
                    now, now.values().without(now.rendered()::contains), Values.NONE, Set.of(), Lineage.NONE, true));
        }
        Values next = now.values().edited(edits);
        Set<String> added = now.values().differences(next);
        return added.isEmpty() || added.stream().anyMatch(now.values()::has)
                ? Optional.empty()
                : Optional.of(version(now, next, Values.of(edits), added, Lineage.NONE, true));
    }

    static Optional<Version> undo(Version now, Version before, Version undone) {
        TargetChange change = undone.change().change();
        List<Edit> edits =
                change.edits().stream().flatMap(Configurations::parts).toList();
        if (!change.lineage().merged().isEmpty() && change.lineage().importedFrom() == null) {
            Values next = now.values();
            for (String node : before.values().differences(undone.values())) {
                next = next.edited((before.values().has(node) ? "" : "-") + node.substring("/box/".length()));
            }
            return change(now, next, Lineage.undoOf(change));
        }
        if (change.isOnlyRendered() || !edits.stream().allMatch(edit -> isAsLeft(edit, now.snapshot()))) {
            return Optional.empty();
        }
        return change(now, values(Nodes.written(now.snapshot(), TreeEdits.reverse(edits))), Lineage.undoOf(change));
    }

    private static Stream<Edit> parts(Edit edit) {
        Instance at = PathResolver.resolve(MODEL, edit.path());
        if (at.schema().kind() != SchemaNode.Kind.CONTAINER || at.schema().presence()) {
            return Stream.of(edit);
        }
        NormalizedNode empty = TreeEdits.decode(MODEL, at, "{}");
        List<Edit> parts = switch (edit) {
            case Edit.Put put -> TreeEdits.edits(at, empty, TreeEdits.decode(MODEL, at, put.json()));
            case Edit.Delete delete -> TreeEdits.edits(at, TreeEdits.decode(MODEL, at, delete.before()), empty);
        };
        return parts.stream().flatMap(Configurations::parts);
    }

    private static boolean isAsLeft(Edit edit, TargetSnapshot now) {
        Instance at = PathResolver.resolve(MODEL, edit.path());
        return UserOrder.isSame(
                edit instanceof Edit.Put put ? TreeEdits.decode(MODEL, at, put.json()) : null,
                now.read(at.id()).orElse(null));
    }

    /** An import or an adoption. */
    static Optional<Version> takeOver(Version now, List<Operation> operations, Set<Path> merged) {
        if (!operations.isEmpty() && operations.getFirst() instanceof Operation.Values added) {
            Values more = Values.NONE.merged(
                    added.path().toString(), new String(((Value.Json) added.value()).text(), StandardCharsets.UTF_8));
            return change(
                    now,
                    now.values().edited(String.join(" ", more.nodes()).replace("/box/", "")),
                    Lineage.importFrom(BackendId.DEFAULT).merging(Set.of(added.path())));
        }
        List<Edit> edits = operations.stream()
                .<Edit>map(one -> one instanceof Operation.Replace replace
                        ? new Edit.Put(
                                one.path(),
                                new String(((Value.Json) replace.value()).text(), StandardCharsets.UTF_8),
                                null)
                        : new Edit.Delete(one.path(), ""))
                .toList();
        return change(
                now,
                values(Nodes.written(now.snapshot(), edits)),
                Lineage.importFrom(BackendId.DEFAULT).merging(merged));
    }

    /** The configuration of another target that has imported a device. */
    static TargetSnapshot ofNeighbour(Values device) {
        return new TargetSnapshot(
                new TargetId("neighbour"),
                SERVED,
                Revision.NONE.next(),
                0,
                Instant.EPOCH,
                Nodes.written(first().snapshot(), List.of(new Edit.Put(Path.ROOT, device.json(), null)))
                        .intended());
    }

    static Values values(TargetSnapshot snapshot) {
        return Values.NONE.merged("/", JsonWriter.text(MODEL.root(), snapshot.root()));
    }

    private static Version version(
            Version now, Values next, Values claimed, Set<String> rendered, Lineage lineage, boolean isRendered) {
        Revision revision = now.snapshot().revision().next();
        DataTreeSnapshot tree = TREES.computeIfAbsent(
                next,
                _ -> Nodes.written(Nodes.empty(now.snapshot()), List.of(new Edit.Put(Path.ROOT, next.json(), null)))
                        .intended());
        Claims claims = Claims.NONE;
        for (String node : claimed.nodes()) {
            NodeKey key = NodeKey.of(Path.parse(node));
            claims = claims.with(new Claim(key, requireNonNull(claimed.get(node)), SERVICE))
                    .withUserOwned(key, !rendered.contains(node));
        }
        TargetSnapshot snapshot = new TargetSnapshot(TARGET, SERVED, revision, revision.value(), Instant.EPOCH, tree)
                .with(LazyRenderState.of(new ClaimState(claims, null)));
        var change = new TargetChange(
                MODEL.id(),
                revision,
                TreeEdits.edits(MODEL, now.snapshot().root(), snapshot.root()),
                Optional.empty(),
                Optional.of(List.<Edit>of()).filter(_ -> isRendered));
        return new Version(next, claimed, rendered, snapshot, new LoggedChange(revision.value(), change.with(lineage)));
    }

    static Claims claims(TargetSnapshot snapshot) {
        return snapshot.renderState()
                .ifKnown()
                .map(state -> ClaimState.of(state).claims())
                .orElse(Claims.NONE);
    }
}
