package dev.trimtab.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.Decoded;
import dev.trimtab.engine.json.JsonReader;
import dev.trimtab.engine.json.ValueReader;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.CanonicalTree;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.feature.gitops.files.FileText;
import dev.trimtab.feature.gitops.files.LiveFiles;
import dev.trimtab.feature.gitops.files.Merge;
import dev.trimtab.feature.gitops.files.Operations;
import dev.trimtab.feature.gitops.files.SealingKeys;
import dev.trimtab.feature.gitops.files.TargetFiles;
import dev.trimtab.feature.gitops.files.TargetFolder;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.models.generate.Dice;
import dev.trimtab.models.generate.Document;
import dev.trimtab.models.generate.SchemaGenerator;
import dev.trimtab.models.generate.TreeGenerator;
import dev.trimtab.testing.Scale;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** In whatever model: the plan of an export is empty, and its operations lead any other configuration to the exported one. */
class ExportTest {
    private static final TargetId TARGET = new TargetId("any");
    private static final Merge PRUNING = new Merge(_ -> Merge.Choice.THEIRS);

    private final SealingKeys keys = new SealingKeys(ConfigStore.inMemory());

    @ParameterizedTest
    @EnumSource(names = {"AETHER_20", "AETHER_21", "LIFECYCLE", "SYSTEM"})
    void ourModels(TestedModel model) {
        assertThat(check(model.load(), Scale.of(20, 100))).isPositive();
    }

    @Tag("corpora")
    @ParameterizedTest
    @EnumSource(names = "(OC|IETF)_.*", mode = EnumSource.Mode.MATCH_ALL)
    void modelsOfOthers(TestedModel model) {
        assertThat(check(model.load(), Scale.of(3, 30))).isPositive();
    }

    @Test
    void generatedModels() {
        int models = Scale.of(20, 200);

        assertThat(IntStream.rangeClosed(1, models)
                        .map(seed -> check(LoadedModel.load(SchemaGenerator.draw(seed)), 4))
                        .sum())
                .isGreaterThan(2 * models);
    }

    private int check(LoadedModel model, int trees) {
        ServedModel served = ServedModel.of(model);
        int checked = 0;
        TargetSnapshot other = snapshot(served, _ -> {});
        for (int seed = 1; seed <= trees; seed++) {
            var dice = new Dice(seed);
            Document document = new TreeGenerator(model, dice, 0).document(dice.between(1, 60));
            document.prune();
            if (!JsonReader.read(model, Instance.root(model), document.json().getBytes(StandardCharsets.UTF_8), true)
                    .violations()
                    .isEmpty()) {
                continue; // it has two cases of one choice
            }
            checked++;
            // A server stores addresses and the like in their canonical form.
            NormalizedNode stored = CanonicalTree.of(model, Judge.decode(model, document.json()))
                    .root();
            TargetSnapshot wanted =
                    snapshot(served, draft -> TreeEdits.put(draft, model, Instance.root(model), stored));
            Map<String, String> export = export(wanted);
            Map<String, FileText> texts = new HashMap<>();
            export.forEach((name, text) -> texts.put(TARGET + "/" + name, FileText.of(text)));
            var files = new TargetFiles(
                    TARGET,
                    model.root(),
                    Objects.requireNonNull(TargetFolder.byTarget(texts).get(TARGET)),
                    keys);

            assertThat(Operations.of(LiveFiles.of(wanted), null, files, true, PRUNING)
                            .all())
                    .as("%s, seed %d: %s", model, seed, export)
                    .isEmpty();
            TargetSnapshot reached = after(
                    other,
                    Operations.of(LiveFiles.of(other), null, files, true, PRUNING)
                            .all());
            assertThat(export(reached)).as("%s, seed %d", model, seed).isEqualTo(export);
            other = wanted;
        }
        return checked;
    }

    private Map<String, String> export(TargetSnapshot snapshot) {
        var live = LiveFiles.of(snapshot);
        var none = new TargetFiles(TARGET, live.root(), TargetFolder.missing(TARGET, Map.of()), keys);
        Map<String, String> files = new TreeMap<>();
        live.files().forEach((_, top) -> files.putAll(none.texts(top, Objects.requireNonNull(live.read(top)), null)));
        return files;
    }

    private static TargetSnapshot after(TargetSnapshot before, List<Operation> operations) {
        LoadedModel model = before.model();
        return snapshot(before.served(), draft -> {
            TreeEdits.put(draft, model, Instance.root(model), before.root());
            for (Operation operation : operations) {
                Instance at = PathResolver.resolve(model, operation.path());
                switch (operation) {
                    case Operation.Replace replace ->
                        TreeEdits.put(draft, model, at, written(model, at, replace.value()));
                    case Operation.Update update ->
                        TreeEdits.merge(draft, model, at, written(model, at, update.value()));
                    default -> TreeEdits.delete(draft, at);
                }
            }
        });
    }

    private static NormalizedNode written(LoadedModel model, Instance at, Value value) {
        Decoded decoded = ValueReader.readAnnotated(model, at, value);
        return Objects.requireNonNull(decoded.node(), () -> decoded.violations().toString());
    }

    private static TargetSnapshot snapshot(ServedModel served, Consumer<TreeDraft> change) {
        var draft = new TreeDraft(served.model().newTree().takeSnapshot().newModification());
        change.accept(draft);
        return new TargetSnapshot(TARGET, served, Revision.NONE, 0, Instant.EPOCH, TreeEdits.after(draft.finish()));
    }
}
