package dev.trimtab.app;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.Map;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.slf4j.LoggerFactory;

/** Keeps the levels of the process's log as {@code /system/logging} says, until it is closed. Thread-safe. */
final class LogLevels implements AutoCloseable {
    private static final String ALL = "dev.trimtab";

    private final LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    private Map<String, Level> set = Map.of();
    private boolean closed;

    LogLevels(Targets targets) {
        var section = new SystemSection<>(targets.require(TargetId.SYSTEM).model(), "logging", LogLevels::parse);
        targets.onSnapshot(snapshot -> {
            if (snapshot.target().equals(TargetId.SYSTEM)) {
                apply(section.in(snapshot.read(YangInstanceIdentifier.of()).orElse(null)));
            }
        });
        apply(section.in(targets));
    }

    private static Map<String, Level> parse(JsonNode logging) {
        Map<String, Level> levels = new HashMap<>();
        if (logging.has("level")) {
            levels.put(ALL, Level.toLevel(logging.path("level").asText()));
        }
        logging.path("logger")
                .forEach(logger -> levels.put(
                        logger.path("name").asText(),
                        Level.toLevel(logger.path("level").asText())));
        return MovedLoggers.withPresentNames(levels);
    }

    private synchronized void apply(Map<String, Level> wanted) {
        if (!closed && !wanted.equals(set)) {
            set.keySet().forEach(name -> context.getLogger(name).setLevel(wanted.get(name)));
            wanted.forEach((name, level) -> context.getLogger(name).setLevel(level));
            set = wanted;
        }
    }

    @Override
    public synchronized void close() {
        apply(Map.of());
        closed = true;
    }
}
