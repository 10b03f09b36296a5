package dev.trimtab.app;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.target.SystemSection;
import dev.trimtab.core.target.Targets;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.slf4j.LoggerFactory;

/** Keeps the levels of the process's log as {@code /system/logging} says, until it is closed. Thread-safe. */
final class LogLevels implements AutoCloseable {
    private static final String ALL = "dev.trimtab";

    /** Where packages of earlier releases are now; a configuration may still name them. */
    private static final Map<String, List<String>> MOVED = moved();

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

    private static Map<String, List<String>> moved() {
        Map<String, List<String>> moved = new HashMap<>(Map.of(
                "app", List.of("api", "store", "southbound", "plugins", "feature"),
                "app.raft", List.of("store.raft"),
                "app.southbound", List.of("southbound.gnmi"),
                "app.adapter", List.of("southbound.adapter"),
                "app.plugin", List.of("plugins"),
                "app.gitops", List.of("feature.gitops"),
                "app.dial", List.of("feature.telemetry.dial"),
                "app.rollout", List.of("feature.rollouts"),
                "app.ci", List.of("feature.ci"),
                "core.loop", List.of("feature.loops")));
        Stream.of("gnmi", "rest", "identity", "oidc", "policy", "audit", "cluster", "metrics", "trace")
                .forEach(name -> moved.put("app." + name, List.of("api." + name)));
        return Map.copyOf(moved);
    }

    /** The present names of a logger of an earlier release. */
    static List<String> renamed(String logger) {
        return MOVED.keySet().stream()
                .filter(old -> old.contains(".")
                        ? (logger + ".").startsWith(ALL + "." + old + ".")
                        : logger.equals(ALL + "." + old))
                .flatMap(old -> MOVED.getOrDefault(old, List.of()).stream()
                        .map(now -> logger.replace(ALL + "." + old, ALL + "." + now)))
                .toList();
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
        Map.copyOf(levels).forEach((name, level) -> renamed(name).forEach(now -> levels.putIfAbsent(now, level)));
        return levels;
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
