package dev.trimtab.bench;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.AdapterServer;
import dev.trimtab.adapter.kit.AdapterSettings;
import dev.trimtab.adapter.kit.fake.FakeSystems;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import dev.trimtab.adapter.kit.objects.Translation;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.kit.objects.Wanted;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** What the change of one leaf costs an adapter, with few objects and with many. Its system is in memory and answers at once. */
final class AdapterBench {
    private static final ObjectKind ENTRY = new ObjectKind(1, "entry", true);
    private static final URI SYSTEM = URI.create("http://system");
    private static final Path COUNTERS = Path.of("/proc/self/io");
    private static final int FEW = 50;
    private static final int MANY = 5000;
    private static final int WARM_UP = 2000;
    private static final int CHANGES = 300;
    private static final double RATIO_MAX = 2;

    private final Path folder;

    AdapterBench(Path folder) {
        this.folder = folder;
    }

    /** @param bytes written for one change, on average; 0 where the operating system does not tell */
    private record Cost(int objects, Sample times, double bytes) {
        double millis() {
            return times.p50().toNanos() / 1e6;
        }
    }

    void run(Consumer<Row> show) {
        measure("warm", FEW, WARM_UP);
        Cost few = measure("few", FEW, CHANGES);
        for (Cost cost : List.of(few, measure("many", MANY, CHANGES))) {
            String workload = cost.objects() + " objects";
            show.accept(new Row(
                    "south.adapter",
                    workload,
                    cost.millis(),
                    "ms",
                    cost.times(),
                    "at " + FEW,
                    cost.millis() / few.millis(),
                    "at most 2.0",
                    cost.millis() / few.millis() <= RATIO_MAX));
            if (few.bytes() > 0) {
                double ratio = cost.bytes() / few.bytes();
                show.accept(new Row(
                        "south.adapter.written",
                        workload,
                        cost.bytes(),
                        "bytes",
                        null,
                        "at " + FEW,
                        ratio,
                        "at most 2.0",
                        ratio <= RATIO_MAX));
            }
        }
    }

    private Cost measure(String name, int objects, int changes) {
        try (AdapterServer adapter = start(folder.resolve(name));
                var client = new Client(adapter.port())) {
            client.addEntries("t", 0, objects);
            long before = bytesWritten();
            long[] nanos = new long[changes];
            for (int i = 0; i < changes; i++) {
                long start = System.nanoTime();
                client.setLeaf("t", i % objects, "change " + i);
                nanos[i] = System.nanoTime() - start;
            }
            return new Cost(objects, Sample.ofOneByOne(nanos), (double) (bytesWritten() - before) / changes);
        } catch (IOException e) {
            throw new UncheckedIOException("the adapter cannot be measured", e);
        }
    }

    private static AdapterServer start(Path data) throws IOException {
        var backend =
                new ObjectsBackend(new Entries(), new FakeSystems(ENTRY), ObjectsSettings.defaults(), data, Set.of());
        return new AdapterServer(
                        AdapterSettings.of("127.0.0.1", 0, data),
                        AdapterModel.load(new FlatPlugin().describe()),
                        backend)
                .start();
    }

    /** By this process, as Linux counts them. */
    private static long bytesWritten() throws IOException {
        String counter = "wchar: ";
        List<String> lines = Files.exists(COUNTERS) ? Files.readAllLines(COUNTERS) : List.of();
        return lines.stream()
                .filter(line -> line.startsWith(counter))
                .mapToLong(line -> Long.parseLong(line.substring(counter.length())))
                .sum();
    }

    /** One object for each entry. */
    private static final class Entries implements Translation {
        @Override
        public List<ConfigNode> parts(ConfigNode configuration) {
            return configuration.list("flat:y", "a");
        }

        @Override
        public void translate(ConfigNode configuration, ConfigNode entry, Wanted wanted)
                throws UntranslatableException {
            var body = JsonNodeFactory.instance.objectNode().put("b", entry.text("b"));
            wanted.add(new WantedObject(new ObjectKey(ENTRY, SYSTEM, entry.text("a")), SYSTEM, entry.path(), body));
        }
    }
}
