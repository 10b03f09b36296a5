package dev.trimtab.bench;

import dev.trimtab.fixtures.server.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;

/** How soon a small target is served after the start of a server that also has four models of a million nodes. */
final class LargeModelsBench {
    static final String NAME = "models.start.large";
    private static final int MODELS = 4;
    private static final int LEVELS = Integer.getInteger("trimtab.bench.levels", 6);
    private static final Duration GOAL = Duration.ofSeconds(5);
    private static final String ACME = "/aether/v2.1.x/acme/traffic-class/video";

    private final Path folder;
    private final String quickStart;

    LargeModelsBench(Path folder) {
        this.folder = folder.resolve("large-models");
        this.quickStart = Processes.quickStart(folder.resolve("large-models-cache"));
    }

    Row run() {
        try (var server = start();
                var api = new AdminClient(server)) {
            api.send("POST", "/api/v1/targets", "{\"name\": \"acme\", \"model\": \"aether\", \"version\": \"2.1.0\"}");
        }
        Duration without = untilServed(1);
        try (var server = start();
                var api = new AdminClient(server)) {
            for (int i = 0; i < MODELS; i++) {
                String name = "vendor" + i;
                api.send("PUT", "/api/v1/models/" + name + "/1.0.0", """
                        {"source": [{"file-name": "%s.yang", "implemented": true, "text": "%s"}]}""".formatted(name, yang(name)));
                api.send("POST", "/api/v1/targets", """
                        {"name": "%s", "model": "%1$s", "version": "1.0.0"}""".formatted(name));
            }
        }
        Duration with = untilServed(2);
        return new Row(
                NAME,
                MODELS + " models of 10^" + LEVELS + " leaves",
                with.toMillis(),
                "ms",
                null,
                "without them " + without.toMillis() + " ms",
                (double) with.toNanos() / without.toNanos(),
                "at most " + GOAL.toMillis() + " ms",
                with.compareTo(GOAL) <= 0);
    }

    private ServerProcess start() {
        return Processes.server(folder, "-Xmx8g", quickStart);
    }

    /** From the start of the process to the commit of a change. */
    private Duration untilServed(int qci) {
        long begun = System.nanoTime();
        try (var server = start();
                var api = new AdminClient(server)) {
            api.send("PUT", ACME, "{\"qci\": " + qci + "}");
            return Duration.ofNanos(System.nanoTime() - begun);
        }
    }

    /** Each level of groupings has ten times the leaves of the one below. */
    private static String yang(String name) {
        var yang = new StringBuilder("module " + name + " { namespace urn:" + name + "; prefix v;");
        for (int level = 1; level <= LEVELS; level++) {
            yang.append(" grouping g" + level + " {");
            for (int i = 0; i < 10; i++) {
                yang.append(
                        level == 1
                                ? " leaf l" + i + " { type string; }"
                                : " container c" + i + " { uses g" + (level - 1) + "; }");
            }
            yang.append(" }");
        }
        return yang + " uses g" + LEVELS + "; }";
    }
}
