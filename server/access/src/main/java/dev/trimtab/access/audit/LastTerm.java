package dev.trimtab.access.audit;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The newest term in which this node has led, in a file of its audit log. Who copies the log learns from it whether more of that term will come. */
record LastTerm(Path folder) {
    private static final Pattern TEXT = Pattern.compile("(\\d{1,18})( leading)?");

    void begin(long term) throws IOException {
        NodeLog.replace(file(), term + " leading");
    }

    /** Marks its events as completely written. */
    void end() throws IOException {
        Matcher text = TEXT.matcher(NodeLog.read(file()));
        if (text.matches() && text.group(2) != null) {
            NodeLog.replace(file(), text.group(1));
        }
    }

    boolean isGoingOn() throws IOException {
        return NodeLog.read(file()).endsWith("leading");
    }

    /** The point up to which the files are complete. */
    NodeLog.Reach reach(String node, Instant now) throws IOException {
        Matcher text = TEXT.matcher(NodeLog.read(file()));
        long ended = text.matches() ? Long.parseLong(text.group(1)) - (text.group(2) == null ? 0 : 1) : 0;
        return new NodeLog.Reach(
                node, ended, Math.max(0, now.minus(AuditLog.PAUSE).toEpochMilli()));
    }

    private Path file() {
        return folder.resolve("last-term");
    }
}
