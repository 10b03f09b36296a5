package dev.trimtab.models;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.validation.ConstraintIndexes;
import dev.trimtab.engine.validation.Tolerance;
import dev.trimtab.engine.validation.Verdict;
import dev.trimtab.models.generate.Dice;
import dev.trimtab.models.generate.Document;
import dev.trimtab.models.generate.RandomChange;
import dev.trimtab.models.generate.Repair;
import dev.trimtab.models.generate.TreeGenerator;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.tree.api.DataTree;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidate;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;
import org.opendaylight.yangtools.yang.data.tree.api.DataValidationFailedException;

/** A configuration that is edited again and again. Of the edits that add violations, some are kept, as an import would. */
final class EditedTree {
    private static final int SIZE = 30;
    private static final int ATTEMPTS = 3;
    private static final int KEPT_ONE_IN = 4;

    /** A tree that has grown beyond it begins anew, so that edits keep meeting each other. */
    private static final int NODES_MAX = 250;

    private final Judge judge;
    private final TreeGenerator ofModel;
    private final DataTree tree;
    private Document document;
    private ConstraintIndexes indexes = ConstraintIndexes.UNKNOWN;
    private boolean valid;

    EditedTree(Judge judge, long seed) {
        this.judge = judge;
        this.ofModel = new TreeGenerator(judge.model(), new Dice(seed), 0);
        this.tree = judge.model().newTree();
        this.document = Document.empty(judge.model());
        begin(seed);
    }

    /** Makes the edits of these seeds one after the other, and checks each. */
    void checkAll(List<Long> seeds) {
        for (long seed : seeds) {
            if (!valid || document.root().all().size() > NODES_MAX) {
                begin(seed);
            }
            if (valid) {
                check(seed);
            }
        }
    }

    /** Puts a random valid configuration in place of the present one; a few attempts may fail in models that ask for much. */
    private void begin(long seed) {
        var dice = new Dice(seed);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            var generator = ofModel.with(dice);
            Document start = generator.document(SIZE);
            if (new Repair(judge.validator(), generator, dice).repair(start)) {
                Instance root = Instance.root(judge.model());
                NormalizedNode all = judge.decode(start.json());
                keep(
                        requireNonNull(prepare(draft -> TreeEdits.put(draft, judge.model(), root, all))),
                        judge.validator().validateAll(all).indexes());
                valid = true;
                return;
            }
        }
    }

    private void check(long seed) {
        var change = new RandomChange(document, ofModel, new Dice(seed));
        DataTreeCandidate candidate = prepare(change::apply);
        NormalizedNode after =
                candidate == null ? null : candidate.getRootNode().dataAfter();
        if (candidate == null || after == null) {
            return;
        }

        Verdict incremental = judge.validator().validate(indexes, candidate);
        var stored = new Tolerance(
                Set.of(), judge.validator().violatedIn(candidate.getRootNode().getDataBefore(), Set.of()));
        Verdict full = judge.validator().validateAll(after, stored);

        Supplier<String> shown = () -> "model %s, edit %d: %s%nof %s".formatted(judge.model(), seed, change, document);
        assertThat(Set.copyOf(incremental.violations())).as(shown).isEqualTo(Set.copyOf(full.violations()));
        assertThat(incremental.falseWhenNodes()).as(shown).isEqualTo(full.falseWhenNodes());
        if (full.violations().isEmpty()
                || (seed % KEPT_ONE_IN == 0 && !full.rules().containsValue(""))) {
            keep(candidate, incremental.indexes());
        }
    }

    /** Null for what yangtools' own tree refuses: it counts elements, now and then before we do. */
    private @Nullable DataTreeCandidate prepare(Consumer<TreeDraft> change) {
        var draft = new TreeDraft(tree.takeSnapshot().newModification());
        try {
            change.accept(draft);
            DataTreeModification modification = draft.finish();
            tree.validate(modification);
            return tree.prepare(modification);
        } catch (DataValidationFailedException | IllegalArgumentException _) {
            return null;
        }
    }

    private void keep(DataTreeCandidate candidate, ConstraintIndexes of) {
        tree.commit(candidate);
        indexes = of;
        byte[] json = JsonWriter.write(
                judge.model().root(),
                requireNonNull(candidate.getRootNode().dataAfter()),
                JsonWriter.Options.STRICT,
                Visibility.ALL);
        document = Document.parse(judge.model(), new String(json, StandardCharsets.UTF_8));
    }
}
