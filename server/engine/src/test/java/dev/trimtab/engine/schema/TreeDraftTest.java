package dev.trimtab.engine.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.engine.tree.RandomEditsTest;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.testing.Scale;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodeContainer;
import org.opendaylight.yangtools.yang.data.tree.api.DataTree;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;

class TreeDraftTest {
    private static final int MANY = 50;
    private static final List<String> PLACES = List.of(
            "/cage[name=a][number=0]",
            "/cage[name=a][number=0]/name",
            "/cage[name=a][number=0]/keeper",
            "/cage[name=a][number=0]/food",
            "/cage[name=a][number=0]/lamp",
            "/cage[name=a][number=0]/lamp/watts",
            "/cage[name=a][number=0]/visitor",
            "/cage[name=a][number=0]/visitor[id=1]/note",
            "/cage",
            "/house",
            "/house/single");

    private final DataTree tree = Zoo.MODEL.newTree();
    private final AtomicInteger reads = new AtomicInteger();

    /** A modification that counts how often it is read, which costs as much as is pending. */
    private DataTreeModification counted() {
        DataTreeModification modification = tree.takeSnapshot().newModification();
        return (DataTreeModification) Proxy.newProxyInstance(
                DataTreeModification.class.getClassLoader(),
                new Class<?>[] {DataTreeModification.class},
                (_, method, arguments) -> {
                    if (method.getName().equals("readNode")) {
                        reads.incrementAndGet();
                    }
                    return method.invoke(modification, arguments);
                });
    }

    @Test
    void stepsAtManyPlacesNeverReadWhatIsPending() {
        for (int i = 0; i < MANY; i++) {
            Zoo.put(tree, "/cage[name=a][number=" + i + "]", "{\"zoo-more:keeper\":\"ann\",\"food\":[\"hay\"]}");
        }
        var draft = new TreeDraft(counted());
        reads.set(0);

        for (int i = 0; i < MANY; i++) {
            String cage = "/cage[name=a][number=" + i + "]";
            TreeEdits.delete(draft, Zoo.MODEL, Path.parse(cage + "/keeper"));
            TreeEdits.delete(draft, Zoo.MODEL, Path.parse(cage + "/food"));
            TreeEdits.put(draft, Zoo.MODEL, Zoo.at(cage + "/lamp"), Zoo.node(cage + "/lamp", "{\"watts\":3}"));
        }

        assertThat(reads).hasValue(0);
    }

    @Test
    void valuesOfOneLeafListGoWithOneLookAtTheRest() {
        String food = "/cage[name=a][number=0]/food";
        Zoo.put(tree, food, "[\"hay\",\"fish\",\"corn\"]");
        var draft = new TreeDraft(counted());
        var values = (LeafSetNode<?>) draft.read(Zoo.at(food).id()).orElseThrow();
        reads.set(0);

        for (var value : values.body()) {
            var at = Zoo.at(food);
            TreeEdits.delete(draft, new Instance(at.path(), at.schema(), at.id().node(value.name())));
        }
        draft.finish();

        assertThat(reads).hasValue(1);
    }

    /** Held against yangtools' own reading, with which it must agree after each step. */
    @Test
    void whatIsReadIsWhatAllStepsSoFarLeadTo() {
        for (int seed = 0; seed < Scale.of(60, 300); seed++) {
            var random = new Random(seed);
            Zoo.change(tree, draft -> RandomEditsTest.change(draft, random));
            DataTreeModification modification = tree.takeSnapshot().newModification();
            var draft = new TreeDraft(modification);
            for (int step = 0; step < 4; step++) {
                RandomEditsTest.change(draft, random);
                for (String place : PLACES) {
                    Instance at = Zoo.at(place);
                    assertThat(draft.read(at.id()).filter(node -> isThere(at, node)))
                            .as("seed %d, step %d, %s", seed, step, place)
                            .isEqualTo(modification.readNode(at.id()).filter(node -> isThere(at, node)));
                }
            }
        }
    }

    /** Without presence, a container or list that is empty is none. */
    private static boolean isThere(Instance at, NormalizedNode node) {
        return at.schema().presence()
                || !(node instanceof NormalizedNodeContainer<?> container)
                || !container.isEmpty();
    }
}
