package dev.trimtab.core.log;

import com.google.common.base.Splitter;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.BackendText;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One backend's result for one transaction.
 *
 * @param index the transaction
 * @param revision the target's revision that was sent
 * @param time when the answer came
 * @param message the backend's reason for a refusal, or what is not in effect of a confirmed change; at most 1,000 characters
 * @param skipped of a confirmation: the earlier revisions that it does not answer for
 * @param undoneBy of a refusal: the transaction that has undone the refused one; 0 if none has
 * @param isIsolated it answers for this transaction alone, whatever the backend has confirmed before or since
 * @param reasons of a refusal: what the adapter has worded for the entries that the transaction has changed
 */
public record TargetResult(
        BackendId backend,
        long index,
        Revision revision,
        Status status,
        Instant time,
        String message,
        Skipped skipped,
        long undoneBy,
        boolean isIsolated,
        List<BackendText> reasons) {
    /** Kept of each backend and each status. For the others the newest confirmation answers, with what it has {@link Skipped}. */
    public static final int KEPT = 64;

    /** Kept of each backend, in place of {@link #KEPT}. */
    public static final int PENDING_KEPT = 1000;

    /** The stored form has no code for {@link Status#DIFFERS}. It is a confirmation whose message begins so, which every release can read. */
    public static final String NOT_AS_SENT = "not as sent: ";

    /** The stored form has no field for the values of others that a change has overwritten. They are the part of its message that begins so. */
    public static final String OVERWRITTEN = "it has overwritten what the device had";

    /** Nor has it a field for the nodes that a device does not show. They are the part of its message that begins so. */
    public static final String NOT_SHOWN = "the device does not show, or the server cannot read: ";

    /** Nor has it one for the values of others that an undo has left. They are the part of its message that begins so. */
    public static final String KEEPS_OWN_VALUE = "the device keeps its own value, and not the configured one, at ";

    private static final int REASONS_MAX = 5;
    private static final int MESSAGE_MAX = 1000;

    /** The status of the transaction at the target. */
    public enum Status {
        /** The backend confirmed it. */
        APPLIED,
        /** The backend refused it for a reason that trying again does not mend. */
        REFUSED,
        /**
         * The backend has a later transaction, and is not known to have had this one. It was overwritten while it waited; or refused,
         * which the message says then; or the server cannot tell.
         */
        SUPERSEDED,
        /** An adapter has it, and its systems do not have it yet. It is no answer: {@link Outcomes#of} leaves it out. */
        PENDING,
        /** The backend has taken it, and it cannot be read whether it is in effect. */
        NOT_VERIFIED,
        /** A device confirmed it, and shows something else. The message begins with {@link #NOT_AS_SENT}. */
        DIFFERS;

        /** Whether the backend has taken the revision. */
        public boolean isConfirmation() {
            return this == APPLIED || this == DIFFERS;
        }

        /** Returns the status as the API writes it. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public TargetResult {
        if (message.length() > MESSAGE_MAX) {
            message = message.substring(0, MESSAGE_MAX);
        }
        reasons = reasons.isEmpty()
                ? List.of()
                : reasons.stream()
                        .filter(one ->
                                one.about().toString().length() + one.words().length() <= MESSAGE_MAX)
                        .limit(REASONS_MAX)
                        .toList();
    }

    /** A result that skips nothing. */
    public TargetResult(BackendId backend, long index, Revision revision, Status status, Instant time, String message) {
        this(backend, index, revision, status, time, message, Skipped.NONE, 0, false, List.of());
    }

    /** Creates the result of a target's default backend. */
    public TargetResult(TargetId target, long index, Revision revision, Status status, Instant time, String message) {
        this(BackendId.of(target), index, revision, status, time, message);
    }

    public TargetId target() {
        return backend.target();
    }

    /** Returns this result with other revisions that it does not answer for. */
    public TargetResult skipping(Skipped revisions) {
        return new TargetResult(
                backend, index, revision, status, time, message, revisions, undoneBy, isIsolated, reasons);
    }

    /** Returns this result for a transaction that another one has undone. */
    public TargetResult undoneBy(long transaction) {
        return new TargetResult(
                backend, index, revision, status, time, message, skipped, transaction, isIsolated, reasons);
    }

    /** Returns this result for its transaction alone. */
    public TargetResult isolated() {
        return new TargetResult(backend, index, revision, status, time, message, skipped, undoneBy, true, reasons);
    }

    /** Returns this result with other reasons for single entries. */
    public TargetResult because(List<BackendText> others) {
        return new TargetResult(backend, index, revision, status, time, message, skipped, undoneBy, isIsolated, others);
    }

    /** Returns this result with another message, and with no reasons for single entries. */
    public TargetResult saying(String other) {
        return new TargetResult(
                backend, index, revision, status, time, other, skipped, undoneBy, isIsolated, List.of());
    }

    /** The message may name any value of the target, whoever made the change. Other readers get the reasons for their own entries. */
    public TargetResult shownTo(Principal principal, Authorizer authorizer) {
        if (message.isEmpty()) {
            return this;
        }
        PolicyDecision reader = authorizer.decide(principal, Action.READ, target());
        return saying(BackendText.raw(message).shownTo(reader).orElseGet(() -> reasonsFor(reader)));
    }

    private String reasonsFor(PolicyDecision reader) {
        String own = reasons.stream()
                .flatMap(one -> one.shownTo(reader).map(words -> reader.masked(one.about()) + ": " + words).stream())
                .collect(Collectors.joining("; "));
        return !own.isEmpty() ? own : hasOnlyOverwritten() ? OVERWRITTEN : BackendText.HIDDEN;
    }

    public boolean isApplied() {
        return status == Status.APPLIED;
    }

    /**
     * The results that are stored for this one. The store advances a backend's revision only at a confirmation. So a change that is taken
     * and not proven is stored as a confirmation, which an isolated result overrules in the same write.
     */
    public Stream<TargetResult> stored() {
        if (isIsolated || (status != Status.PENDING && status != Status.NOT_VERIFIED)) {
            return Stream.of(this);
        }
        var taken = new TargetResult(backend, index, revision, Status.APPLIED, time, "");
        return Stream.of(taken.skipping(skipped), skipping(Skipped.NONE).isolated());
    }

    /** Whether the change is applied, and the message names nothing but what it has overwritten. */
    public boolean hasOnlyOverwritten() {
        return status == Status.APPLIED
                && Splitter.on("; ").splitToStream(message).allMatch(part -> part.contains(OVERWRITTEN));
    }

    /** Whether the device was read, and did not show some of the nodes. */
    public boolean hasHiddenNodes() {
        return message.contains(NOT_SHOWN);
    }

    /** Whether the device has kept a value that somebody had set there. */
    public boolean keepsOwnValue() {
        return message.contains(KEEPS_OWN_VALUE);
    }

    /** Whether the backend said no to it, whatever it has taken since. */
    public boolean wasRefused() {
        return status == Status.REFUSED || (status == Status.SUPERSEDED && !message.isEmpty());
    }
}
