package dev.trimtab.southbound.apply;

import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import dev.trimtab.claims.Claims;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.LeftBehind;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.LeafListValues;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.StaleNodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.observe.Additions;
import dev.trimtab.southbound.observe.ConfigComparison;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.HashedLeaves;
import dev.trimtab.southbound.observe.PresentTree;
import dev.trimtab.southbound.observe.Read;
import dev.trimtab.southbound.plan.DeliveryPlan;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.DeviceMemory;
import dev.trimtab.southbound.records.DeviceMemory.Fact;
import dev.trimtab.southbound.records.DeviceMemory.Kind;
import dev.trimtab.southbound.records.Overwritten;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Reads the places of a change from a device that has confirmed it, and notes in the {@link DeviceMemory} what the device made of them. A
 * read that fails never fails the change. Not thread-safe. Source: ADR 115.
 */
public final class ReadBack {
    /** With their pauses, this many retries outlast a rate limit that counts the calls of one minute. */
    private static final int THROTTLED_RETRIES = 10;

    private final DeliveryState state;

    private final DeviceMemory memory;

    private final DeviceReads reads;

    /**
     * What a device had before a change.
     *
     * @param places at which the device may add something
     */
    public record Before(List<Path> places, Optional<PresentTree> present) {}

    public ReadBack(DeliveryState state, DeviceReads reads) {
        this.reads = reads;
        this.state = state;

        this.memory = state.memory();
    }

    /**
     * Reads the device before a change, but only where the change creates an entry or sets a password. Whatever else is new there
     * afterwards was added by the device itself. If a whole configuration deletes something, the read of its plan is used.
     */
    public Before before(DeliveryPlan plan) {
        TargetSnapshot intended = plan.to();
        List<Path> places = plan.from().isEmpty()
                        || (plan.isWhole() && !memory.within(Path.ROOT).isEmpty())
                ? plan.places()
                : plan.places().stream()
                        .flatMap(place -> fillable(intended, plan, place))
                        .distinct()
                        .toList();

        if (!plan.isWhole()) {
            return new Before(
                    places,
                    places.isEmpty()
                            ? Optional.empty()
                            : read(() -> plan.reads().beforeWriting(places, intended)));
        }
        return new Before(
                places,
                places.isEmpty() && plan.change().removals().findAny().isEmpty()
                        ? Optional.empty()
                        : read(() -> state.policy().isExclusive()
                                ? plan.reads().whole(intended)
                                : plan.reads().all(ours(intended, plan), intended)));
    }

    /**
     * Returns the paths at which the device may add values by itself. For example, OpenConfig devices take {@code password}, and show
     * {@code password-hashed} beside it.
     */
    private Stream<Path> fillable(TargetSnapshot intended, DeliveryPlan plan, Path place) {
        return Stream.concat(
                StaleNodes.of(intended, plan.from().getFirst(), place).stream()
                        .filter(node -> hasEntity(intended, node))
                        .map(node -> node.instance().path()),
                Nodes.at(intended, place).stream()
                        .filter(node -> hashed().contains(node.instance()))
                        .map(_ -> place.parent()));
    }

    private static boolean hasEntity(TargetSnapshot intended, Match node) {
        Instance at = node.instance();
        return Nodes.isEntity(at)
                || (!Nodes.isValue(at.schema())
                        && Nodes.below(intended, at).stream().anyMatch(child -> hasEntity(intended, child)));
    }

    /** What a device shows of a change, and what follows from that. */
    private record Reading(Evidence evidence, List<Fact> facts) {}

    /** Reads a change back. The device's acknowledgement alone counts as proof only if read-back is turned off. */
    public Evidence after(DeliveryPlan plan, Before before, Basis.Acknowledged answer)
            throws BackendUnavailableException, InterruptedException {
        TargetSnapshot intended = plan.to();
        Optional<Reading> reading = patientComparison(plan, before);
        Duration lag = reads.habits().lag();
        if (!lag.isZero() && reading.filter(this::isSurprising).isPresent()) {
            Thread.sleep(lag);
            reading = patientComparison(plan, before);
        }
        boolean isRead = reading.isPresent();
        Evidence shown = reading.map(Reading::evidence)
                .orElseGet(() -> state.policy().readsBack() ? Evidence.UNREAD : Evidence.from(answer));
        Evidence evidence = new Evidence(
                        List.of(),
                        List.of(),
                        unremoved(intended, plan),
                        plan.restoration().drifted(),
                        Evidence.overwritten(plan),
                        shown.basis())
                .and(shown);
        memory.replace(
                plan.places().stream()
                        .flatMap(place -> memory.within(place).stream())
                        .filter(fact -> isOutdated(fact, intended, plan, isRead))
                        .toList(),
                reading.map(Reading::facts).orElse(List.of()));
        return evidence;
    }

    /**
     * Compares the device with the change, and retries while the device limits the rate of calls. It would take no other change meanwhile,
     * so the wait costs nothing.
     */
    private Optional<Reading> patientComparison(DeliveryPlan plan, Before before)
            throws BackendUnavailableException, InterruptedException {
        Optional<Reading> reading = compare(plan.to(), plan, before);
        for (int retry = 0; reads.resumeAfterThrottling() && retry < THROTTLED_RETRIES; retry++) {
            Thread.sleep(Duration.ofSeconds(1L << Math.min(retry, 3)));
            reading = compare(plan.to(), plan, before);
        }
        return reading;
    }

    /** Whether the result may come from a stale read, in which the device still shows its earlier values. */
    private boolean isSurprising(Reading reading) {
        return reading.evidence().status() == TargetResult.Status.DIFFERS
                || reading.facts().stream()
                        .anyMatch(fact -> fact.kind() != Kind.ADDED
                                && !memory.within(fact.path()).contains(fact));
    }

    /** Returns the deleted nodes that stay: those that the plan leaves, and the hidden ones that a delete does not reach. */
    private Map<Path, LeftBehind> unremoved(TargetSnapshot intended, DeliveryPlan plan) {
        Map<Path, LeftBehind> leftBehind = new LinkedHashMap<>(plan.leftBehind());
        plan.removed().stream()
                .filter(path -> memory.hides(path) || memory.knows(Kind.HASHED, path, null))
                .filter(path -> plan.leftBehind().keySet().stream().noneMatch(entry -> entry.contains(path)))
                .filter(path -> intended.model()
                        .root()
                        .descendant(path)
                        .filter(reads.habits().removesUnseen())
                        .isEmpty())
                .forEach(path -> leftBehind.put(path, LeftBehind.NOT_SHOWN));
        return leftBehind;
    }

    /** Returns empty if the device cannot be read. */
    private Optional<Reading> compare(TargetSnapshot intended, DeliveryPlan plan, Before before)
            throws BackendUnavailableException {
        List<Overwritten.Node> orders = plan.restoredOrders();
        List<Path> places = Streams.concat(
                        plan.places().stream(),
                        before.places().stream(),
                        orders.stream().map(Overwritten.Node::path))
                .toList();
        var device = reads.again();
        List<Path> ofOthers = plan.corrected().stream()
                .filter(Edit.Delete.class::isInstance)
                .map(Edit::path)
                .toList();
        boolean deletesAnywhere = state.policy().isExclusive() && !ofOthers.isEmpty();
        PresentTree present = read(() -> !plan.isWhole()
                        ? device.at(places, intended)
                        : deletesAnywhere
                                ? device.whole(intended)
                                : device.all(ours(intended, plan), ofOthers, intended))
                .orElse(null);
        if (present == null) {
            return Optional.empty();
        }
        Claims claims = state.claimsOn(intended);
        var comparison = new ConfigComparison(
                intended,
                present,
                list -> (LeafListValues.isShared(list, claims)
                                || (plan.isWhole()
                                        && memory.isShared(list.instance().path())))
                        && !state.policy().isExclusive()
                        && !hasRemovedValue(list.instance(), plan, present));
        plan.places().forEach(comparison::add);
        List<Fact> facts = new ArrayList<>(added(intended, plan, before, present));
        Map<Path, LeftBehind> kept = new LinkedHashMap<>();
        kept(plan, present, comparison).forEach(path -> {
            kept.put(path, LeftBehind.KEPT);
            if (hasOurValues(path, plan, comparison)) {
                // The leaves have facts of their own, in case somebody adds to the entry.
                Stream.concat(Stream.of(path), plan.from().stream().flatMap(old -> removableLeaves(old, path)))
                        .forEach(node -> present.json(intended.model(), node)
                                .ifPresent(shown -> facts.add(Fact.of(Kind.KEPT, node, shown))));
            }
        });
        List<Path> differing = new ArrayList<>(keptOfOthers(plan, present, kept.keySet()));
        differing.addAll(lostOfOthers(plan, present));
        orders.stream()
                .filter(order -> UserOrder.isOther(
                        PathResolver.expand(intended.model(), order.path(), present.root()),
                        order.text().lines().toList()))
                .forEach(order -> differing.add(order.path()));
        List<Path> unknown = new ArrayList<>();
        for (Edit.Put edit : comparison.differences()) {
            Path path = edit.path();
            if (!plan.isWhole() && !plan.writes(path) && !present.hasAttribute(path)) {
                continue; // two waiting changes have cancelled each other, so this difference is drift
            }
            if (edit.before() == null && present.isUnreadable(path)) {
                unknown.add(path);
            } else if (isNewHash(plan, edit)) {
                facts.add(Fact.of(Kind.HASHED, path, edit.before()));
            } else if (isEarlierHash(plan, edit)) {
                facts.add(Fact.of(Kind.STALE, path, edit.before() + edit.json()));
                differing.add(path);
            } else if (isHash(intended, plan, edit)) {
                facts.add(Fact.of(Kind.HASHED, path, edit.before()));
            } else if (edit.before() == null && !present.isUnfit(path) && mayBeHidden(path, plan, before, device)) {
                facts.add(Fact.of(Kind.HIDDEN, path, null));
                unknown.add(path);
            } else if (!state.isEnvironment(edit)) {
                differing.add(path);
            }
        }
        return Optional.of(
                new Reading(Evidence.ofRead(new Basis.Shown(present, places), differing, unknown, kept), facts));
    }

    /** Whether a missing node may just be hidden. It is not if the device showed it before the write, or now shows another case of its choice. */
    private static boolean mayBeHidden(Path node, DeliveryPlan plan, Before before, DeviceReads device) {
        Instance at = PathResolver.logged(plan.to().model(), node);
        return !plan.reads().hasShown(at)
                && before.present()
                        .filter(earlier -> earlier.configures(at, device.areExact()))
                        .isEmpty()
                && !device.showsOtherCase(at, plan.to(), List.of());
    }

    private HashedLeaves hashed() {
        return reads.hashed(state.policy());
    }

    private static boolean isOutdated(Fact fact, TargetSnapshot intended, DeliveryPlan plan, boolean isRead) {
        boolean isConfigured = !Nodes.at(intended, fact.path()).isEmpty();
        return switch (fact.kind()) {
            case ADDED -> !isInOurEntry(intended, fact.path());
            // If values of others went with the list, ListSharing ends the sharing, so that an undo can begin it again.
            case SHARED ->
                !isConfigured
                        && !Nodes.isWithin(
                                fact.path(), Set.copyOf(plan.restoration().drifted()))
                        && !Evidence.overwritten(plan).contains(fact.path());
            case KEPT -> isConfigured; // the drift check notices when the node has gone
            case HASHED, HIDDEN, STALE -> isRead || !plan.isWhole() || !isConfigured;
        };
    }

    /** Whether the write has changed what the device shows of a password. Without a salt, it may be a hash that it has had earlier. */
    private boolean isNewHash(DeliveryPlan plan, Edit.Put edit) {
        String shown = edit.before();
        return shown != null
                && hashed().isPassword(PathResolver.logged(plan.to().model(), edit.path()))
                && plan.reads()
                        .shownBefore(edit.path(), plan.to())
                        .filter(before -> !before.isUnreadable(edit.path())
                                && !before.json(plan.to().model(), edit.path()).equals(Optional.of(shown)))
                        .isPresent();
    }

    private boolean isEarlierHash(DeliveryPlan plan, Edit.Put edit) {
        String shown = edit.before();
        List<String> old = plan.from().stream()
                .flatMap(one -> Nodes.json(one, edit.path()).stream())
                .toList();
        boolean isNew = !old.isEmpty() && !old.contains(edit.json());
        return shown != null
                && HashedLeaves.mayBeHash(shown)
                && (isNew
                        ? memory.knows(Kind.HASHED, edit.path(), shown)
                        : memory.knows(Kind.STALE, edit.path(), shown + edit.json()));
    }

    private static Stream<Path> removableLeaves(TargetSnapshot old, Path top) {
        return Nodes.at(old, top).stream().flatMap(node -> {
            SchemaNode schema = node.instance().schema();
            if (!Nodes.isValue(schema) && !node.instance().path().hasWildcard()) {
                return removableLeaves(old, node.instance().path().child(PathElement.ANY));
            }
            return schema.kind() == SchemaNode.Kind.LEAF
                            && !schema.isKey()
                            && !schema.mandatory()
                            && !Nodes.repeatsKey(node)
                    ? Stream.of(node.instance().path())
                    : Stream.empty();
        });
    }

    /**
     * Whether an entry still has values that the server has written. A physical port reappears after each delete, but only with the values
     * that it cannot be without.
     */
    private boolean hasOurValues(Path deleted, DeliveryPlan plan, ConfigComparison comparison) {
        return memory.within(deleted).stream().anyMatch(fact -> fact.kind() == Kind.HASHED)
                || plan.from().stream()
                        .anyMatch(old -> Nodes.at(old, deleted).stream()
                                .flatMap(node -> comparison.leftovers(old, node))
                                .anyMatch(left -> !left.instance().schema().mandatory()
                                        && Nodes.leaves(left.node())
                                                > left.instance()
                                                        .schema()
                                                        .keys()
                                                        .size()));
    }

    /** Whether the value that a device shows is a hash of the new one. It is not if the device still shows our earlier value. */
    private boolean isHash(TargetSnapshot intended, DeliveryPlan plan, Edit.Put edit) {
        return hashed().contains(PathResolver.logged(intended.model(), edit.path()))
                && plan.from().stream()
                        .flatMap(one -> Nodes.at(one, edit.path()).stream())
                        .noneMatch(old -> JsonWriter.text(old.instance().schema(), old.node())
                                .equals(edit.before()));
    }

    /** The deleted entries that the device still has, and the deleted leaves that still have our value. */
    private Stream<Path> kept(DeliveryPlan plan, PresentTree present, ConfigComparison comparison) {
        // At an exclusive device, a replacement deletes too.
        Stream<Path> replaced =
                plan.services() != null ? Stream.empty() : plan.restoration().route().removed().stream();
        return Stream.concat(plan.removed().stream(), replaced)
                .distinct()
                .filter(path -> plan.from().stream()
                                .anyMatch(old -> Nodes.at(old, path).stream()
                                        .anyMatch(node -> Nodes.isEntity(node.instance())
                                                ? present.configures(node.instance(), reads.areExact())
                                                : comparison
                                                        .leftovers(old, node)
                                                        .findAny()
                                                        .isPresent()))
                        || isSameList(path, plan, present));
    }

    /** Whether a leaf-list is as it was before its delete. It may have had drift, so that no configuration of ours has those values. */
    private static boolean isSameList(Path deleted, DeliveryPlan plan, PresentTree present) {
        return Nodes.instance(plan.to().model(), deleted)
                .filter(at -> at.schema().kind() == SchemaNode.Kind.LEAF_LIST
                        && at.schema().defaults().isEmpty())
                .flatMap(_ -> present.json(plan.to().model(), deleted))
                .filter(now -> plan.reads()
                        .shownBefore(deleted, plan.to())
                        .flatMap(before -> before.json(plan.to().model(), deleted))
                        .equals(Optional.of(now)))
                .isPresent();
    }

    /** The nodes of others that the plan deletes, and that the device still shows as before. */
    private static List<Path> keptOfOthers(DeliveryPlan plan, PresentTree present, Set<Path> named) {
        LoadedModel model = plan.to().model();
        Stream<Edit> overwritten = plan.conflicts().stream()
                .filter(node -> node.kind() == Overwritten.Kind.VALUE)
                .map(node -> new Edit.Delete(node.path(), node.text()));
        return Stream.concat(overwritten, plan.corrected().stream())
                .filter(edit -> edit instanceof Edit.Delete
                        && Nodes.at(plan.to(), edit.path()).isEmpty()
                        && !Nodes.isWithin(edit.path(), named))
                .filter(edit -> PathResolver.expand(model, edit.path(), present.root()).stream()
                        .anyMatch(shown -> {
                            SchemaNode schema = shown.instance().schema();
                            NormalizedNode old =
                                    TreeEdits.decode(model, shown.instance(), String.valueOf(edit.before()));
                            return Nodes.isValue(schema)
                                    ? UserOrder.isSame(old, shown.node()) && !Nodes.isDefault(schema, old)
                                    : Nodes.leaves(shown.node()) >= Nodes.leaves(old);
                        }))
                .map(Edit::path)
                .distinct()
                .toList();
    }

    /** The entries of others that the plan has moved, and that the device no longer shows. */
    private static List<Path> lostOfOthers(DeliveryPlan plan, PresentTree present) {
        return plan.moved().stream()
                .filter(entry -> Nodes.at(plan.to(), entry).isEmpty()
                        && Nodes.isWithin(entry, Set.copyOf(plan.places()))
                        && !present.isUnreadable(entry)
                        && present.json(plan.to().model(), entry).isEmpty())
                .toList();
    }

    /** Whether a leaf-list still has a value that the plan takes out of it. */
    private static boolean hasRemovedValue(Instance list, DeliveryPlan plan, PresentTree present) {
        return !Collections.disjoint(
                Sets.difference(LeafListValues.sent(list, plan.from()), LeafListValues.sent(list, List.of(plan.to()))),
                LeafListValues.sent(list, List.of(Nodes.with(plan.to(), present.tree()))));
    }

    /**
     * Returns what the device has added by itself: the nodes in new entries, also those that the model lacks, and the leaves that it
     * changed in other entries.
     */
    private List<Fact> added(TargetSnapshot intended, DeliveryPlan plan, Before before, PresentTree present) {
        PresentTree earlier = before.present().orElse(null);
        if (earlier == null) {
            return List.of();
        }
        var additions = new Additions(intended.model(), ours(intended, plan), present, reads.areExact());
        Set<Path> places = Set.copyOf(before.places());
        return Stream.concat(
                        before.places().stream()
                                .flatMap(place -> additions.at(place).stream())
                                .filter(edit -> Nodes.at(intended, edit.path()).isEmpty())
                                .map(edit -> Fact.of(Kind.ADDED, edit.path(), edit.before())),
                        present.foreign().stream()
                                .filter(node -> ChangedPaths.isWithin(node.path(), places))
                                .map(node -> Fact.of(Kind.ADDED, node.path(), node.value())))
                .filter(fact -> Nodes.entityAround(intended.model(), fact.path())
                        .filter(entry -> intended.read(entry.id()).isPresent()
                                && (!earlier.configures(entry, reads.areExact())
                                        || isChangedLeaf(intended.model(), fact.path(), earlier, present))
                                && !earlier.isUnreadable(entry.path()))
                        .isPresent())
                .toList();
    }

    private static boolean isChangedLeaf(LoadedModel model, Path node, PresentTree earlier, PresentTree present) {
        return model.root()
                        .descendant(node)
                        .filter(schema -> schema.kind() == SchemaNode.Kind.LEAF)
                        .isPresent()
                && !earlier.json(model, node).equals(present.json(model, node));
    }

    private static boolean isInOurEntry(TargetSnapshot intended, Path node) {
        return Nodes.entityAround(intended.model(), node)
                .flatMap(entry -> intended.read(entry.id()))
                .isPresent();
    }

    private static List<TargetSnapshot> ours(TargetSnapshot intended, DeliveryPlan plan) {
        return Stream.concat(plan.from().stream(), Stream.of(intended)).toList();
    }

    private Optional<PresentTree> read(Read<PresentTree> read) {
        return state.policy().readsBack() ? reads.optional(read).filter(reads::isUnderstood) : Optional.empty();
    }
}
