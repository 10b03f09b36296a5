package dev.trimtab.southbound.plan.undo;

import com.google.common.collect.Lists;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.observe.Additions;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.HashedLeaves;
import dev.trimtab.southbound.observe.PresentTree;
import dev.trimtab.southbound.plan.nodes.ChangedNodes;
import dev.trimtab.southbound.plan.nodes.FalseConditions;
import dev.trimtab.southbound.plan.nodes.GoneEntries;
import dev.trimtab.southbound.plan.route.Route;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.DeviceMemory;
import dev.trimtab.southbound.records.Overwritten;
import dev.trimtab.southbound.records.Overwritten.Kind;
import dev.trimtab.southbound.records.Overwritten.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Finds what one change overwrites at a device, where that is not what the configuration had. */
public record Overwrites(ChangedNodes changed, TargetSnapshot intended, DeliveryState state, DeviceReads reads) {
    /** The places to read: those of the change, and those where the device may delete something because of it. */
    public List<Path> places() {
        Set<Path> places = new LinkedHashSet<>();
        var conditions = new FalseConditions(intended);
        changed.walk(at -> {
            places.add(
                    UserOrder.isEntry(at) || hashed().contains(at) ? at.path().parent() : at.path());
            Nodes.otherCases(intended.model(), at).forEach(other -> places.add(other.path()));
            if (changed.after().read(at.id()).isPresent()) {
                conditions.scope(at.path()).ifPresent(places::add);
            }
            return !at.isEntry();
        });
        places.addAll(changed.places());
        return List.copyOf(places);
    }

    /** The small entries that the change writes into. They are read too, since they may be gone. */
    Stream<Path> entries() {
        return changed.places().stream()
                .filter(place -> !Nodes.at(changed.after(), place).isEmpty())
                .flatMap(place -> Nodes.entityAround(intended.model(), place).stream())
                .distinct()
                .filter(entry -> GoneEntries.isSmall(intended, entry))
                .map(Instance::path);
    }

    /**
     * Compares what the device shows with the configuration before the change.
     *
     * @param earlier the configurations that the device may have. A node in which one of them differs was written by an earlier change
     * @param keepsGaps whether the lack of a configured node is saved too. After a reset it is nothing to give back
     */
    public Map<Path, Node> in(PresentTree present, List<TargetSnapshot> earlier, boolean keepsGaps) {
        Map<Path, Node> nodes = new LinkedHashMap<>();
        TargetSnapshot shown = Nodes.with(intended, present.tree());
        Map<Path, Path> lists = new HashMap<>();
        var gone = new GoneEntries(state, reads);
        Map<Path, Path> displaced = new LinkedHashMap<>();
        List<Instance> written = new ArrayList<>();
        changed.walk(at -> {
            boolean wasConfigured = changed.before().read(at.id()).isPresent();
            boolean isShown = present.configures(at, intended, reads.areExact());
            boolean isUnknown = isUnknown(at, present, earlier);
            if (isFirstAt(at, earlier, shown)) {
                if (isUnknown && !wasConfigured) {
                    nodes.put(at.path(), new Node(at.path(), Kind.UNKNOWN, candidate(at, present), at.path()));
                } else if (isUnknown && isEditedPassword(at, present)) {
                    nodes.put(at.path(), new Node(at.path(), Kind.UNKNOWN));
                } else if (wasConfigured
                        ? (keepsGaps || isShown) && !isUnknown && isDrift(at, shown)
                        : isShown && !isSentDefault(at, shown)) {
                    ChangedNodes.describe(shown, at, at.path(), nodes);
                }
            }
            if (changed.after().read(at.id()).isPresent()) {
                written.add(at);
                gone.around(at.path(), keepsGaps && !isShown && state.policy().readsBack() ? earlier : List.of())
                        .filter(_ -> !earlier.stream().allMatch(one -> ChangedNodes.agree(one, intended, at)))
                        .ifPresent(entry -> nodes.putIfAbsent(entry, new Node(entry, Kind.ABSENT, "", at.path())));
            } else if (state.policy().isExclusive() && Nodes.isEntity(at)) {
                displaced.put(at.path(), at.path());
            }
            if (isShown && UserOrder.isEntry(at) && (wasConfigured || movesShownEntry(at, shown))) {
                lists.putIfAbsent(Nodes.list(at.path()), at.path());
            }
            return isShown;
        });
        changed.places().stream()
                .filter(place -> UserOrder.isList(PathResolver.logged(intended.model(), place)))
                .forEach(list -> lists.putIfAbsent(list, list));
        lists.forEach((list, cause) -> {
            Node order = ChangedNodes.order(shown, list, cause);
            if (earlier.stream()
                    .noneMatch(one -> ChangedNodes.order(one, list, cause).equals(order))) {
                nodes.put(list, order);
            }
        });
        displaced.putAll(displaced(written, present));
        displaced.forEach((place, cause) -> new ChangedNodes(Nodes.empty(intended), shown, List.of(place), _ -> false)
                .walk(at -> {
                    // A waiting undo may have given a node of ours its earlier value back.
                    boolean isChanged = changed.before().read(at.id()).isPresent();
                    boolean isOurs = earlier.stream()
                            .anyMatch(one ->
                                    isChanged ? one.read(at.id()).isPresent() : ChangedNodes.agree(one, shown, at));
                    if (!isOurs
                            && !Nodes.isDefault(at.schema(), shown.read(at.id()).orElseThrow())) {
                        ChangedNodes.describe(shown, at, cause, nodes);
                    }
                    return true;
                }));
        return nodes;
    }

    /** Returns what others have added to an entry that the change deletes, as it may be stored. */
    public List<Node> ofOthers(Path entry, List<TargetSnapshot> ours) {
        Map<Path, Node> nodes = new LinkedHashMap<>();
        reads.optional(() -> reads.beforeWriting(List.of(entry), intended)).ifPresent(present -> {
            TargetSnapshot shown = Nodes.with(intended, present.tree());
            List<Path> added = new Additions(intended.model(), ours, present, reads.areExact())
                    .ofOthers(entry, state.memory()).stream().map(Edit::path).toList();
            new ChangedNodes(Nodes.empty(intended), shown, added, _ -> false).walk(at -> {
                if (!Nodes.isDefault(at.schema(), shown.read(at.id()).orElseThrow())) {
                    ChangedNodes.describe(shown, at, entry, nodes);
                }
                return true;
            });
        });
        return nodes.values().stream().map(this::storable).toList();
    }

    /**
     * Whether no earlier change has saved the device's value at a node. After a Set without an answer, only a value that none of our
     * configurations has counts.
     */
    private boolean isFirstAt(Instance at, List<TargetSnapshot> earlier, TargetSnapshot shown) {
        Predicate<TargetSnapshot> isAsBefore = one -> ChangedNodes.agree(one, changed.before(), at);
        return earlier.stream().allMatch(isAsBefore)
                || (earlier.stream().anyMatch(isAsBefore)
                        && !hashed().isPassword(at)
                        && earlier.stream().noneMatch(one -> ChangedNodes.agree(one, shown, at)));
    }

    /** Whether the device has an entry that is new to the configuration elsewhere than the configuration wants it. */
    private boolean movesShownEntry(Instance entry, TargetSnapshot shown) {
        Path list = Nodes.list(entry.path());
        return UserOrder.isOther(
                Nodes.at(intended, list),
                ChangedNodes.order(shown, list, list).text().lines().toList());
    }

    /** What an undo restores of a secret if the device turns out to show it as it was sent; empty for nothing. */
    private String candidate(Instance at, PresentTree present) {
        String json = present.json(intended.model(), at.path()).orElse(Overwritten.NO_VALUE);
        return !hashed().contains(at)
                        || hashed().isPassword(at)
                        || hashed().isMasked(at, json)
                        || present.isUnreadable(at.path())
                        || present.isUnfit(at.path())
                ? ""
                : json;
    }

    /** Whether the device has shown our value of a secret as it was sent, and shows no mask now. */
    private boolean isReadable(Instance at, PresentTree present) {
        return changed.before().read(at.id()).isPresent()
                && state.policy().readsBack()
                && state.memory().within(at.path()).isEmpty()
                && !candidate(at, present).isEmpty();
    }

    /** Whether a password's earlier value is unknown. It may be set although the device shows nothing: in an entry of others, or beside its hash. */
    private boolean isUnknown(Instance at, PresentTree present, List<TargetSnapshot> earlier) {
        Path path = at.path();
        boolean isShown = present.tree().readNode(at.id()).isPresent();
        if (!isShown
                && (present.isUnreadable(path)
                        || present.isUnfit(path)
                        || state.memory().hides(path))) {
            return true;
        }
        return hashed().contains(at)
                && !isReadable(at, present)
                && (isShown
                        || changed.before().read(at.id()).isPresent()
                        || PathResolver.expand(intended.model(), path.parent().child(PathElement.ANY), present.root())
                                .stream()
                                .anyMatch(beside ->
                                        HashedLeaves.namesHash(beside.instance().path()))
                        || Nodes.entityAround(intended.model(), path)
                                .filter(entry -> earlier.stream()
                                        .allMatch(one -> one.read(entry.id()).isEmpty()))
                                .isPresent());
    }

    /** Whether the device shows a default that this server sends for a leaf that is not set. */
    private boolean isSentDefault(Instance at, TargetSnapshot shown) {
        return reads.habits().getsDefault().test(at.schema())
                && shown.read(at.id())
                        .filter(node -> Nodes.isDefault(at.schema(), node))
                        .isPresent();
    }

    /** Whether a node differs from the configuration. Without read-back, it is not known which nodes the device hides. */
    private boolean isDrift(Instance at, TargetSnapshot shown) {
        SchemaNode schema = at.schema();
        return shown.read(at.id()).isPresent()
                ? !ChangedNodes.agree(shown, changed.before(), at)
                : state.policy().readsBack()
                        && !schema.mandatory()
                        && !schema.repeatsKey()
                        && !Nodes.isDefault(
                                schema, changed.before().read(at.id()).orElseThrow());
    }

    /** The nodes that the device deletes by itself, each with the written node that is the cause. */
    private Map<Path, Path> displaced(List<Instance> written, PresentTree present) {
        var conditions = new FalseConditions(intended);
        Map<Path, Path> displaced = new LinkedHashMap<>();
        Map<Path, Path> scopes = new HashMap<>();
        for (Instance at : written) {
            Nodes.otherCases(intended.model(), at).forEach(other -> displaced.putIfAbsent(other.path(), at.path()));
            conditions
                    .scope(at.path())
                    .filter(_ -> !at.isEntry())
                    .ifPresent(scope -> scopes.putIfAbsent(scope, at.path()));
        }
        for (Path lost : scopes.isEmpty() ? List.<Path>of() : conditions.lost(present.root(), scopes.keySet())) {
            Stream.iterate(lost, path -> !path.isRoot(), Path::parent)
                    .flatMap(path -> Stream.ofNullable(scopes.get(path)))
                    .findFirst()
                    .ifPresent(cause -> displaced.putIfAbsent(lost, cause));
        }
        return displaced;
    }

    /** Whether the device lacks a value that each of the unanswered Sets would have left. A Set is atomic, so none has arrived then. */
    boolean isMissing(PresentTree present, List<TargetSnapshot> unanswered) {
        TargetSnapshot shown = Nodes.with(intended, present.tree());
        var isMissing = new AtomicBoolean();
        changed.walk(at -> {
            boolean isDefault = changed.after()
                    .read(at.id())
                    .filter(node -> Nodes.isDefault(at.schema(), node))
                    .isPresent();
            if (!hashed().contains(at)
                    && (!isDefault || shown.read(at.id()).isPresent())
                    && unanswered.stream()
                            .allMatch(one -> one.read(at.id()).isPresent() && !ChangedNodes.agree(one, shown, at))) {
                isMissing.set(true);
            }
            return !isMissing.get();
        });
        return isMissing.get() && state.policy().isAtomic();
    }

    /** The values that a second try overwrites, and that none of our configurations has. Somebody may have set them after the first. */
    Stream<Node> editedSince(
            PresentTree present, List<TargetSnapshot> sent, Predicate<Path> isRendered, Predicate<Path> isRestored) {
        TargetSnapshot shown = Nodes.with(intended, present.tree());
        Map<Path, Node> nodes = new LinkedHashMap<>();
        BiPredicate<Instance, Path> note = (at, cause) -> {
            boolean isMerged = at.schema().kind() == SchemaNode.Kind.LEAF_LIST
                    && (isRendered.test(at.path())
                            || (at.path().equals(cause)
                                    && !isRestored.test(cause)
                                    && changed.after().read(at.id()).isEmpty()));
            boolean isOurs = sent.stream()
                    .anyMatch(one -> one.model().equals(intended.model()) && ChangedNodes.agree(one, shown, at));
            if (Nodes.isEntity(at)
                    && shown.read(at.id()).isEmpty()
                    && Route.haveModel(sent, intended)
                    && isLost(at, present, sent)) {
                ChangedNodes.describe(shown, at, cause, nodes);
            }
            if (isOurs || isMerged || !Nodes.isValue(at.schema())) {
                return true;
            }
            NormalizedNode value = shown.read(at.id()).orElse(null);
            if (hashed().isPassword(at)) {
                if (value != null
                        && !state.memory()
                                .knows(DeviceMemory.Kind.HASHED, at.path(), JsonWriter.text(at.schema(), value))) {
                    nodes.put(at.path(), new Node(at.path(), Kind.UNKNOWN));
                }
            } else if (value == null ? isLost(at, present, sent) : !Nodes.isDefault(at.schema(), value)) {
                ChangedNodes.describe(shown, at, cause, nodes);
            }
            return true;
        };
        Map<Path, Path> lists = new LinkedHashMap<>();
        changed.places().stream()
                .filter(place -> UserOrder.isList(PathResolver.logged(intended.model(), place)))
                .forEach(list -> lists.put(list, list));
        var gone = new GoneEntries(state, reads);
        changed.walk(at -> {
            List<Path> displaced = changed.after().read(at.id()).isPresent()
                    ? Lists.transform(Nodes.otherCases(intended.model(), at), Instance::path)
                    : state.policy().isExclusive() && Nodes.isEntity(at) ? List.of(at.path()) : List.of();
            new ChangedNodes(Nodes.empty(intended), shown, displaced, _ -> false)
                    .walk(other -> note.test(other, at.path()));
            if (state.policy().readsBack()
                    && changed.after().read(at.id()).isPresent()
                    && Route.haveModel(sent, intended)) {
                gone.around(at.path(), sent)
                        .ifPresent(entry -> nodes.put(entry, new Node(entry, Kind.ABSENT, "", at.path())));
            }
            if (UserOrder.isEntry(at)) {
                lists.putIfAbsent(Nodes.list(at.path()), at.path());
            }
            return note.test(at, at.path());
        });
        Stream<Node> orders = lists.entrySet().stream()
                .map(list -> ChangedNodes.order(shown, list.getKey(), list.getValue()))
                .filter(order -> sent.stream()
                        .allMatch(one -> UserOrder.isOther(
                                Nodes.at(one, order.path()),
                                order.text().lines().toList())));
        return Stream.concat(nodes.values().stream(), orders);
    }

    /** Whether a missing value is really lost, because the device would show it if it had it. */
    private boolean isLost(Instance at, PresentTree present, List<TargetSnapshot> sent) {
        return state.policy().readsBack()
                && !isUnknown(at, present, sent)
                && sent.stream()
                        .allMatch(one -> one.read(at.id())
                                .filter(node -> !Nodes.isDefault(at.schema(), node))
                                .isPresent());
    }

    /** The configured passwords that the device shows neither as they were sent, nor as it did afterwards. They must not be stored. */
    public List<Node> editedPasswords(PresentTree present) {
        TargetSnapshot shown = Nodes.with(intended, present.tree());
        Map<Path, Node> nodes = new LinkedHashMap<>();
        changed.walk(at -> {
            if (isEditedPassword(at, present)) {
                ChangedNodes.describe(shown, at, at.path(), nodes);
            }
            return true;
        });
        return List.copyOf(nodes.values());
    }

    private boolean isEditedPassword(Instance at, PresentTree present) {
        String json = present.json(intended.model(), at.path()).orElse(null);
        return hashed().contains(at)
                && changed.before().read(at.id()).isPresent()
                && !ChangedNodes.agree(Nodes.with(intended, present.tree()), changed.before(), at)
                && !state.memory().knows(DeviceMemory.Kind.HASHED, at.path(), json)
                && !present.isUnreadable(at.path());
    }

    /** Returns the node as it may be stored, since no password is. */
    Node storable(Node node) {
        return node.kind() == Kind.VALUE && !isStorable(PathResolver.logged(intended.model(), node.path()), node)
                ? new Node(node.path(), Kind.UNKNOWN, "", node.cause())
                : node;
    }

    private boolean isStorable(Instance at, Node node) {
        return !hashed().contains(at)
                || !(hashed().isPassword(at)
                        || hashed().isMasked(at, node.text())
                        || changed.before().read(at.id()).isEmpty());
    }

    private HashedLeaves hashed() {
        return reads.hashed(state.policy());
    }
}
