package dev.trimtab.adapter.git;

import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.contract.DeliveryContract;
import dev.trimtab.adapter.kit.contract.OwnershipContract;
import dev.trimtab.adapter.kit.contract.Subject;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.model.Path;
import dev.trimtab.testing.Scale;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The adapter {@code git} among the files of others. Each entry is a shelf. */
@Tag("rare")
class GitOwnershipTest {
    @Test
    void nothingIsDestroyedByAccident(@TempDir java.nio.file.Path folder) throws IOException, GitAPIException {
        for (int seed = 0; seed < Scale.of(1, 10); seed++) {
            java.nio.file.Path own = folder.resolve("run" + seed);
            try (var origin = new Origin(own)) {
                origin.push("README", "theirs");
                var context = new FakeContext(Shop.MODEL, own)
                        .option("repository", origin.path())
                        .option("poll-seconds", "1");
                OwnershipContract.check(new Shelves(origin), context, seed, 2);
            }
        }
    }

    @Test
    void keepsTheRulesOfDelivery(@TempDir java.nio.file.Path folder) throws Exception {
        try (var origin = new Origin(folder)) {
            origin.push("README", "theirs");
            DeliveryContract.check(
                    new Shelves(origin),
                    new FakeContext(Shop.MODEL, folder)
                            .option("repository", origin.path())
                            .option("poll-seconds", "1"));
        }
    }

    private record Shelves(Origin origin) implements Subject {
        @Override
        public Backend start(AdapterContext context) throws IOException {
            return new GitAdapter().start(context);
        }

        @Override
        public String configuration(SortedMap<Integer, Integer> variants) {
            return variants.entrySet().stream()
                    .map(shelf -> "{\"name\": \"s%d\", \"note\": \"v%d\"}".formatted(shelf.getKey(), shelf.getValue()))
                    .collect(Collectors.joining(",", "{\"shop:shop\": {\"shelf\": [", "]}}"));
        }

        /** A file at one of our paths that has more than we would write refuses the change, so their extras lie beside it. */
        @Override
        public void plant(int entry, boolean isMarked) {
            origin.push("shop/shelf/s" + entry + ".yaml", AdapterHeader.LINE + "name: s" + entry + "\nnote: v0\n");
            origin.push("shop/shelf/s" + entry + ".md", "their notes");
        }

        private Map<String, String> files(int entry) {
            try {
                Map<String, String> files = origin.files();
                files.keySet().removeIf(path -> !path.startsWith("shop/shelf/s" + entry + "."));
                return files;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public Map<String, Held> objects(int entry) {
            Map<String, Held> objects = new TreeMap<>();
            files(entry)
                    .forEach((path, text) -> objects.put(path, new Held(Path.ROOT, path.endsWith(".md") ? text : "")));
            return objects;
        }

        @Override
        public boolean holds(int entry, int variant) {
            return files(entry).values().stream().anyMatch(text -> text.contains("note: v" + variant));
        }
    }
}
