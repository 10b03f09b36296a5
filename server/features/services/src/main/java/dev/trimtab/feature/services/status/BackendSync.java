package dev.trimtab.feature.services.status;

import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.catalog.TargetOperations;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.driver.SetAsideRecord;
import dev.trimtab.southbound.records.PriorValues;
import dev.trimtab.southbound.state.Sync;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/** Reads how the backends of one target stand. Not thread-safe. */
final class BackendSync {
    private final Targets targets;
    private final ConfigStore results;
    private final TargetId target;
    private final Instance state;
    private final OpenChanges changes;
    private Standing last = new Standing(Status.PENDING, 0);

    /**
     * What is known of a target's backends.
     *
     * @param status of the values that have not changed since the revision {@code applied}
     * @param open if there are any, they are all that is not in effect up to the revision {@code applied}
     */
    record Standing(Status status, long applied, List<OpenChanges.Open> open) {
        Standing(Status status, long applied) {
            this(status, applied, List.of());
        }
    }

    BackendSync(Targets targets, ConfigStore results, Backends backends, TargetId target) {
        this.targets = targets;
        this.results = results;
        this.target = target;
        this.changes = new OpenChanges(results, targets, backends, target);
        this.state = PathResolver.resolve(
                targets.require(TargetId.SYSTEM).model(),
                TargetOperations.path(target).child("state"));
    }

    Standing last() {
        return last;
    }

    Standing read() {
        last = targets.backends(target).isEmpty()
                ? new Standing(Status.NO_BACKEND, Long.MAX_VALUE)
                : targets.require(TargetId.SYSTEM)
                        .read(state.id(), Content.STATE)
                        .map(this::standing)
                        .orElse(new Standing(Status.PENDING, 0));
        return last;
    }

    /** The instances whose changes a device has refused, while it takes those of the others. */
    Set<RenderInput> setAside() {
        return SetAsideRecord.entries(results, target)
                .map(SetAsideRecord.Entry::instance)
                .collect(Collectors.toSet());
    }

    /** The entries that a device keeps in owned lists. */
    Set<NodeKey> unremovable() {
        return PriorValues.unremovable(results, target);
    }

    private Standing standing(NormalizedNode node) {
        Sync told = Sync.in(new DataNode(node));
        Status sync = switch (told) {
            case IN_SYNC -> Status.IN_SYNC;
            case NOT_VERIFIED -> Status.NOT_VERIFIED;
            case DRIFTED -> Status.DRIFTED;
            case UNREACHABLE -> Status.UNREACHABLE;
            case REFUSED -> Status.REFUSED;
            case NONE, PENDING, HELD -> Status.PENDING;
        };
        Optional<TargetSnapshot> snapshot = targets.findLoaded(target).map(TargetView::snapshot);
        boolean mayBeOpen =
                told == Sync.PENDING || told == Sync.REFUSED || (sync.isSettled() && delivered() < Long.MAX_VALUE);
        List<OpenChanges.Open> open =
                snapshot.filter(_ -> mayBeOpen).map(changes::upTo).orElse(List.of());
        if (told == Sync.PENDING
                && (!open.isEmpty() || (applied(node) >= intended() && delivered() == Long.MAX_VALUE))) {
            open = withUnready(open, new DataNode(node));
        }
        if (!open.isEmpty() && (sync != Status.REFUSED || open.stream().anyMatch(one -> one.status() == sync))) {
            return new Standing(
                    sync.isSettled() ? sync : ofTheRest(new DataNode(node)),
                    snapshot.orElseThrow().revision().value(),
                    open);
        }
        if (sync.isSettled()) {
            return new Standing(sync, Math.min(applied(node), delivered()));
        }
        // A later change that is on its way takes no evidence from the values that it leaves alone.
        return sync == Status.PENDING
                        && last.status().isSettled()
                        && last.open().isEmpty()
                        && intended() > last.applied()
                ? last
                : new Standing(sync, 0);
    }

    /** Adds the nodes for which the systems wait without a transaction. With no open transaction, each waiting system has to name its nodes. */
    private static List<OpenChanges.Open> withUnready(List<OpenChanges.Open> open, DataNode state) {
        List<List<String>> about = systems(state)
                .filter(system -> system.text("status").equals("waiting"))
                .map(system -> system.texts("about"))
                .toList();
        if (about.isEmpty() || (open.isEmpty() && about.contains(List.of()))) {
            return open;
        }
        List<Path> nodes =
                about.stream().flatMap(List::stream).map(BackendSync::node).toList();
        return Stream.concat(open.stream(), Stream.of(new OpenChanges.Open(Status.PENDING, -1, nodes)))
                .toList();
    }

    private static Path node(String text) {
        try {
            return Path.parse(text);
        } catch (IllegalArgumentException _) {
            return Path.ROOT;
        }
    }

    private static Stream<DataNode> systems(DataNode state) {
        return Stream.concat(Stream.of(state), state.entries("backend").stream())
                .flatMap(backend -> backend.entries("system").stream());
    }

    /** The status of the values that no open transaction has touched. The target's own status hides it. */
    private static Status ofTheRest(DataNode state) {
        return systems(state)
                .map(system -> switch (system.text("status")) {
                    case "not-verified" -> Status.NOT_VERIFIED;
                    case "unreachable" -> Status.UNREACHABLE;
                    default -> Status.IN_SYNC;
                })
                .reduce(Status.IN_SYNC, Status::orWorse);
    }

    private long intended() {
        return targets.findLoaded(target)
                .map(view -> view.snapshot().revision().value())
                .orElse(0L);
    }

    private long applied(NormalizedNode node) {
        List<NormalizedNode> backends = child(node, "backend")
                .map(list -> List.<NormalizedNode>copyOf(((MapNode) list).body()))
                .orElse(List.of(node));
        return backends.size() < targets.backends(target).size()
                ? 0
                : backends.stream()
                        .mapToLong(backend -> child(backend, "applied-revision")
                                .map(leaf -> ((Number) leaf.body()).longValue())
                                .orElse(0L))
                        .min()
                        .orElse(0);
    }

    /** An adapter may accept a revision before its systems have it. */
    private long delivered() {
        return targets.backends(target).stream()
                .flatMap(name -> results.undelivered(new BackendId(target, name)).stream())
                .filter(result -> result.status() == TargetResult.Status.PENDING)
                .mapToLong(result -> result.revision().value() - 1)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private Optional<NormalizedNode> child(NormalizedNode parent, String name) {
        return NormalizedNodes.getDirectChild(
                parent, Objects.requireNonNull(state.schema().child(name)).id());
    }
}
