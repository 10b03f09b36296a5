package dev.trimtab.bench;

import dev.trimtab.fixtures.device.SimulatedCabling;
import dev.trimtab.fixtures.device.SimulatedCabling.Socket;
import dev.trimtab.fixtures.server.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Whether the map of a site costs more on a server that has many other sites. Only that site's devices are connected. */
final class MapBench {
    private static final int SITE = 200;
    private static final int ALL = 10_000;
    private static final int SPINES = 4;
    private static final int READS = 101;
    private static final double RATIO_MAX = 2;

    private final Path folder;

    MapBench(Path folder) {
        this.folder = folder;
    }

    void run(Consumer<Row> show) {
        try (var network = new SimulatedCabling();
                ServerProcess server = Processes.server(folder.resolve("map"), "-Xmx2g");
                var rest = new AdminClient(server)) {
            for (int spine = 0; spine < SPINES; spine++) {
                for (int leaf = SPINES; leaf < SITE; leaf++) {
                    network.plug(new Socket("d" + spine, "eth" + leaf), new Socket("d" + leaf, "eth" + spine));
                }
            }
            rest.send("PUT", "/api/v1/models/cabled-switch/1.0.0", SimulatedCabling.upload());
            rest.send("PATCH", "/api/v1/targets/system/data?path=/system/hints", SimulatedCabling.HINTS);
            addSite(rest, 0, """
                , "connection": {"address": "127.0.0.1", "port": %d, "tls": false}""".formatted(network.port()));
            rest.send("POST", "/api/v1/transactions", """
                {"operations": [{"operation": "update", "selector": "site=s0", "path": "/hostname", "value": "switch"}]}""");
            FleetBench.await(
                    () -> !rest.send("GET", "/api/v1/links?site=s0", "").contains("\"gap\""));
            double few = millis(rest);
            IntStream.range(1, ALL / SITE).forEach(site -> addSite(rest, site, ""));
            double many = millis(rest);
            show.accept(new Row(
                    "map.site",
                    SITE + " of " + ALL + " devices",
                    many,
                    "ms",
                    null,
                    SITE + " devices in all",
                    many / few,
                    "at most " + RATIO_MAX,
                    many / few <= RATIO_MAX));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void addSite(AdminClient rest, int site, String connection) {
        String targets = IntStream.range(site * SITE, (site + 1) * SITE)
                .mapToObj(number -> """
                    {"name": "d%d", "model": "cabled-switch", "version": "1.0.0", "label": [{"name": "site", "value": "s%d"}]%s}""".formatted(number, site, connection))
                .collect(Collectors.joining(","));
        rest.send("PATCH", "/api/v1/targets/system/data?path=/system/targets", "{\"target\": [" + targets + "]}");
    }

    /** Returns the median. As many reads before it warm up. */
    private static double millis(AdminClient rest) {
        return IntStream.range(0, 2 * READS)
                .mapToDouble(_ -> {
                    long start = System.nanoTime();
                    rest.send("GET", "/api/v1/links?site=s0", "");
                    return FleetBench.secondsSince(start) * 1000;
                })
                .skip(READS)
                .sorted()
                .toArray()[READS / 2];
    }
}
