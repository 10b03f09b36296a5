package dev.trimtab.app;

import static java.util.Map.entry;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Loggers are named after packages, and a stored log level may name a package of an earlier release. */
final class MovedLoggers {
    private static final String ROOT = "dev.trimtab.";

    /** The earlier and the present name of each package, release by release. */
    private static final List<List<Map.Entry<String, String>>> RELEASES = List.of(
            Stream.of(
                            moves("app", "api", "gnmi rest identity oidc policy audit cluster metrics trace"),
                            moves("app", "store", "raft"),
                            moves("app", "southbound", "adapter"),
                            moves("app", "feature", "gitops ci"),
                            Stream.of(
                                    entry("app.southbound", "southbound.gnmi"),
                                    entry("app.plugin", "plugins"),
                                    entry("app.dial", "feature.telemetry.dial"),
                                    entry("app.rollout", "feature.rollouts"),
                                    entry("core.loop", "feature.loops")))
                    .flatMap(moves -> moves)
                    .toList(),
            Stream.of(
                            moves("core", "queries", "list search pick reference past event"),
                            moves("core", "reviews", "changeset changerequest"),
                            moves("core", "access", "ownership credentials"),
                            moves("core", "core.log", "history checkpoint retention encryption backup"),
                            moves("core", "core.port", "action alarm audit plugin resume"),
                            moves("core", "core.runtime", "controller"),
                            moves("core", "core.target", "catalog"),
                            moves("core", "store", "backup"),
                            moves("core", "feature.sims", "erasure"),
                            moves("api", "access", "identity oidc policy audit"),
                            moves("api", "instruments", "metrics trace"),
                            Stream.of(
                                    entry("core.southbound", "southbound"),
                                    entry("core.store", "core.log"),
                                    entry("core.target", "core.feed"),
                                    entry("api.cluster", "cluster"),
                                    entry("api.instruments", "instruments"),
                                    entry("netconf", "southbound.netconf")))
                    .flatMap(moves -> moves)
                    .toList());

    private MovedLoggers() {}

    private static Stream<Map.Entry<String, String>> moves(String from, String to, String packages) {
        return Stream.of(packages.split(" ", -1)).map(name -> entry(from + "." + name, to + "." + name));
    }

    /** Adds the present names of the loggers. A name that is configured keeps its level; otherwise the most specific logger wins. */
    static <T> Map<String, T> withPresentNames(Map<String, T> configured) {
        Map<String, T> all = new HashMap<>(configured);
        for (List<Map.Entry<String, String>> moves : RELEASES) {
            Map<String, T> before = Map.copyOf(all);
            before.entrySet().stream()
                    .sorted(Comparator.comparingInt(logger -> -logger.getKey().length()))
                    .forEach(logger -> moves.stream()
                            .flatMap(move -> moved(logger.getKey(), ROOT + move.getKey(), ROOT + move.getValue()))
                            .forEach(name -> all.putIfAbsent(name, logger.getValue())));
        }
        return all;
    }

    private static Stream<String> moved(String logger, String from, String to) {
        if (covers(from, logger)) {
            return Stream.of(to + logger.substring(from.length()));
        }
        return covers(logger, from) && !covers(logger, to) ? Stream.of(to) : Stream.empty();
    }

    private static boolean covers(String logger, String other) {
        return (other + ".").startsWith(logger + ".");
    }
}
