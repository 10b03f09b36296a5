package dev.trimtab.core.store;

import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What one target's backend answered to one transaction.
 *
 * @param index the transaction
 * @param revision the target's revision that was sent
 * @param time when the answer came
 * @param message the backend's reason for a refusal, or what is not in effect of a confirmed change; at most 1,000 characters
 * @param skipped of a confirmation: the earlier revisions that it does not answer for
 * @param undoneBy of a refusal: the transaction that has undone the refused one; 0 if none has
 * @param isIsolated of a confirmation: it answers for this transaction alone, and the backend may lack earlier ones
 */
public record TargetResult(
        TargetId target,
        long index,
        Revision revision,
        Status status,
        Instant time,
        String message,
        Skipped skipped,
        long undoneBy,
        boolean isIsolated) {
    /** Kept of each target and each status. For the others the newest confirmation answers, with what it has {@link Skipped}. */
    public static final int KEPT = 64;

    private static final int MESSAGE_MAX = 1000;

    /** How far the transaction came at the target. */
    public enum Status {
        /** The backend confirmed it. */
        APPLIED,
        /** The backend refused it for a reason that trying again does not mend. */
        REFUSED,
        /**
         * The backend has a later transaction, and is not known to have had this one. It was overwritten while it waited; or refused,
         * which the message says then; or the server cannot tell.
         */
        SUPERSEDED
    }

    public TargetResult {
        if (message.length() > MESSAGE_MAX) {
            message = message.substring(0, MESSAGE_MAX);
        }
    }

    /** A result that skips nothing. */
    public TargetResult(TargetId target, long index, Revision revision, Status status, Instant time, String message) {
        this(target, index, revision, status, time, message, Skipped.NONE, 0, false);
    }

    /** The same result with other revisions that it does not answer for. */
    public TargetResult skipping(Skipped revisions) {
        return new TargetResult(target, index, revision, status, time, message, revisions, undoneBy, isIsolated);
    }

    /** The same result of a transaction that another one has undone. */
    public TargetResult undoneBy(long transaction) {
        return new TargetResult(target, index, revision, status, time, message, skipped, transaction, isIsolated);
    }

    /** The same confirmation, for this transaction alone. */
    public TargetResult isolated() {
        return new TargetResult(target, index, revision, status, time, message, skipped, undoneBy, true);
    }

    /** The same result with another message. */
    public TargetResult saying(String other) {
        return new TargetResult(target, index, revision, status, time, other, skipped, undoneBy, isIsolated);
    }

    /** Whether the backend said no to it, whatever it has taken since. */
    public boolean wasRefused() {
        return status == Status.REFUSED || (status == Status.SUPERSEDED && !message.isEmpty());
    }

    /**
     * The answers to transaction {@code index}: noted ones, and for a target whose backend has confirmed a later revision what
     * that says of this one.
     *
     * @param revisions the targets asked for, each with the revision the transaction led to
     */
    public static List<TargetResult> of(long index, Map<TargetId, Revision> revisions, ConfigStore store) {
        Map<TargetId, TargetResult> answers = new TreeMap<>();
        Map<TargetId, TargetResult> noted = new HashMap<>();
        store.results(index).forEach(result -> noted.put(result.target(), result));
        revisions.forEach((target, revision) -> {
            store.applied(target)
                    .filter(newest -> newest.revision().compareTo(revision) >= 0)
                    .ifPresent(newest -> answers.put(target, overtaken(index, revision, newest, noted.get(target))));
        });
        noted.values().stream()
                .filter(result -> revisions.containsKey(result.target()))
                .forEach(result -> answers.putIfAbsent(result.target(), result));
        return List.copyOf(answers.values());
    }

    /** A transaction whose target has come to the revision that {@code newest} confirms, or was past it before. */
    private static TargetResult overtaken(
            long index, Revision revision, TargetResult newest, @Nullable TargetResult noted) {
        if (noted != null && noted.isIsolated()) {
            return noted;
        }
        Skipped skipped = newest.skipped();
        String refusal = "the backend took a later transaction, with what is left of this one; it had refused this one";
        String message = "";
        long undoneBy = noted == null ? 0 : noted.undoneBy();
        if (noted != null && noted.status() == Status.REFUSED && newest.index() > index) {
            message = undoneBy > 0 && !noted.message().isEmpty() ? noted.message() : refusal + ": " + noted.message();
        } else if (skipped.refused().contains(revision.value())) {
            message = refusal;
        }
        boolean isApplied = message.isEmpty() && !skipped.all().contains(revision.value());
        if (isApplied && noted != null && noted.status() == Status.APPLIED) {
            message = noted.message();
        }
        return new TargetResult(
                        newest.target(),
                        index,
                        revision,
                        isApplied ? Status.APPLIED : Status.SUPERSEDED,
                        newest.time(),
                        message)
                .undoneBy(undoneBy);
    }
}
