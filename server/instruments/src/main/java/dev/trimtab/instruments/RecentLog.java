package dev.trimtab.instruments;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import com.google.common.base.Ascii;
import com.google.common.collect.EvictingQueue;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.slf4j.LoggerFactory;
import org.slf4j.event.KeyValuePair;

/** Keeps the newest lines of the process's log in memory, for a bug report. Thread-safe. */
public final class RecentLog extends AppenderBase<ILoggingEvent> {
    private static final String NAME = "recent";
    private static final int LINES_MAX = 1000;
    private static final int CHARACTERS_MAX = 16_384;

    /** Fewer keys than the log has. Paths can have secret keys, and no outsider needs the names of people or the addresses of systems. */
    private static final Set<String> KEYS = Set.of("""
            adapter alarm byte bytes controller count differences edge failures index kind leaves member model ms port processor-percent
            processors reference revision segment stage target term transaction version workflow""".split("\\s+"));

    private final EvictingQueue<String> lines = EvictingQueue.create(LINES_MAX);

    private RecentLog() {}

    /** Adds it to the process's log, unless that has one. */
    static synchronized void install() {
        Logger root = root();
        if (root.getAppender(NAME) == null) {
            var recent = new RecentLog();
            recent.setName(NAME);
            recent.setContext(root.getLoggerContext());
            recent.start();
            root.addAppender(recent);
        }
    }

    private static Logger root() {
        return ((LoggerContext) LoggerFactory.getILoggerFactory()).getLogger(Logger.ROOT_LOGGER_NAME);
    }

    /** Returns the events, the oldest first. */
    public static List<String> lines() {
        return root().getAppender(NAME) instanceof RecentLog recent ? recent.copy() : List.of();
    }

    private synchronized List<String> copy() {
        return List.copyOf(lines);
    }

    /** The server's own messages are fixed sentences. A library's message, and that of any exception, may quote a value. */
    @Override
    protected synchronized void append(ILoggingEvent event) {
        var line = new StringBuilder(event.getInstant() + " " + event.getLevel() + " " + event.getLoggerName());
        if (event.getLoggerName().startsWith("dev.trimtab.")) {
            line.append(": ").append(event.getMessage());
            for (KeyValuePair pair : Objects.requireNonNullElse(event.getKeyValuePairs(), List.<KeyValuePair>of())) {
                if (KEYS.contains(pair.key)) {
                    line.append(' ').append(pair);
                }
            }
        }
        if (event.getThrowableProxy() != null) {
            line.append('\n').append(JsonLog.stackTrace(event.getThrowableProxy(), IThrowableProxy::getClassName));
        }
        lines.add(Ascii.truncate(line, CHARACTERS_MAX, "..."));
    }
}
