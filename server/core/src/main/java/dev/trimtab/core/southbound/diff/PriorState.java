package dev.trimtab.core.southbound.diff;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import dev.trimtab.core.claim.Claim;
import dev.trimtab.core.claim.Claims;
import dev.trimtab.core.claim.NodeKey;
import dev.trimtab.core.southbound.backend.BackendRefusedException;
import dev.trimtab.core.southbound.backend.BackendUnavailableException;
import dev.trimtab.core.southbound.diff.PriorValues.Saved;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeWithValue;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Saves what a shared device has before services write over it, and restores that when their claims go. A write covers the node itself,
 * the other cases of its choices, and the nodes whose {@code when} it makes false. Secrets are not saved. Not thread-safe; calls block. Source: ADR 112.
 */
final class PriorState {
    /** Beyond this many places, the device is asked once for all of them. */
    private static final int READS_MAX = 20;

    private final List<TargetSnapshot> sent;
    private final Claims claims;
    private final TargetSnapshot intended;
    private final LoadedModel model;
    private final DeviceReads device;
    private final FalseConditions conditions;
    private final Map<NodeKey, Saved> values = new LinkedHashMap<>();
    private final Map<NodeKey, Saved> released;

    /** Brings the stored values up to the change at some places. */
    PriorState(PriorValues.Basis basis, TargetSnapshot intended, List<Path> places, DeviceReads device)
            throws BackendRefusedException, BackendUnavailableException {
        this.sent = basis.sent();
        this.claims = basis.claims();
        this.intended = intended;
        this.model = intended.model();
        this.device = device;
        this.conditions = new FalseConditions(intended);
        Map<NodeKey, Saved> stored = basis.prior().read();
        if (!basis.isFirst()) {
            stored.forEach(this::keepIfNeeded);
            for (List<NodeKey> nodes : writes(places)) {
                save(nodes);
            }
        }
        if (!values.equals(stored)) {
            basis.prior().write(values);
        }
        this.released = new LinkedHashMap<>(Maps.filterEntries(
                values, one -> !one.getValue().isDormant() && !isClaimed(one.getKey(), one.getValue())));
    }

    /** The saved nodes that no claim covers any more. They must not be deleted. */
    Set<NodeKey> released() {
        return released.keySet();
    }

    /** Those of them that the device may have lost, with their saved values. */
    List<Match> restored() {
        return released.entrySet().stream()
                .filter(one -> !one.getValue().json().isEmpty())
                .flatMap(one -> decode(one.getKey(), one.getValue().json()).stream())
                .filter(this::differsFromSent)
                .toList();
    }

    /** Empty if it does not fit the model since a migration. */
    private Optional<Match> decode(NodeKey node, String json) {
        try {
            Instance at = PathResolver.resolve(model, node.path());
            return Optional.of(new Match(at, TreeEdits.decode(model, at, json)));
        } catch (FailureException _) {
            return Optional.empty();
        }
    }

    /** It is forgotten once the device has it back, or a person has deleted the value that covered it. */
    private void keepIfNeeded(NodeKey node, Saved saved) {
        boolean isClaimed = isClaimed(node, saved);
        if (isClaimed || covers(intended, node, saved)) {
            values.put(node, new Saved(saved.json(), saved.causes(), !isClaimed));
        } else if (!saved.isDormant() && sent.stream().anyMatch(one -> covers(one, node, saved))) {
            values.put(node, saved);
        }
    }

    private boolean isClaimed(NodeKey node, Saved saved) {
        return covering(node, saved)
                .anyMatch(one -> claims.within(one).findAny().isPresent());
    }

    private boolean covers(TargetSnapshot configuration, NodeKey node, Saved saved) {
        return covering(node, saved).anyMatch(one -> has(configuration, one));
    }

    private Stream<NodeKey> covering(NodeKey node, Saved saved) {
        return Streams.concat(
                Stream.of(node),
                saved.causes().stream(),
                Stream.of(node).flatMap(this::otherCases).map(NodeKey::of));
    }

    private Stream<Path> otherCases(NodeKey node) {
        try {
            return Nodes.otherCases(model, PathResolver.logged(model, node.path())).stream()
                    .map(Instance::path);
        } catch (FailureException _) {
            return Stream.empty();
        }
    }

    /** The claimed nodes that may cover something new, in groups, each of which takes one read. */
    private List<List<NodeKey>> writes(List<Path> places) {
        List<List<NodeKey>> groups = places.stream()
                .map(place -> claims.within(place)
                        .map(Claim::node)
                        .distinct()
                        .filter(node -> claims.isOfServicesAlone(node)
                                && has(intended, node)
                                && (isNew(node) || changesConditions(node)))
                        .toList())
                .filter(nodes -> !nodes.isEmpty())
                .toList();
        return groups.size() > READS_MAX
                ? List.of(groups.stream().flatMap(List::stream).toList())
                : groups;
    }

    private boolean isNew(NodeKey node) {
        return sent.stream().noneMatch(one -> has(one, node));
    }

    private boolean changesConditions(NodeKey node) {
        return conditions.scope(node.path()).isPresent()
                && Nodes.at(intended, node.path()).stream().anyMatch(this::differsFromSent);
    }

    private boolean differsFromSent(Match node) {
        return !sent.stream().allMatch(one -> isIn(one, node));
    }

    private static boolean isIn(TargetSnapshot configuration, Match node) {
        return Nodes.at(configuration, node.instance().path()).stream()
                .anyMatch(ours -> ours.node().equals(node.node()));
    }

    /** Nothing if the device does not tell. */
    private void save(List<NodeKey> nodes) throws BackendUnavailableException {
        List<Path> otherCases =
                nodes.stream().flatMap(this::otherCases).distinct().toList();
        ListMultimap<Path, NodeKey> scopes = LinkedListMultimap.create();
        nodes.forEach(node -> conditions.scope(node.path()).ifPresent(scope -> scopes.put(scope, node)));
        List<Path> paths = Streams.concat(
                        nodes.stream().map(NodeKey::path), otherCases.stream(), scopes.keySet().stream())
                .toList();
        NormalizedNode present;
        try {
            present = device.around(paths, intended).root();
        } catch (BackendRefusedException _) {
            return;
        }
        nodes.stream().filter(this::isNew).forEach(node -> saveOverwritten(node, present));
        otherCases.forEach(path -> saveDisplaced(path, List.of(), present));
        for (Path lost : scopes.isEmpty() ? List.<Path>of() : conditions.lost(present, scopes.keySet())) {
            List<NodeKey> causes = Stream.iterate(lost, path -> !path.isRoot(), Path::parent)
                    .flatMap(path -> scopes.get(path).stream())
                    .toList();
            if (!causes.isEmpty()) {
                saveDisplaced(lost, causes, present);
            }
        }
    }

    /** Our own value may have stayed on the device, as a mandatory leaf does. It replaces nothing that is saved. */
    private void saveOverwritten(NodeKey node, NormalizedNode present) {
        configured(node.path(), present).filter(found -> has(found, node)).forEach(found -> {
            boolean isLeaf = found.instance().schema().kind() == SchemaNode.Kind.LEAF;
            if (!values.containsKey(node) || (isLeaf && !isIn(intended, found))) {
                values.put(node, new Saved(isLeaf ? json(found) : "", List.of(), false));
            }
        });
    }

    private void saveDisplaced(Path path, List<NodeKey> causes, NormalizedNode present) {
        configured(path, present).forEach(found -> {
            NodeKey node = NodeKey.of(found.instance().path());
            if (!found.instance().schema().hasSecrets() && isNew(node) && !has(intended, node)) {
                values.putIfAbsent(node, new Saved(json(found), causes, false));
            }
        });
    }

    /** A default that the device reports is nobody's. */
    private Stream<Match> configured(Path path, NormalizedNode present) {
        return PathResolver.expand(model, path, present).stream().filter(found -> {
            SchemaNode schema = found.instance().schema();
            boolean mayBeState = found.instance().isEntry() && !device.areExact() && ForeignConfig.mayBeState(schema);
            return schema.config() && !mayBeState && !schema.isSecret() && !Nodes.isDefault(schema, found.node());
        });
    }

    private static String json(Match found) {
        return new String(Difference.json(found.instance().schema(), found.node()), StandardCharsets.UTF_8);
    }

    private static boolean has(TargetSnapshot configuration, NodeKey node) {
        return Nodes.at(configuration, node.path()).stream().anyMatch(found -> has(found, node));
    }

    /** For a value of a leaf-list, a lookup is enough, except in a union whose members have the same texts. */
    private static boolean has(Match found, NodeKey node) {
        String wanted = node.value().orElse(null);
        if (wanted == null || !(found.node() instanceof LeafSetNode<?> list)) {
            return wanted == null;
        }
        SchemaNode schema = found.instance().schema();
        return (schema.type().takes(wanted)
                        && list.childByArg(new NodeWithValue<>(
                                        schema.qname(), schema.type().parse(wanted)))
                                != null)
                || list.body().stream()
                        .anyMatch(one -> schema.type().canonical(one.body()).equals(wanted));
    }
}
