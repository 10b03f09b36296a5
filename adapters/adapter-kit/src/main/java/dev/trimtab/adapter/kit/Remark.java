package dev.trimtab.adapter.kit;

import com.google.common.base.Ascii;
import dev.trimtab.model.Path;
import java.util.Locale;

/**
 * Says why a configured node, with everything below it, is not in effect as it is written. Source: ADR 44.
 *
 * @param path a list without keys stands for all its entries
 * @param reason a sentence without names and values of the configuration: people who may read only a part of it see it too
 * @param enforced what the system has instead; empty unless the status is {@link Status#DIFFERS}
 * @param awaitsAttach whether it takes effect by itself when a device attaches again
 * @param message the system's own words for a refusal, or empty. Only people who may read all of the target see them
 * @param isReadBack whether a read after the write has shown another value. The change that has written the node then differs
 * @param isAboutNode whether the adapter has worded the message for this node. Whoever may read the node then sees it
 */
public record Remark(
        Path path,
        Status status,
        String reason,
        String enforced,
        boolean awaitsAttach,
        String message,
        boolean isReadBack,
        boolean isAboutNode) {
    private static final int MESSAGE_MAX = 300;

    /** What became of the node. */
    public enum Status {
        /** The system cannot hold it, and gets nothing of the change. */
        REFUSED,
        /** It asks for something that no system gets. */
        NOT_SENT,
        /** It is sent, but the system enforces something else. */
        DIFFERS,
        /** It asks nothing of a system: a label, or something that is disabled or that nothing uses. */
        NOT_NEEDED;

        /** As the YANG module {@code trimtab-adapter} writes it. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** A refusal with the system's own words. */
    public static Remark refused(Path path, String reason, String message) {
        return new Remark(path, Status.REFUSED, reason, "", false, Ascii.truncate(message, MESSAGE_MAX, "..."));
    }

    /** A remark whose message, if it has one, is in the system's own words. */
    public Remark(
            Path path,
            Status status,
            String reason,
            String enforced,
            boolean awaitsAttach,
            String message,
            boolean isReadBack) {
        this(path, status, reason, enforced, awaitsAttach, message, isReadBack, false);
    }

    /** Returns this remark with a message that names no values but those of its node. */
    public Remark worded(String words) {
        return new Remark(
                path,
                status,
                reason,
                enforced,
                awaitsAttach,
                Ascii.truncate(words, MESSAGE_MAX, "..."),
                isReadBack,
                true);
    }

    /** A remark that does not come from a read after a write. */
    public Remark(Path path, Status status, String reason, String enforced, boolean awaitsAttach, String message) {
        this(path, status, reason, enforced, awaitsAttach, message, false);
    }

    /** A remark without words of the system. */
    public Remark(Path path, Status status, String reason, String enforced, boolean awaitsAttach) {
        this(path, status, reason, enforced, awaitsAttach, "");
    }

    /** A remark that lasts. */
    public Remark(Path path, Status status, String reason, String enforced) {
        this(path, status, reason, enforced, false);
    }

    /** A remark without an enforced value. */
    public Remark(Path path, Status status, String reason) {
        this(path, status, reason, "");
    }
}
