package dev.trimtab.core.transaction;

import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Migrated;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.RollbackCommand;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.command.Terms;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Erasure;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.history.ReverseHistory;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.Failure.FailedPrecondition.Place;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.CanonicalValues;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.Meanings;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.ContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The command that undoes a transaction: what the transaction changed is as it was before, whatever else has changed since.
 *
 * <p>It is refused where something that the transaction changed has another value by now: undo the later transaction first. A target
 * that was migrated has changed as a whole. The renderer's output is not undone but rendered again, since others may share it by now. Only that of a redeploy is reversed.
 */
final class Rollback {
    private static final Logger log = LoggerFactory.getLogger(Rollback.class);

    private final Transaction transaction;
    private final Targets targets;
    private final boolean keepsNewer;
    private final Predicate<TargetChange> isSuspension;
    private final List<Operation> operations = new ArrayList<>();
    private final Map<TargetId, Revision> expected = new HashMap<>();
    private final List<Place> conflicts = new ArrayList<>();
    private final List<Place> erased = new ArrayList<>();

    private Rollback(
            Transaction transaction, Targets targets, boolean keepsNewer, Predicate<TargetChange> isSuspension) {
        this.isSuspension = isSuspension;
        this.keepsNewer = keepsNewer;
        this.transaction = transaction;
        this.targets = targets;
    }

    static Rollback of(Transaction transaction, Targets targets) {
        return of(transaction, targets, false);
    }

    static Rollback of(Transaction transaction, Targets targets, boolean keepsNewer) {
        return filled(new Rollback(transaction, targets, keepsNewer, _ -> false));
    }

    /** The undo of a commit that has locked its targets. The suspensions that have passed the lock stay, and are no conflict. */
    static Rollback pastSuspensions(Transaction transaction, Targets targets, Predicate<TargetChange> isSuspension) {
        return filled(new Rollback(transaction, targets, false, isSuspension));
    }

    private static Rollback filled(Rollback rollback) {
        Transaction transaction = rollback.transaction;
        boolean isRedeploy = TargetChange.isRedeploy(transaction.targets());
        transaction
                .targets()
                .forEach((target, change) -> rollback.undo(
                        target,
                        isRedeploy ? new TargetChange(change.model(), change.revision(), change.edits()) : change));
        return rollback;
    }

    List<Place> conflicts() {
        return conflicts;
    }

    void requireOwnChanges() {
        if (transaction.targets().values().stream().allMatch(TargetChange::isOnlyRendered)
                && !TargetChange.isRedeploy(transaction.targets())) {
            throw new Failure.FailedPrecondition("transaction " + transaction.index()
                            + " changed only what services own; change their instances instead")
                    .asException();
        }
    }

    /** A target that the undo removes takes its configuration with it. What later transactions have put there becomes a conflict. */
    void protectRemovedTargets() {
        Set<Path> deleted = operations.stream()
                .filter(operation -> operation instanceof Operation.Delete
                        && operation.target().equals(TargetId.SYSTEM))
                .map(Operation::path)
                .collect(Collectors.toSet());
        if (deleted.isEmpty() || !conflicts.isEmpty()) {
            return;
        }
        Predicate<TargetId> isRemoved = target -> !target.equals(TargetId.SYSTEM)
                && Stream.iterate(TargetCatalog.entry(target), path -> !path.isRoot(), Path::parent)
                        .anyMatch(deleted::contains);
        targets.requireLoaded(isRemoved);
        for (TargetView view : targets.all()) {
            TargetSnapshot present = view.snapshot();
            if (isRemoved.test(present.target())) {
                expected.putIfAbsent(present.target(), present.revision());
                if (hasLaterConfiguration(present)) {
                    conflicts.add(new Place(present.target(), Path.ROOT));
                }
            }
        }
    }

    private boolean hasLaterConfiguration(TargetSnapshot present) {
        if (present.transaction() <= transaction.index()) {
            return false;
        }
        TargetChange own = transaction.targets().get(present.target());
        List<Edit> back = own == null ? List.of() : TreeEdits.reverse(own.edits());
        return TreeEdits.applied(present.intended(), present.model(), back)
                .readNode(YangInstanceIdentifier.of())
                .filter(rest -> !((ContainerNode) rest).isEmpty())
                .isPresent();
    }

    /** Makes the undo a conflict if secrets were erased after its transaction was read: it may have them. */
    void guardAgainstErasure(RecordStore store, Erasure.Latest whenRead) {
        if (!operations.isEmpty()) {
            TargetId target = operations.getFirst().target();
            Revision revision = expected.getOrDefault(target, Revision.NONE);
            Operation.Check isCurrent = (_, _, _) -> Erasure.Latest.of(store).equals(whenRead)
                    ? Optional.empty()
                    : Optional.of(new Failure.Conflict(target, revision, revision));
            operations.add(new Operation.Require(target, Path.ROOT, new Operation.Condition(0, isCurrent)));
        }
    }

    /** Notes at the backends' refusals of a transaction which one has undone it. The undo stands also if the note fails. */
    static void noteUndone(long index, CommitResult undo, ConfigStore store) {
        List<TargetResult> refusals = store.results(index).stream()
                .filter(result -> undo.index() > 0 && result.wasRefused())
                .map(refusal -> refusal.undoneBy(undo.index()))
                .toList();
        try {
            if (!refusals.isEmpty()) {
                store.record(refusals);
            }
        } catch (FailureException e) {
            log.atWarn().addKeyValue("transaction", index).log("the history does not show that it was undone");
        }
    }

    /** The command for the present configurations; it is a conflict if one of them changes before it is committed, and then made anew. */
    Command command(RollbackCommand request) {
        Terms terms = request.terms().orCommented("rollback of transaction " + request.index());
        return new Command(request.principal(), operations, expected, terms)
                .from(request.source())
                .undoing(transaction.targets());
    }

    /**
     * Refuses to undo what has changed since, or needs secrets that were erased.
     *
     * @param named the places that may be named; the others are in the way all the same
     * @throws FailureException with {@code FailedPrecondition} and every place
     */
    void requireNoConflict(ConfigStore store, Predicate<Place> named) {
        if (!erased.isEmpty()) {
            List<Place> places = erased.stream().filter(named).toList();
            throw new Failure.FailedPrecondition(
                            "transaction " + transaction.index()
                                    + " removed or replaced secrets that were erased for good since"
                                    + (places.isEmpty() ? "" : ", such as " + text(places.getFirst()))
                                    + "; an undo cannot bring them back",
                            places)
                    .asException();
        }
        if (conflicts.isEmpty()) {
            return;
        }
        List<Place> places = conflicts.stream().filter(named).toList();
        OptionalLong undo = ReverseHistory.undoOf(store, transaction);
        if (undo.isPresent()) { // the advice to undo what came later would bring the change back
            throw new Failure.FailedPrecondition(
                            "transaction " + transaction.index() + " was undone already, by transaction "
                                    + undo.getAsLong(),
                            places)
                    .asException();
        }
        String what = switch (places.size()) {
            case 0 -> "something has";
            case 1 -> text(places.getFirst()) + " has";
            default -> places.size() + " paths have";
        };
        throw new Failure.FailedPrecondition(
                        what + " changed since transaction " + transaction.index() + ". Undo the later changes first",
                        places)
                .asException();
    }

    private static String text(Place place) {
        return place.path().isRoot() ? "target " + place.target() : place.path() + " of target " + place.target();
    }

    private void undo(TargetId target, TargetChange change) {
        TargetSnapshot present =
                targets.find(target).map(view -> view.snapshot()).orElse(null);
        if (present != null
                && change.migrated().isEmpty()
                && present.model().id().equals(change.model())) {
            change.edits().forEach(edit -> findErased(edit, present)); // the renderer's output would be rendered again
        }
        if (change.isOnlyRendered()) {
            return;
        }
        if (present == null) {
            // The transaction removed it; the entry in the configuration of the server, which comes back too, adds it
            // again.
            undo(target, change.requestedEdits().stream(), Optional.empty());
            return;
        }
        expected.put(target, present.revision());
        change.migrated()
                .ifPresentOrElse(
                        migrated -> undo(target, change, migrated, present), () -> undo(target, change, present));
    }

    private void undo(TargetId target, TargetChange change, Migrated migrated, TargetSnapshot present) {
        if (!present.revision().equals(change.revision())) {
            conflicts.add(new Place(target, Path.ROOT));
        }
        operations.add(Operation.of(target, new Edit.Put(Path.ROOT, migrated.config(), null)));
    }

    private void undo(TargetId target, TargetChange change, TargetSnapshot present) {
        if (!present.model().id().equals(change.model())) {
            conflicts.add(new Place(target, Path.ROOT));
            return;
        }
        List<Edit> edits = new ArrayList<>();
        change.requestedEdits().forEach(edit -> collect(edit, change, present, edits));
        // What was put goes first, the last one first: entries that the user orders come back at the end, in their
        // order.
        Stream<Edit> puts = edits.reversed().stream().filter(Edit.Put.class::isInstance);
        Stream<Edit> deletes = edits.stream().filter(Edit.Delete.class::isInstance);
        undo(target, Stream.concat(puts, deletes), Optional.of(present));
    }

    private void collect(Edit edit, TargetChange change, TargetSnapshot present, List<Edit> edits) {
        if (change.lineage().importedFrom() == null
                && change.lineage().merged().contains(edit.path())
                && !isStillAsLeft(edit, present)) {
            valuesOf(edit, present).ifPresent(edits::add);
            return;
        }
        if (isStillAsLeft(edit, present) || isStillAsRendered(edit, change, present)) {
            edits.add(edit);
            return;
        }
        if (isOnlySuspendedSince(edit, change, present)) {
            if (!edit.path().elements().getLast().keys().isEmpty()) {
                edits.add(edit); // a new SIM card goes, and any other stays suspended
            }
            return;
        }
        List<Edit> parts = parts(edit, present);
        parts.forEach(part -> collect(part, change, present, edits));
        if (parts.isEmpty() && !keepsNewer) {
            edits.add(edit); // the caller's rights are checked before a conflict is told
            conflicts.add(new Place(present.target(), edit.path()));
        }
    }

    /** A new entry beside a deleted one may be a renamed SIM card, which the undo would bring back without its suspension. */
    private boolean isOnlySuspendedSince(Edit edit, TargetChange change, TargetSnapshot present) {
        Instance at = PathResolver.resolve(present.model(), present.canonical(edit.path()));
        NormalizedNode left = edit instanceof Edit.Put put ? TreeEdits.decode(present.model(), at, put.json()) : null;
        List<Edit> since = TreeEdits.edits(at, left, present.read(at.id()).orElse(null));
        return !edit.path().isRoot()
                && isSuspension.test(new TargetChange(change.model(), change.revision(), since))
                && !(at.isEntry() && change.edits().stream().anyMatch(Rollback::deletesEntry));
    }

    private static boolean deletesEntry(Edit edit) {
        return edit instanceof Edit.Delete
                && !edit.path().isRoot()
                && !edit.path().elements().getLast().keys().isEmpty();
    }

    /** Added and removed values are taken back one by one. This is the edit that would have led from the result to the present list. */
    private static Optional<Edit> valuesOf(Edit edit, TargetSnapshot present) {
        Instance at = PathResolver.resolve(present.model(), edit.path());
        SchemaNode schema = at.schema();
        Function<@Nullable String, List<Object>> values =
                json -> LeafLists.values(schema, json == null ? null : TreeEdits.decode(present.model(), at, json));
        NormalizedNode now = present.read(at.id()).orElse(null);
        List<Object> result = Meanings.merged(
                schema,
                LeafLists.values(schema, now),
                values.apply(edit instanceof Edit.Put put ? put.json() : null),
                values.apply(edit.before()));
        boolean isEntryGone = now == null
                && Stream.iterate(edit.path().parent(), path -> !path.isRoot(), Path::parent)
                        .map(path -> PathResolver.resolve(present.model(), path))
                        .anyMatch(above -> (above.isEntry() || above.schema().presence())
                                && present.read(above.id()).isEmpty());
        if (isEntryGone) {
            return Optional.empty();
        }
        return TreeEdits.edits(at, result.isEmpty() ? null : LeafLists.node(schema, result), now).stream()
                .findFirst();
    }

    /** A container without presence only groups its children, so what later transactions have put beside them is no conflict. Empty for other nodes. */
    private static List<Edit> parts(Edit edit, TargetSnapshot present) {
        Instance at = PathResolver.resolve(present.model(), present.canonical(edit.path()));
        if (at.schema().kind() != SchemaNode.Kind.CONTAINER
                || at.schema().presence()
                || !(present.read(at.id()).orElse(null) instanceof ContainerNode now)) {
            return List.of();
        }
        ContainerNode empty = ImmutableNodes.newContainerBuilder()
                .withNodeIdentifier(now.name())
                .build();
        return switch (edit) {
            case Edit.Put put -> TreeEdits.edits(at, empty, TreeEdits.decode(present.model(), at, put.json()));
            case Edit.Delete delete ->
                TreeEdits.edits(at, TreeEdits.decode(present.model(), at, delete.before()), empty);
        };
    }

    /** Whether the renderer wrote at the same place in the same transaction, and all of that place is as it left it. */
    private static boolean isStillAsRendered(Edit requested, TargetChange change, TargetSnapshot present) {
        return change.requested().isPresent()
                && (present.revision().equals(change.revision())
                        || change.edits().stream()
                                .anyMatch(edit ->
                                        edit.path().contains(requested.path()) && isStillAsLeft(edit, present)));
    }

    /** The log has a mask only where a secret was erased. */
    private void findErased(Edit edit, TargetSnapshot present) {
        String before = edit.before();
        if (before != null && before.contains(Mask.JSON)) {
            Instance at = PathResolver.logged(present.model(), edit.path());
            SecretLeaves.byModel(at, TreeEdits.decode(present.model(), at, before)).stream()
                    .filter(secret -> Mask.isIn(secret.node()))
                    .forEach(secret -> erased.add(
                            new Place(present.target(), secret.instance().path())));
        }
    }

    private void undo(TargetId target, Stream<Edit> edits, Optional<TargetSnapshot> present) {
        operations.addAll(
                EditOperations.of(target, edits.flatMap(edit -> TreeEdits.reverse(List.of(edit)).stream()), present));
    }

    /** A value that has only been made canonical since is still the same, and so is an unordered list in another order. */
    private static boolean isStillAsLeft(Edit edit, TargetSnapshot present) {
        Instance at = PathResolver.resolve(present.model(), present.canonical(edit.path()));
        NormalizedNode now = present.read(at.id()).orElse(null);
        if (!(edit instanceof Edit.Put put) || now == null) {
            return now == null && edit instanceof Edit.Delete;
        }
        if (put.json().equals(JsonWriter.text(at.schema(), now))) {
            return true;
        }
        NormalizedNode left = TreeEdits.decode(present.model(), at, put.json());
        return TreeEdits.edits(at, left, now).isEmpty()
                || (at.schema().hasCanonicalForms()
                        && TreeEdits.edits(at, CanonicalValues.of(at, left, present.root()), now)
                                .isEmpty());
    }
}
