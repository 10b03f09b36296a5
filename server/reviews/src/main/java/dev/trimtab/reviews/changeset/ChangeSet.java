package dev.trimtab.reviews.changeset;

import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A draft of one principal: operations in the order in which they will be made.
 *
 * @param title what its owner calls it; may be empty
 * @param edited when it was changed last
 * @param next number of the next change; no number is given twice
 * @param lineages of an undo or an import that waits for its approval
 */
public record ChangeSet(
        String id,
        String title,
        Instant created,
        Instant edited,
        long next,
        List<Change> changes,
        Map<TargetId, Lineage> lineages) {
    /** How long after its last edit it is kept. */
    public static final Duration LIFETIME = Duration.ofDays(30);

    private static final int ID_BYTES = 6;
    private static final SecureRandom RANDOM = new SecureRandom();

    /**
     * One operation of a change set.
     *
     * @param before what stood there when it was added, in RFC 7951 JSON: of an update only what it writes to; null if nothing did, or
     *     nothing that its owner may read
     * @param within the innermost list entry or presence container that it changes and that existed then; the root if there was none
     * @param secrets a fingerprint of each secret that is masked in {@code before}, by its path; never shown
     * @param isErased whether an erasure has masked a secret that it writes
     */
    public record Change(
            long number,
            Operation operation,
            @Nullable String before,
            Path within,
            Map<String, Long> secrets,
            boolean isErased) {
        public Change {
            secrets = Map.copyOf(secrets);
        }

        private Change erased(BiFunction<Operation, String, String> eraser) {
            Path path = operation.path();
            var isMasked = new AtomicBoolean(isErased);
            UnaryOperator<Value> erased = value -> {
                if (!(value instanceof Value.Json(byte[] bytes, boolean strict))) {
                    return value;
                }
                String json = new String(bytes, StandardCharsets.UTF_8);
                String masked = eraser.apply(operation, json);
                isMasked.compareAndSet(false, !masked.equals(json));
                return new Value.Json(masked.getBytes(StandardCharsets.UTF_8), strict);
            };
            Operation masked = switch (operation) {
                case Operation.Create(var target, var _, var value) ->
                    new Operation.Create(target, path, erased.apply(value));
                case Operation.Update(var target, var _, var value) ->
                    new Operation.Update(target, path, erased.apply(value));
                case Operation.Replace(var target, var _, var value) ->
                    new Operation.Replace(target, path, erased.apply(value));
                case Operation.Values(var target, var _, var value, var isRemoval) ->
                    new Operation.Values(target, path, erased.apply(value), isRemoval);
                default -> operation;
            };
            return new Change(
                    number,
                    masked,
                    before == null ? null : eraser.apply(operation, before),
                    within,
                    secrets,
                    isMasked.get());
        }

        /** Returns this change as somebody may see it. */
        Change shown(Operation shownOperation, @Nullable String shownBefore) {
            return new Change(number, shownOperation, shownBefore, within, secrets, isErased);
        }
    }

    public ChangeSet {
        changes = List.copyOf(changes);
    }

    static ChangeSet empty(String title, Instant now) {
        return new ChangeSet(newId(), title, now, now, 1, List.of(), Map.of());
    }

    /** An id for a change set or a change request. */
    public static String newId() {
        byte[] id = new byte[ID_BYTES];
        RANDOM.nextBytes(id);
        return HexFormat.of().formatHex(id);
    }

    /** Returns as much of a comment as a title can take. */
    public static String titleOf(String comment) {
        return comment.substring(0, Math.min(comment.length(), ChangeSets.TITLE_CHARS_MAX));
    }

    /** Returns this change set with masks in the place of erased secrets. */
    ChangeSet erased(BiFunction<Operation, String, String> eraser) {
        return new ChangeSet(
                id,
                title,
                created,
                edited,
                next,
                changes.stream().map(change -> change.erased(eraser)).toList(),
                lineages);
    }

    /** Returns the change set's size in the store. */
    public int bytes() {
        return ChangeSetCodec.encode(this).length;
    }

    public Instant expires() {
        return edited.plus(LIFETIME);
    }

    /** The targets that it names, in the order of their names. */
    public SortedSet<TargetId> targets() {
        return changes.stream()
                .map(change -> change.operation().target())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The operations to commit. If a node that was to be created exists by now, that is a conflict, not a validation error. */
    public List<Operation> operations() {
        return changes.stream()
                .map(change -> change.operation() instanceof Operation.Create(var target, var path, var value)
                        ? new Operation.Replace(target, path, value)
                        : change.operation())
                .toList();
    }

    public boolean hasSameChanges(ChangeSet other) {
        return Arrays.equals(
                ChangeSetCodec.encode(other),
                ChangeSetCodec.encode(
                        new ChangeSet(other.id, other.title, other.created, other.edited, next, changes, lineages)));
    }

    /** Whether both change one place. Sets for different targets have different reviewers, so neither replaces the other. */
    public boolean supersedes(ChangeSet other) {
        return targets().equals(other.targets()) && !Collections.disjoint(places(), other.places());
    }

    private Set<Map.Entry<TargetId, Path>> places() {
        return changes.stream()
                .map(change -> Map.entry(
                        change.operation().target(), change.operation().path()))
                .collect(Collectors.toSet());
    }

    /** A mask keeps the present secret, so such a change would no longer do what its author wrote. */
    List<Mistake> erasedChanges() {
        return changes.stream()
                .filter(Change::isErased)
                .map(change -> new Mistake(
                        Math.toIntExact(change.number()),
                        change.operation().target(),
                        new Failure.FailedPrecondition("change " + change.number()
                                + " had secrets that were erased for good; remove it, and make it again without them")))
                .toList();
    }

    ChangeSet titled(String other) {
        return new ChangeSet(id, other, created, edited, next, changes, lineages);
    }

    ChangeSet with(Operation operation, @Nullable String before, Path within, Map<String, Long> secrets) {
        List<Change> more = new ArrayList<>(changes);
        more.add(new Change(next, operation, before, within, secrets, false));
        return new ChangeSet(id, title, created, edited, next + 1, more, lineages);
    }

    ChangeSet without(Predicate<Change> unwanted) {
        List<Change> left = changes.stream().filter(unwanted.negate()).toList();
        return new ChangeSet(id, title, created, edited, next, left, lineages);
    }

    ChangeSet with(UnaryOperator<Change> view) {
        return new ChangeSet(
                id, title, created, edited, next, changes.stream().map(view).toList(), lineages);
    }

    ChangeSet editedAt(Instant time) {
        return new ChangeSet(id, title, created, time, next, changes, lineages);
    }

    ChangeSet withLineages(Map<TargetId, Lineage> others) {
        return new ChangeSet(id, title, created, edited, next, changes, others);
    }
}
