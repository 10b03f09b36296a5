package dev.trimtab.southbound.check;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Locale;

/**
 * One step of a sequence.
 *
 * @param argument the edits, or the number of the transaction to undo, from 1
 */
public record Step(Kind kind, String argument) {
    /** Those from {@link #IMPORT} on have no argument. A fault lasts for the server's next step. */
    public enum Kind {
        CHANGE,
        /** A change without consent, which its commit has not examined, as after a race or at a device that was away. All other steps have consent. */
        UNASKED,
        /** A change that has to be confirmed. */
        TIMED,
        /** Adds one value to a leaf-list, or removes it. */
        VALUE,
        COLLEAGUE,
        /** Adds the instance, or deletes it if it exists. */
        SERVICE,
        UNDO,
        IMPORT,
        /** The import before a change that refers to what only the device has. */
        PRIOR_IMPORT,
        ADOPT,
        CORRECT,
        /** A correction that may delete most of the device. */
        FORCE,
        /** The retry of what waits, and the periodic drift check. */
        TIMER,
        RESTART,
        /** The other end becomes the device of another target, or the right one again. A new session begins. */
        EXCHANGE,
        CONFIRM,
        CANCEL,
        /** The device's timer ends, and then the server's. */
        EXPIRE,
        /** The server loses the session of a confirmed commit, and has a new one at its next step. The device notices at the next timer step. */
        CUT,
        /** The device ends the session of a confirmed commit. The server notices that at its next request. */
        DROP,
        /** A gNMI device restarts without its confirmed commit, and the server has a new session at once. */
        REBOOT,
        REFUSAL,
        FAILED_READ,
        LOST_ANSWER,
        /** The device acknowledges a Set, and does nothing. */
        IGNORED_SET,
        /** The device takes a Set's deletes, ignores the rest, and acknowledges it. */
        IGNORED_UPDATES,
        /** The device carries a Set out, and answers with an error. */
        FALSE_REFUSAL,
        /** A drift check reads the device before the step, and ends after it. */
        SLOW_COMPARISON,
        /** A drift check begins before the step. It reads the device, and ends, between a Set and its answer. */
        CROSSING_COMPARISON;

        /** Whether it is a fault only by its timing. The server has no excuse in such a step. */
        boolean isOverlap() {
            return this == SLOW_COMPARISON || this == CROSSING_COMPARISON;
        }

        boolean isDecision() {
            return this == CONFIRM || this == CANCEL || this == EXPIRE;
        }

        boolean isIgnoring() {
            return this == IGNORED_SET || this == IGNORED_UPDATES;
        }

        boolean isCorrection() {
            return this == CORRECT || this == FORCE;
        }

        public boolean isFault() {
            return compareTo(REFUSAL) >= 0;
        }
    }

    /** Parses steps as {@link #toString} writes them, with commas between them. */
    public static List<Step> parse(String steps) {
        return Splitter.on(", ")
                .splitToStream(steps)
                .map(step -> (step + " ").split(" ", 2))
                .map(words -> new Step(Kind.valueOf(words[0].toUpperCase(Locale.ROOT)), words[1].strip()))
                .toList();
    }

    @Override
    public String toString() {
        return (kind.name().toLowerCase(Locale.ROOT) + " " + argument).strip();
    }
}
