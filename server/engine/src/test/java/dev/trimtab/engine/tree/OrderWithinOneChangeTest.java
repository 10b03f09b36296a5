package dev.trimtab.engine.tree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.engine.json.JsonReader;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.YangSource;
import dev.trimtab.testing.Scale;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.tree.api.DataTree;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidate;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeSnapshot;
import org.opendaylight.yangtools.yang.data.tree.api.DataValidationFailedException;

/** The steps of one change order a list as they would in separate changes, and its edits lead to the same order. */
class OrderWithinOneChangeTest {
    private static final LoadedModel MODEL = LoadedModel.load(
            new ModelDescription(new ModelId("acl", "1.0.0"), "", List.of(new YangSource("acl.yang", """
            module acl {
              yang-version 1.1;
              namespace "urn:acl";
              prefix a;
              container acl {
                list rule { key id; ordered-by user; leaf id { type string; } leaf action { type string; } }
              }
            }
            """, true))));

    private final DataTree tree = MODEL.newTree();
    private final List<String> expected = new ArrayList<>();

    @Test
    void entriesThatAreDeletedAndAddedAgainComeInTheirNewOrder() throws Exception {
        change(draft -> List.of("a", "b", "c").forEach(id -> step(draft, 1, id)));

        List<Edit> edits = change(draft -> {
            List.of("a", "b", "c").forEach(id -> step(draft, 0, id));
            List.of("c", "b", "a").forEach(id -> step(draft, 3, id));
        });

        assertThat(order(tree.takeSnapshot())).containsExactly("c", "b", "a");
        assertThat(edits).extracting(Edit::path).containsExactly(Path.parse("/acl/rule"));
    }

    @Test
    void randomStepsOrderTheListAsAPlainListDoes() throws Exception {
        var random = new Random(1);
        for (int round = 0; round < Scale.of(500, 5000); round++) {
            DataTreeSnapshot before = tree.takeSnapshot();

            List<Edit> edits = change(draft -> {
                for (int left = random.nextInt(1, 8); left > 0; left--) {
                    step(draft, Math.max(0, random.nextInt(-2, 6)), String.valueOf((char) random.nextInt('a', 'f')));
                }
            });

            assertThat(order(tree.takeSnapshot())).as("round %d", round).isEqualTo(expected);
            assertThat(order(TreeEdits.applied(before, MODEL, edits)))
                    .as("the edits of round %d", round)
                    .isEqualTo(expected);
        }
    }

    private void step(TreeDraft draft, int kind, String id) {
        String entry = "/acl/rule[id=" + id + "]";
        String json = "{\"id\":\"" + id + "\"}";
        switch (kind) {
            case 0 -> TreeEdits.delete(draft, MODEL, Path.parse(entry));
            case 1 -> TreeEdits.put(draft, MODEL, at(entry), node(entry, json));
            case 2 -> TreeEdits.merge(draft, MODEL, at(entry), node(entry, json));
            case 3 -> TreeEdits.merge(draft, MODEL, at("/"), node("/", "{\"acl:acl\":{\"rule\":[" + json + "]}}"));
            case 4 -> TreeEdits.merge(draft, MODEL, at("/acl/rule"), node("/acl/rule", "[" + json + "]"));
            default -> TreeEdits.put(draft, MODEL, at(entry + "/action"), node(entry + "/action", "\"drop\""));
        }
        if (kind == 0) {
            expected.remove(id);
        } else if (!expected.contains(id)) {
            expected.add(id);
        }
    }

    private List<Edit> change(Consumer<TreeDraft> steps) throws DataValidationFailedException {
        var draft = new TreeDraft(tree.takeSnapshot().newModification());
        steps.accept(draft);
        DataTreeCandidate candidate = tree.prepare(draft.finish());
        tree.commit(candidate);
        return TreeEdits.edits(MODEL, candidate);
    }

    private static List<String> order(DataTreeSnapshot snapshot) {
        NormalizedNode root = snapshot.readNode(YangInstanceIdentifier.of()).orElseThrow();
        return PathResolver.expand(MODEL, Path.parse("/acl/rule"), root).stream()
                .map(entry -> requireNonNull(
                        entry.instance().path().elements().getLast().keys().get("id")))
                .toList();
    }

    private static Instance at(String path) {
        return PathResolver.resolve(MODEL, Path.parse(path));
    }

    private static NormalizedNode node(String path, String json) {
        return requireNonNull(
                JsonReader.read(MODEL, at(path), json.getBytes(UTF_8), false).node());
    }
}
