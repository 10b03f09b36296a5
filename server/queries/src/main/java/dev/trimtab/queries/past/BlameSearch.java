package dev.trimtab.queries.past;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimtab.core.command.Migrated;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.json.JsonReader;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Leaves;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Finds the last change to each leaf. It is given the changes, the newest first. */
final class BlameSearch {
    static final JsonWriter.Options STORED = new JsonWriter.Options(false, false, Content.CONFIG, 0);

    private final Models models;
    private final Set<Path> open;
    private final Map<Path, Long> found = new HashMap<>();
    private final Set<Path> ofServices = new HashSet<>();

    /** @param open the leaves to find; those that are found are removed */
    BlameSearch(Models models, Set<Path> open) {
        this.models = models;
        this.open = open;
    }

    boolean isOfService(Path leaf) {
        return ofServices.contains(leaf);
    }

    boolean isDone() {
        return open.isEmpty();
    }

    /** Index of the transaction that set a leaf last; 0 if the search did not reach it. */
    long transaction(Path leaf) {
        return found.getOrDefault(leaf, 0L);
    }

    /**
     * Examines one transaction's change.
     *
     * @return whether it set one of the leaves that were open
     */
    boolean look(long transaction, TargetChange change) {
        LoadedModel model = models.require(change.model()).model();
        Map<Path, String> carriedOver = change.migrated().map(this::before).orElse(Map.of());
        Predicate<Path> isOutput = change.rendered();
        int openBefore = open.size();
        for (Edit edit : change.edits()) {
            if (edit instanceof Edit.Put put && !Annotations.isAt(put.path())) {
                Instance at = PathResolver.logged(model, put.path());
                Map<Path, String> before = put.before() == null ? carriedOver : leaves(model, at, put.before());
                leaves(model, at, put.json()).forEach((leaf, json) -> {
                    if (!json.equals(before.get(leaf)) && open.remove(leaf)) {
                        found.put(leaf, transaction);
                        if (isOutput.test(leaf)) {
                            ofServices.add(leaf);
                        }
                    }
                });
            }
        }
        return open.size() < openBefore;
    }

    /** A leaf that a migration did not change is older. Unknown if the previous model is no longer served. */
    private Map<Path, String> before(Migrated migrated) {
        Optional<LoadedModel> model = models.find(migrated.from()).map(ServedModel::model);
        return model.map(from -> leaves(from, Instance.root(from), migrated.config()))
                .orElse(Map.of());
    }

    private static Map<Path, String> leaves(LoadedModel model, Instance at, String json) {
        Map<Path, String> leaves = new HashMap<>();
        @Nullable NormalizedNode node =
                JsonReader.readAnnotated(model, at, json.getBytes(UTF_8), true).node();
        if (node != null) {
            Leaves.texts(at, node, STORED, Visibility.ALL, leaves::put);
        }
        return leaves;
    }
}
