package dev.trimtab.adapter.kit.entries;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.adapter.kit.objects.Rounds;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.YangSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** An engine in front of a system in memory, with a clock that only the test moves. */
final class Shelf implements AutoCloseable {
    static final TargetId LAB = new TargetId("lab");
    static final TargetId OTHER = new TargetId("other");
    private static final String YANG = """
            module shelf {
              yang-version 1.1; namespace "urn:shelf"; prefix s;
              leaf label { type string; }
              list box {
                key name; ordered-by user;
                leaf name { type string; }
                leaf size { type uint16; default 10; }
                leaf colour { type string; }
                leaf password { type string; }
                leaf used { type uint32; config false; }
                list item { key "name kind"; leaf name { type string; } leaf kind { type string; } leaf count { type uint8; } }
              }
            }""";
    static final LoadedModel MODEL = model("1.0.0", YANG);
    static final LoadedModel RENAMED = model("2.0.0", YANG.replace("list box", "list crate"));

    final Map<String, ObjectNode> boxes = Collections.synchronizedMap(new LinkedHashMap<>());
    final List<String> calls = new CopyOnWriteArrayList<>();
    final AtomicInteger listings = new AtomicInteger();
    /** What the system does with a write. */
    volatile Entries.Write onWrite = (_, box) -> boxes.put(box.path("name").asText(), box);

    volatile Entries.Write onDelete = (_, box) -> boxes.remove(box.path("name").asText());
    volatile Instant now = Instant.parse("2027-01-01T00:00:00Z");
    EntryEngine engine;
    Backend backend;
    final FakeContext context;
    private LoadedModel model = MODEL;

    @SuppressWarnings("NullAway.Init") // each test starts the engine with its own lists
    Shelf(java.nio.file.Path folder) {
        this.context = new FakeContext(MODEL, folder);
    }

    private static LoadedModel model(String version, String yang) {
        return AdapterModel.load(new ModelDescription(
                new ModelId("shelf", version), "", List.of(new YangSource("shelf.yang", yang, true))));
    }

    Entries entries(String path) {
        return Entries.of(
                path,
                _ -> {
                    listings.incrementAndGet();
                    return List.copyOf(boxes.values());
                },
                (call, box) -> {
                    calls.add("write " + box.path("name").asText());
                    onWrite.send(call, box);
                },
                (call, box) -> {
                    calls.add("delete " + box.path("name").asText());
                    onDelete.send(call, box);
                });
    }

    Entries boxes() {
        return entries("/shelf:box");
    }

    /** Starts the engine anew. Its checks run only in {@link #check}. */
    void start(Entries... lists) throws IOException {
        close();
        engine = new EntryEngine("shelf", () -> List.of(lists), context, () -> now);
        use(model);
    }

    void use(LoadedModel version) {
        model = version;
        backend = engine.backend(version);
    }

    /** Runs one round of the checks in the background. */
    void check() {
        Rounds.run(engine.objects);
    }

    Configuration configuration(String json) {
        try {
            return new Configuration(JSON.readTree(json.replace('\'', '"')));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Configuration of(String boxes) {
        return configuration("{'shelf:box':[" + boxes + "]}");
    }

    void apply(String boxes) throws BackendException {
        backend.apply(LAB, of(boxes));
    }

    void report(String boxes) throws BackendException {
        backend.apply(LAB, of(boxes), new ChangeInfo(Optional.empty(), false, false, 0, Set.of(), true, false));
    }

    ObjectNode box(String name) {
        return Objects.requireNonNull(boxes.get(name));
    }

    void plant(String box) {
        var entry = (ObjectNode) configuration(box).json();
        boxes.put(entry.path("name").asText(), entry);
    }

    List<DestructiveEffect> effects(String before, String after) {
        return backend.effectAnalyzer().orElseThrow().effects(LAB, of(before), of(after), false);
    }

    List<String> drift(String boxes) throws BackendException {
        return backend.inspector().orElseThrow().drift(LAB, of(boxes)).stream()
                .map(one -> one.path() + " " + one.found())
                .toList();
    }

    @Override
    public void close() {
        if (engine != null) {
            engine.close();
        }
    }
}
