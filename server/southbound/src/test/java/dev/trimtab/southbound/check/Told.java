package dev.trimtab.southbound.check;

import dev.trimtab.southbound.backend.Advice;
import java.util.List;
import java.util.Set;

/**
 * All that a user is told about one step.
 *
 * @param preview the text of a change's preview, or what an adoption leaves out
 * @param status of the newest transaction at the device, or {@link #DENIED}
 * @param message of that status
 * @param statements of the preview or the correction's plan, and then of the results and the audit log
 */
public record Told(String preview, boolean foreseesRefusal, String status, String message, List<Statement> statements) {
    /** The request was refused, and nothing is stored. */
    public static final String DENIED = "denied";

    /** The preview of a change at a device that is held, or cannot be read. */
    static final String UNSEEN = "unknown";

    /**
     * A target's state after {@code trimtab drift}.
     *
     * @param message for people. The judge only notices whether it has changed
     * @param isAnother whether the target is held because another device answers
     */
    public record State(String sync, String message, Set<Advice> advice, boolean awaitsLateSet, boolean isAnother) {
        State(String sync, String message) {
            this(sync, message, Set.of(), false, false);
        }

        @Override
        public String toString() {
            return "State[sync=" + sync + ", message=" + message + "]";
        }

        /** Whether nothing waits, and nothing is held. */
        boolean isSettled() {
            return sync.equals("in-sync") || sync.equals("drifted");
        }
    }

    static Told denied(String message) {
        return new Told("", false, DENIED, message, List.of());
    }

    /** Whether the device has acknowledged what was waiting. */
    boolean isConfirmed() {
        return status.equals("applied") || status.equals("differs") || status.equals("not-verified");
    }

    List<Statement> from(Statement.Source source) {
        return statements.stream().filter(one -> one.source() == source).toList();
    }

    Told withStatus(String other) {
        return new Told(preview, foreseesRefusal, other, message, statements);
    }

    Told with(List<Statement> others) {
        return new Told(preview, foreseesRefusal, status, message, others);
    }
}
