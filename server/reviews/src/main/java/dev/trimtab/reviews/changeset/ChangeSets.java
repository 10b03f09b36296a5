package dev.trimtab.reviews.changeset;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.command.Terms;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.StoredRecord;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changeset.Drafts.Draft;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The change sets of all principals. What belongs to somebody else does not exist: it is answered with {@code NotFound}, like what has
 * expired. Thread-safe.
 */
public final class ChangeSets {
    /** Most change sets of one principal. */
    public static final int SETS_MAX = 50;
    /** Most operations in one change set. */
    public static final int OPERATIONS_MAX = 5000;
    /** Most bytes of one change set, with the values that stood there before. */
    public static final int BYTES_MAX = 1_000_000;
    /** Most bytes of all change sets of one principal: a small part of what the store has room for, so that others can go on. */
    public static final int BYTES_TOGETHER_MAX = 4_000_000;

    public static final int TITLE_CHARS_MAX = 200;
    /** How often something is done anew because another request was faster. */
    static final int ATTEMPTS = 20;

    private final Drafts drafts;
    private final TransactionService transactions;
    private final ReadService reads;
    private final Reviews reviews;
    private final InstantSource clock;
    private final ChangeSetEditor editor;
    private final ChangeSetCommits commits;
    private final SubmittedSets submitted;

    public ChangeSets(ConfigStore store, TransactionService transactions, ReadService reads, InstantSource clock) {
        this.drafts = new Drafts(store, clock);
        this.transactions = transactions;
        this.reads = reads;
        this.reviews = new Reviews(transactions, reads);
        this.clock = clock;
        this.editor = new ChangeSetEditor(reviews);
        this.commits = new ChangeSetCommits(drafts, reviews, transactions);
        this.submitted = new SubmittedSets(drafts, editor, clock);
    }

    /** Takes secrets out of everybody's change sets, and gives the ids of those that had some. */
    public List<String> erase(BiFunction<Operation, String, String> eraser, boolean dryRun) {
        return drafts.erase(eraser, dryRun);
    }

    public SubmittedSets submitted() {
        return submitted;
    }

    /** The oldest first. */
    public List<ChangeSet> all(Principal owner) {
        return drafts.of(owner.subject(), clock.instant()).stream()
                .map(draft -> reviews.seen(owner, draft).set())
                .toList();
    }

    /** The ids of all, each with a version that changes with every edit. */
    public Map<String, Long> versions(Principal owner) {
        return drafts.versions(owner.subject(), clock.instant());
    }

    /** The record of somebody's own change set. Its version changes with every edit. */
    public Optional<StoredRecord> stored(String owner, String id) {
        return drafts.find(owner, id, clock.instant()).map(Draft::record);
    }

    /** The id of somebody's own change set, if this changes its record. */
    public static Optional<String> idOf(Principal owner, RecordChange change) {
        return Drafts.id(owner.subject(), change.key());
    }

    public Optional<ChangeSet> find(Principal owner, String id) {
        return draftIfAny(owner, id).map(Draft::set);
    }

    private Optional<Draft> draftIfAny(Principal owner, String id) {
        return drafts.find(owner.subject(), id, clock.instant())
                .or(() -> submitted.openTo(owner, id))
                .map(draft -> reviews.seen(owner, draft));
    }

    /**
     * Begins an empty one.
     *
     * @param title at most 200 characters; may be empty
     */
    public ChangeSet create(Principal owner, String title) {
        checkTitle(title);
        Instant now = clock.instant();
        if (versions(owner).size() >= SETS_MAX) {
            throw full("you have " + SETS_MAX + " drafts, and more are not allowed; commit or delete one first");
        }
        var set = ChangeSet.empty(title, now);
        drafts.create(owner.subject(), set, now);
        return set;
    }

    private static void checkTitle(String title) {
        if (title.length() > TITLE_CHARS_MAX) {
            throw new Failure.Malformed(Path.ROOT, "a title has at most " + TITLE_CHARS_MAX + " characters")
                    .asException();
        }
    }

    private static FailureException full(String message) {
        return new Failure.FailedPrecondition(message).asException();
    }

    public ChangeSet require(Principal owner, String id) {
        return draft(owner, id).set();
    }

    private Draft draft(Principal owner, String id) {
        return draftIfAny(owner, id).orElseThrow(() -> notFound(id));
    }

    static FailureException notFound(String id) {
        return new Failure.NotFound("draft " + id + " does not exist").asException();
    }

    public ChangeSet rename(Principal owner, String id, String title) {
        checkTitle(title);
        return edit(owner, id, set -> set.titled(title));
    }

    public void discard(Principal owner, String id) {
        for (int i = 0; i < ATTEMPTS; i++) {
            if (drafts.remove(draft(owner, id))) {
                return;
            }
        }
        throw busy();
    }

    /** Removes those of a user who is gone, so that the next user with this name does not get them. */
    public void discardAll(String owner) {
        drafts.of(owner, clock.instant()).forEach(drafts::remove);
        submitted.of(owner).forEach(submitted::remove);
    }

    private ChangeSet edit(Principal owner, String id, UnaryOperator<ChangeSet> change) {
        for (int i = 0; i < ATTEMPTS; i++) {
            Draft draft = draft(owner, id);
            if (!draft.record().key().startsWith(Drafts.prefix(owner.subject()))) {
                throw new Failure.FailedPrecondition(
                                "draft " + id + " is submitted for review, and cannot be edited. Commit or discard it")
                        .asException();
            }
            if (!draft.set().lineages().isEmpty()) {
                throw new Failure.FailedPrecondition(
                                "draft " + id + " is an undo or an import, and cannot be edited; commit or discard it")
                        .asException();
            }
            ChangeSet next = change.apply(draft.set()).editedAt(clock.instant());
            byte[] text = ChangeSetCodec.encode(next);
            checkBounds(owner.subject(), next, text.length);
            if (drafts.replace(draft, text)) {
                return next;
            }
        }
        throw busy();
    }

    static FailureException busy() {
        return new Failure.Unavailable("the draft", Duration.ofSeconds(1)).asException();
    }

    private void checkBounds(String owner, ChangeSet set, int bytes) {
        if (set.changes().size() > OPERATIONS_MAX) {
            throw full("a draft can have at most " + OPERATIONS_MAX + " operations; commit what is in it first");
        }
        if (bytes > BYTES_MAX) {
            throw full("the draft would have " + bytes + " bytes with the values that stand there now; at most "
                    + BYTES_MAX + " are allowed, so commit what is in it first, or change less at once");
        }
        if (drafts.bytesBeside(owner, set.id(), clock.instant()) + bytes > BYTES_TOGETHER_MAX) {
            throw full("your drafts can have at most " + BYTES_TOGETHER_MAX
                    + " bytes together, with the values that stand there now; commit or delete one first");
        }
    }

    /**
     * Adds operations at the end, all or none. What an operation overwrites is taken out, so that one change is left of a value that is
     * typed letter by letter.
     *
     * @throws MistakesException with every operation that is not allowed, or does not fit its model; constraints are not checked
     */
    public ChangeSet add(Principal owner, String id, List<Operation> operations) {
        return edit(owner, id, set -> editor.with(owner, set, operations));
    }

    /** Makes a new change set hold a command, and nothing else. An undo stays an undo, and an import an import. */
    public void add(String id, Command command) {
        List<Operation> operations = command.operations().stream()
                .filter(operation -> !(operation instanceof Operation.Require))
                .toList();
        Map<TargetId, Lineage> lineages = new HashMap<>();
        operations.forEach(one -> lineages.computeIfAbsent(one.target(), command.awaiting(null)::lineageAt));
        lineages.values().removeIf(Lineage.NONE::equals);
        edit(
                command.principal(),
                id,
                set -> editor.with(command.principal(), set.without(_ -> true), operations)
                        .withLineages(lineages));
    }

    /** Takes one change out. */
    public ChangeSet remove(Principal owner, String id, long number) {
        return edit(owner, id, set -> {
            ChangeSet rest = set.without(change -> change.number() == number);
            if (rest.changes().size() == set.changes().size()) {
                throw new Failure.NotFound("draft " + id + " has no operation " + number).asException();
            }
            return rest;
        });
    }

    /** Leaves a place of a target, and what is below it, as it is now: what changes it is taken out, or made good. */
    public ChangeSet restore(Principal owner, String id, TargetId target, Path path) {
        return edit(owner, id, set -> editor.restored(owner, set, target, path));
    }

    /** A change set as it is shown: of a secret that was typed in, only that it is there. */
    public ChangeSet shown(Principal owner, ChangeSet set) {
        return set.with(change -> {
            Operation operation = change.operation();
            return find(owner, set.id(), operation.target())
                    .map(target -> change.shown(
                            ResolvedOperation.of(target.model(), operation, Optional.of(target))
                                    .masked(target.visibility()),
                            change.before()))
                    .orElse(change);
        });
    }

    /** The result that the change set would have now. Quick when neither it nor its targets have changed since the last time. */
    public Review review(Principal owner, String id) {
        return reviews.of(owner, draft(owner, id));
    }

    /** The dry run of a valid change set, with the admission chain's objections; empty for one without changes. */
    public Optional<CommitResult> dryRun(Principal owner, ChangeSet set) {
        return set.changes().isEmpty()
                ? Optional.empty()
                : Optional.of(transactions.tryOut(new Command(owner, set.operations()).withLineages(set.lineages())));
    }

    /** A target as the change set would leave it, as far as its owner may see it; empty where there is none. */
    public Optional<VisibleTarget> find(Principal owner, String id, TargetId target) {
        return find(owner, review(owner, id).preview(), target);
    }

    /**
     * A target as further operations would leave it, valid or not. Nothing is kept.
     *
     * @param id of the change set that comes before them; null for none
     */
    public Optional<VisibleTarget> tryOut(Principal owner, @Nullable String id, List<Operation> more, TargetId target) {
        List<Operation> all =
                new ArrayList<>(id == null ? List.of() : require(owner, id).operations());
        all.addAll(more);
        return all.isEmpty()
                ? reads.find(owner, Action.READ, target)
                : find(owner, reviews.preview(owner, all), target);
    }

    private Optional<VisibleTarget> find(Principal owner, Preview preview, TargetId target) {
        Optional<TargetSnapshot> changed = preview.targets().get(target);
        return changed == null
                ? reads.find(owner, Action.READ, target)
                : changed.flatMap(configuration -> reads.with(owner, configuration));
    }

    /** All targets as the change set would leave them, of which its owner may see anything, in the order of their names. */
    public List<VisibleTarget> all(Principal owner, String id) {
        Preview preview = review(owner, id).preview();
        SortedSet<TargetId> targets = new TreeSet<>(preview.targets().keySet());
        reads.all(owner, Action.READ)
                .forEach(target -> targets.add(target.view().snapshot().target()));
        return targets.stream()
                .flatMap(target -> find(owner, preview, target).stream())
                .toList();
    }

    /**
     * How a change set is committed.
     *
     * @param terms without a comment, the change set's title is the comment
     * @param force whether to overwrite what others have changed meanwhile
     * @param abandoned as {@link TransactionService#commit(Command, BooleanSupplier)} has it
     */
    public record Commit(Terms terms, @Nullable Confirmation confirmation, boolean force, BooleanSupplier abandoned) {}

    /**
     * Commits a change set as one transaction, which removes it. Where it is gone, the same idempotency key gets the same result again.
     *
     * @throws ConflictsException if others have changed the same places meanwhile
     * @throws MistakesException with everything that is wrong, by the numbers of the changes
     */
    public CommitResult commit(Principal owner, String id, Commit commit) {
        return commit(owner, id, commit, result -> result);
    }

    /**
     * Commits a change set, with a last word on the transaction.
     *
     * @param confirm gives the result, or throws {@code Refused}; if the transaction is undone by then, the change set is there again
     */
    public <T> T commit(Principal owner, String id, Commit commit, Function<CommitResult, T> confirm) {
        return commits.commit(owner, id, () -> draftIfAny(owner, id), commit, confirm);
    }
}
