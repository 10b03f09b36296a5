package dev.trimtab.feature.services.render;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.ClaimChanges;
import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.claims.WithoutRendered;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.candidate.Renderer;
import dev.trimtab.core.candidate.TargetDraft;
import dev.trimtab.core.candidate.Workspace;
import dev.trimtab.core.command.Notices;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/** How one command changes the claims on one target, and what that writes there. Not thread-safe. */
final class TargetOutput {
    /** Shared claims add nothing to a configuration, so its quota does not bound them. */
    private static final long CLAIMS_MAX = Runtime.getRuntime().maxMemory() >> 10;

    private final Workspace workspace;
    private final TargetId target;
    private final Claims before;
    private final Returns returns;
    private final RecordStore store;
    private final Set<Claim> added = new HashSet<>();
    private final Set<Claim> removed = new HashSet<>();
    private Set<NodeKey> redeployed = Set.of();
    private boolean isDirty = true;
    private boolean differsByRelease;
    private @Nullable Applied applied;

    private record Applied(
            HandChange hand, Set<NodeKey> touched, Resolution resolution, OutputWriter writer, OwnedLists owned) {}

    TargetOutput(Workspace workspace, TargetId target, Returns returns, RecordStore store) {
        this.store = store;
        this.returns = returns;
        this.workspace = workspace;
        this.target = target;
        this.before = ClaimIndex.before(workspace, target);
    }

    void remove(Claim claim) {
        isDirty = true;
        if (before.has(claim)) {
            removed.add(claim);
        } else {
            added.remove(claim);
        }
    }

    /** Returns whether the target did not have the claim before the command. */
    boolean add(Claim claim) {
        isDirty = true;
        return !removed.remove(claim) && !before.has(claim) && added.add(claim);
    }

    /** A leftover stays while the earlier release would still render it. There is never a new one. */
    void keepLeftover(Claim claim) {
        differsByRelease = true;
        if (before.on(claim.node())
                .anyMatch(old -> old.isLeftover()
                        && old.by().instance().equals(claim.by().instance())
                        && old.value().equals(claim.value()))) {
            add(claim);
        }
    }

    /** Has outdated nodes written. */
    void redeploy(Set<NodeKey> nodes) {
        redeployed = nodes;
    }

    /** Brings the target's draft up to the claims. Conflicts wait for the end, since a later rule may resolve them. */
    void apply(Predicate<RenderInput> isDetached) {
        boolean isNeeded = applied != null
                || !added.isEmpty()
                || !removed.isEmpty()
                || !redeployed.isEmpty()
                || (!before.isEmpty() && workspace.isDrafted(target));
        if (!isDirty || !isNeeded || workspace.isRemoved(target)) {
            return;
        }
        isDirty = false;
        HandChange hand = applied == null ? HandChange.of(workspace, target, returns, store) : applied.hand();
        Set<NodeKey> renewed = Sets.union(redeployed, reordered());
        renewed.stream().flatMap(before::on).filter(Claim::isLeftover).forEach(removed::add);
        added.removeIf(claim -> claim.isLeftover() && renewed.contains(claim.node()));
        SortedSet<NodeKey> touched = new TreeSet<>(renewed);
        Streams.concat(added.stream(), removed.stream(), hand.places().flatMap(before::within), besideDeleted(hand))
                .filter(claim -> !claim.ownsList())
                .forEach(claim -> touched.add(claim.node()));
        var resolution = new Resolution(hand, before, claims(), detached(isDetached), renewed, moved(hand.model()));
        touched.forEach(resolution::decide);
        Claims after = resolution.claims();
        var owned = new OwnedLists(hand, before, after, ownedLists(hand, after), new DisplacedRecords(store, target));
        owned.toSort().forEach(list -> resolution.ordered.put(list, true));
        var writer = new OutputWriter(hand, resolution, owned);
        if (writer.hasWork() || applied != null) {
            workspace.draft(target).setOutput(writer);
        }
        applied = new Applied(hand, touched, resolution, writer, owned);
    }

    private Set<NodeKey> moved(LoadedModel model) {
        return workspace
                .before(target)
                .map(earlier -> new MovedValues(earlier.served().model(), model).among(added, before))
                .orElse(Set.of());
    }

    /** The lists, owned before or after the command, in which something may change. */
    private Set<NodeKey> ownedLists(HandChange hand, Claims after) {
        if (before.lists().isEmpty() && after.lists().isEmpty()) {
            return Set.of();
        }
        Stream<NodeKey> ofClaims = Stream.concat(added.stream(), removed.stream())
                .map(claim -> claim.node().list())
                .filter(list -> before.ownsList(list) || after.ownsList(list));
        return Stream.concat(ofClaims, hand.places().flatMap(after::listsAround))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The outdated members of the ordered lists that their instance changes anyway, with what is outdated in them. */
    private Set<NodeKey> reordered() {
        if (before.outdated().isEmpty()) {
            return Set.of();
        }
        SetMultimap<NodeKey, RenderInput> changing = HashMultimap.create();
        Stream.concat(added.stream(), removed.stream())
                .filter(claim -> !claim.node().list().equals(claim.node())
                        && !claim.value().isEmpty())
                .forEach(claim -> changing.put(claim.node().list(), claim.by().instance()));
        return before.outdated().stream()
                .filter(node -> changing.containsEntry(
                        node.list(), requireNonNull(before.winner(node)).by().instance()))
                .flatMap(before::within)
                .map(Claim::node)
                .filter(before.outdated()::contains)
                .collect(Collectors.toSet());
    }

    /** A claim in each ordered list that loses its last entries, since another one may need them as neighbours. */
    private Stream<Claim> besideDeleted(HandChange hand) {
        return hand.edits().stream()
                .filter(edit -> edit instanceof Edit.Delete
                        && PathResolver.logged(hand.model(), edit.path())
                                .schema()
                                .orderedByUser())
                .map(edit -> NodeKey.of(edit.path()).list())
                .distinct()
                .flatMap(list -> before.within(list).limit(1));
    }

    private Claims claims() {
        Claims claims = before;
        for (Claim claim : removed) {
            claims = claims.without(claim);
        }
        for (Claim claim : added) {
            claims = claims.with(claim);
        }
        return claims;
    }

    /** An overruled claim has no value to leave. */
    private Set<NodeKey> detached(Predicate<RenderInput> isDetached) {
        return removed.stream()
                .filter(claim -> !claim.ownsList()
                        && isDetached.test(claim.by().instance())
                        && requireNonNull(before.winner(claim.node())).value().equals(claim.value()))
                .map(Claim::node)
                .collect(Collectors.toSet());
    }

    /**
     * Ends the rendering; empty if services have nothing to do with what happens to the target.
     *
     * @throws FailureException if the result is invalid, or needs more rights or memory
     */
    Optional<ClaimChanges> finish(Refusals refusals, MarkRecords records, Set<TargetId> referable) {
        if (workspace.isRemoved(target)) {
            return before.isEmpty() ? Optional.empty() : Optional.of(ofRemoval(records));
        }
        List<RecordChange> note = noteOfNoLeftovers(records);
        if (applied == null) {
            return note.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new ClaimChanges(
                            before,
                            List.of(),
                            workspace.draft(target).edits(),
                            List.of(),
                            List.of(),
                            List.of(),
                            Map.of(),
                            Map.of(),
                            Set.of(),
                            stored(List.of(), List.of(), note)));
        }
        Resolution resolution = applied.resolution();
        Claims after = resolution.claims();
        if (added.size() > removed.size()
                && after.all().size() > CLAIMS_MAX
                && workspace.command().mustPass(Check.MEMORY)) {
            throw new Failure.FailedPrecondition("services would have more than " + CLAIMS_MAX
                            + " claims on one target; give the server a larger heap")
                    .asException();
        }

        resolution.transferred.forEach(claim -> refusals.requireMayTransfer(target, claim));
        refusals.requireValid(target, workspace.draft(target).violations(), after, staying(applied));
        OwnedLists owned = applied.owned();
        boolean isSame = owned.records.isEmpty()
                && note.isEmpty()
                && added.isEmpty()
                && removed.isEmpty()
                && applied.touched().stream().allMatch(node -> hasSameMarks(node, after));
        if (isSame && resolution.overwritten.isEmpty() && !applied.hand().isMigration()) {
            return Optional.empty();
        }
        HandChange hand = applied.hand();
        return Optional.of(new ClaimChanges(
                after,
                changed(applied.touched(), after),
                resolution.overwritten.isEmpty() ? withoutOutput(hand.model(), hand.edits()) : hand.edits(),
                deferred(applied),
                resolution.overwritten,
                Streams.concat(
                                resolution.transferred.stream().map(Claim::node),
                                applied.writer().withDefaults.stream(),
                                owned.removed.stream()
                                        .filter(_ -> !workspace.command().is(Trait.FROM_FILES)))
                        .toList(),
                sharesBefore(applied),
                Map.copyOf(owned.members),
                referable,
                stored(records.changes(target, applied.touched(), before, after), owned.records, note)));
    }

    /** Keeps a start from taking people's values for leftovers. It is needed once, and only where the two releases render differently. */
    private List<RecordChange> noteOfNoLeftovers(MarkRecords records) {
        Claims after = applied == null ? before : applied.resolution().claims();
        return after.outdated().isEmpty()
                        && (differsByRelease || removed.stream().anyMatch(Claim::isLeftover))
                ? records.noteLeftovers(target, false)
                : List.of();
    }

    /** What instances adopt or detach here. */
    Stream<Notices.Transfer> transfers() {
        Applied last = applied;
        return last == null
                ? Stream.empty()
                : last.resolution().transferred.stream()
                        .flatMap(claim -> Slot.of(last.hand().model(), claim.node()).stream()
                                .map(slot -> new Notices.Transfer(
                                        last.resolution().claims().all().contains(claim),
                                        target,
                                        claim.node().path(),
                                        slot.isSecret(claim.node().value().orElse(claim.value()))
                                                ? null
                                                : slot.isLeaf()
                                                        ? claim.value()
                                                        : claim.node().value().orElse(null))));
    }

    /** The ordered lists in which members are adopted, and whose members change their order. */
    Stream<Path> movedByAdoption() {
        Applied last = applied;
        if (last == null || last.hand().isMigration() || workspace.isRemoved(target)) {
            return Stream.empty();
        }
        NormalizedNode root = workspace.draft(target).after().root();
        return last.resolution().transferred.stream()
                .filter(last.resolution().claims()::has)
                .flatMap(claim -> Slot.of(last.hand().model(), claim.node()).stream())
                .filter(slot -> slot.at().schema().orderedByUser())
                .map(Slot::list)
                .distinct()
                .filter(list -> {
                    Set<NodeKey> old = ListOrder.members(
                                    list, NormalizedNodes.findNode(last.hand().after(), list.id()))
                            .keySet();
                    Set<NodeKey> now = ListOrder.members(list, NormalizedNodes.findNode(root, list.id()))
                            .keySet();
                    return !Iterables.elementsEqual(Sets.intersection(old, now), Sets.intersection(now, old));
                })
                .map(Instance::path);
    }

    /** The entries that stay for people, and lose output. */
    private static List<Path> staying(Applied last) {
        Stream<Path> incomplete = last.resolution().released.stream()
                .filter(slot -> slot.at().schema().mandatory())
                .map(Slot::holder)
                .filter(entry -> !entry.isRoot());
        return Stream.concat(last.writer().inUse.stream(), incomplete).toList();
    }

    /** Where a value is overridden, a change of its claims makes no edit. These lead from what was to come back to what is wanted now. */
    private List<Edit> deferred(Applied last) {
        Claims after = last.resolution().claims();
        List<Edit> edits = new ArrayList<>();
        for (NodeKey node :
                Sets.filter(last.touched(), Sets.union(before.overridden(), after.overridden())::contains)) {
            Slot.of(last.hand().model(), node).ifPresent(slot -> {
                Optional<String> old = Optional.ofNullable(before.winner(node)).map(slot::valueFor);
                Optional<String> now = Optional.ofNullable(after.winner(node))
                        .map(slot::valueFor)
                        .or(() -> Optional.ofNullable(
                                slot.valueIn(workspace.draft(target).after().root())));
                if (!old.equals(now)) {
                    edits.add(
                            now.isPresent()
                                    ? new Edit.Put(
                                            node.path(),
                                            slot.json(now.get()),
                                            old.map(slot::json).orElse(null))
                                    : new Edit.Delete(node.path(), slot.json(old.orElseThrow())));
                }
            });
        }
        return edits;
    }

    /** Whether an entry has lost its last claim, and stays only for the values of people. */
    boolean keepsForPeople(Path entry) {
        return applied != null && applied.writer().inUse.contains(entry);
    }

    /** A node that stays without a claim is people's. */
    private Map<String, Boolean> sharesBefore(Applied last) {
        Claims after = last.resolution().claims();
        NormalizedNode root = workspace.draft(target).after().root();
        Map<String, Boolean> shares = new LinkedHashMap<>();
        if (!redeployed.isEmpty()) {
            shares.put(TargetChange.REDEPLOYED, true);
        }
        for (NodeKey node : last.touched()) {
            boolean had = before.userOwned().contains(node);
            boolean has = after.winner(node) != null
                    ? after.userOwned().contains(node)
                    : Slot.of(last.hand().model(), node)
                            .map(slot -> slot.valueIn(root))
                            .isPresent();
            if (had != has
                    && (before.winner(node) != null
                            || last.resolution().readopted.contains(node))) {
                shares.put(node.toString(), had);
            }
        }
        return shares;
    }

    private List<Claim> changed(Set<NodeKey> touched, Claims after) {
        Stream<Claim> marked = touched.stream()
                .filter(node -> !hasSameMarks(node, after))
                .flatMap(node -> Stream.ofNullable(after.winner(node)))
                .filter(claim -> !added.contains(claim));
        return Streams.concat(added.stream(), removed.stream(), marked).toList();
    }

    private boolean hasSameMarks(NodeKey node, Claims after) {
        return before.userOwned().contains(node) == after.userOwned().contains(node)
                && before.overridden().contains(node) == after.overridden().contains(node)
                && before.outdated().contains(node) == after.outdated().contains(node);
    }

    /** Validation deletes the nodes whose {@code when} is false, so the result is compared with the claims. */
    List<Conflict> conflicts() {
        Applied last = applied;
        if (last == null || workspace.isRemoved(target)) {
            return List.of();
        }
        TargetDraft draft = workspace.draft(target);
        NormalizedNode root = draft.after().root();
        Claims after = last.resolution().claims();
        Stream<Claim> missing = Stream.concat(
                last.resolution().writes.entrySet().stream()
                        .filter(write -> write.getKey().valueIn(root) == null)
                        .map(Map.Entry::getValue),
                draft.edits().stream()
                        .filter(Edit.Delete.class::isInstance)
                        .flatMap(edit -> after.within(edit.path()))
                        .filter(claim -> after.isMet(claim.node())));
        List<Conflict> found = Stream.concat(last.resolution().conflicts.stream(), last.writer().conflicts.stream())
                .toList();
        // Any other conflict may be why a node is missing.
        return found.isEmpty()
                ? missing.<Conflict>map(Conflict.NotApplicable::new).toList()
                : found;
    }

    private ClaimChanges ofRemoval(MarkRecords records) {
        Renderer.Configuration last = workspace.before(target).orElseThrow();
        LoadedModel model = last.served().model();
        return new ClaimChanges(
                Claims.NONE,
                List.copyOf(Sets.union(before.all(), before.lists())),
                withoutOutput(model, TreeEdits.edits(Instance.root(model), last.root(), null)),
                List.of(),
                List.of(),
                List.of(),
                before.userOwned().stream().collect(Collectors.toMap(NodeKey::toString, _ -> true)),
                Map.of(),
                Set.of(),
                stored(
                        records.changes(
                                target, Sets.union(before.userOwned(), before.overridden()), before, Claims.NONE),
                        before.lists().stream()
                                .map(Claim::node)
                                .distinct()
                                .map(list -> new DisplacedRecords(store, target)
                                        .read(list)
                                        .change(Optional.empty()))
                                .toList(),
                        records.noteLeftovers(target, true)));
    }

    private List<RecordChange> stored(
            List<RecordChange> marks, List<RecordChange> displaced, List<RecordChange> leftovers) {
        return workspace.command().dryRun()
                ? List.of()
                : Stream.of(marks, displaced, leftovers).flatMap(List::stream).toList();
    }

    /** An undo must not bring the values of services back as a person's. */
    private List<Edit> withoutOutput(LoadedModel model, List<Edit> edits) {
        List<Edit> own = new ArrayList<>();
        for (Edit edit : edits) {
            if (edit instanceof Edit.Delete(Path path, String json)
                    && before.within(path).findAny().isPresent()) {
                Instance at = PathResolver.logged(model, path);
                new WithoutRendered(before)
                        .of(at, TreeEdits.decode(model, at, json))
                        .ifPresent(rest -> own.add(new Edit.Delete(path, JsonWriter.text(at.schema(), rest))));
            } else {
                own.add(edit);
            }
        }
        return own;
    }
}
