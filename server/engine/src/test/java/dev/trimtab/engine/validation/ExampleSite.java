package dev.trimtab.engine.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.plugin.provisioning.ProvisioningPlugin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.tree.api.DataTree;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidate;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;
import org.opendaylight.yangtools.yang.data.tree.api.DataValidationFailedException;

/** A tree of the model {@code provisioning} that starts as the example, with its indexes. */
final class ExampleSite {
    static final LoadedModel MODEL = LoadedModel.load(new ProvisioningPlugin().describe());
    static final Validator VALIDATOR = Validator.compile(MODEL);
    static final String BERLIN = "/site[name=berlin]";

    private final DataTree tree = MODEL.newTree();
    private ConstraintIndexes indexes = ConstraintIndexes.UNKNOWN;

    ExampleSite() {
        DataTreeModification all = tree.takeSnapshot().newModification();
        all.merge(YangInstanceIdentifier.of(), TreeEdits.decode(MODEL, Instance.root(MODEL), json()));
        commit(prepare(all));
    }

    static String json() {
        try (var in = ProvisioningPlugin.class.getResourceAsStream("/yang/provisioning/1.0.0/examples/site.json")) {
            return new String(requireNonNull(in).readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Instance at(String path) {
        return PathResolver.resolve(MODEL, Path.parse(path));
    }

    NormalizedNode root() {
        return tree.takeSnapshot().readNode(YangInstanceIdentifier.of()).orElseThrow();
    }

    ConstraintIndexes indexes() {
        return indexes;
    }

    /** A change that puts JSON, written with single quotes, or with null deletes. */
    DataTreeCandidate change(String path, @Nullable String json) {
        DataTreeModification change = tree.takeSnapshot().newModification();
        Edit edit = json == null
                ? new Edit.Delete(Path.parse(path), "")
                : new Edit.Put(Path.parse(path), json.replace('\'', '"'), null);
        TreeEdits.apply(change, MODEL, List.of(edit));
        return prepare(change);
    }

    void put(String path, String json) {
        commit(change(path, json));
    }

    void putUnchecked(String path, String json) {
        DataTreeCandidate candidate = change(path, json);
        tree.commit(candidate);
        indexes = VALIDATOR.follow(indexes, candidate);
    }

    private void commit(DataTreeCandidate candidate) {
        Verdict verdict = VALIDATOR.validate(indexes, candidate);
        if (!verdict.violations().isEmpty()) {
            throw new AssertionError(verdict.violations());
        }
        tree.commit(candidate);
        indexes = verdict.indexes();
    }

    private DataTreeCandidate prepare(DataTreeModification change) {
        change.ready();
        try {
            return tree.prepare(change);
        } catch (DataValidationFailedException e) {
            throw new AssertionError(e);
        }
    }
}
