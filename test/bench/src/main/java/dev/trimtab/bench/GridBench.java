package dev.trimtab.bench;

import dev.trimtab.fixtures.server.ServerProcess;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Whether the first page of the portal's grid of ports costs more among many devices. */
final class GridBench {
    private static final int FEW = 100;
    private static final int MANY = 1000;
    private static final int PORTS = 48;
    private static final int READS = 101;
    private static final double RATIO_MAX = 2;
    private static final String MODEL = """
        {"source": [{"file-name": "ports.yang", "implemented": true, "text": "module ports { namespace urn:ports; prefix p; \
        list port { key name; leaf name { type string; } leaf description { type string; } leaf mtu { type uint16; } \
        leaf-list vlans { type uint16; } } }"}]}""";

    private final Path folder;

    GridBench(Path folder) {
        this.folder = folder;
    }

    void run(Consumer<Row> show) {
        try (ServerProcess server = Processes.server(folder.resolve("grid"), "-Xmx2g");
                var rest = new AdminClient(server)) {
            rest.send("PUT", "/api/v1/models/ports/1.0.0", MODEL);
            addDevices(rest, 0);
            double few = millis(rest);
            IntStream.range(1, MANY / FEW).forEach(group -> addDevices(rest, group));
            double many = millis(rest);
            show.accept(new Row(
                    "grid.first-page",
                    MANY + " devices, " + PORTS + " ports each",
                    many,
                    "ms",
                    null,
                    FEW + " devices",
                    many / few,
                    "at most " + RATIO_MAX,
                    many / few <= RATIO_MAX));
        }
    }

    private static void addDevices(AdminClient rest, int group) {
        String targets = IntStream.range(group * FEW, (group + 1) * FEW)
                .mapToObj(number -> """
                    {"name": "d%d", "model": "ports", "version": "1.0.0", "label": [{"name": "group", "value": "g%d"}]}""".formatted(number, group))
                .collect(Collectors.joining(","));
        rest.send("PATCH", "/api/v1/targets/system/data?path=/system/targets", "{\"target\": [" + targets + "]}");
        String ports = IntStream.range(0, PORTS).mapToObj("""
                    {"name": "eth%d", "description": "desk", "mtu": 9000, "vlans": [10, 20]}"""::formatted).collect(Collectors.joining(","));
        rest.send("POST", "/api/v1/transactions", """
            {"operations": [{"operation": "update", "selector": "group=g%d", "path": "/port", "value": [%s]}]}""".formatted(group, ports));
    }

    /** The median of the requests that the page waits for: its model, its columns and its rows. As many before it warm up. */
    private static double millis(AdminClient rest) {
        String rows = "/api/v1/rows?selector=group&path=/port&count=false";
        return IntStream.range(0, 2 * READS)
                .mapToDouble(_ -> {
                    long start = System.nanoTime();
                    rest.send("GET", "/api/v1/targets?selector=group&details=true&limit=1", "");
                    rest.send("GET", rows + "&limit=1", "");
                    rest.send("GET", "/api/v1/targets?selector=group&details=true&limit=1", "");
                    rest.send("GET", rows + "&limit=100&fields=description,mtu,vlans", "");
                    return FleetBench.secondsSince(start) * 1000;
                })
                .skip(READS)
                .sorted()
                .toArray()[READS / 2];
    }
}
