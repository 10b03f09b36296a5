package dev.trimtab.core.commit;

import dev.trimtab.core.candidate.Catalogs;
import dev.trimtab.core.candidate.LoadModel;
import dev.trimtab.core.target.ModelSettings;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.catalog.ModelCatalog;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.engine.yang.LoadChecks;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the served models up to the log's end. Small ones are loaded side by side, and waited for. Large ones are late: they are loaded
 * in the background once the log is replayed, and only their own targets wait.
 *
 * <p>Not thread-safe.
 */
final class ModelReplay {
    private static final Logger log = LoggerFactory.getLogger(ModelReplay.class);

    /** A model beyond one of these takes seconds to load. */
    private static final int SMALL_NODES_MAX = 20_000;

    private static final int SMALL_CHARACTERS_MAX = 2 << 20;

    private final ModelCatalog catalog;
    private final Models models;
    private final Map<ModelId, Loading> loading = new HashMap<>();

    private static final class Loading {
        private final FutureTask<ServedModel> task;
        private final boolean isLate;
        private ModelSettings settings;
        private boolean isBegun;
        private boolean hasFailed;

        private Loading(ModelSettings settings) {
            this.settings = settings;
            this.task = new FutureTask<>(new LoadModel(settings.description(), LoadChecks.ACCEPTED)::load);
            this.isLate = isLarge(settings.description());
        }
    }

    ModelReplay(Catalogs catalogs) {
        this.catalog = catalogs.added();
        this.models = catalogs.models();
    }

    private static boolean isLarge(ModelDescription model) {
        long characters = model.sources().stream()
                .mapToLong(source -> source.text().length())
                .sum();
        return characters > SMALL_CHARACTERS_MAX || LoadedModel.countNodes(model) > SMALL_NODES_MAX;
    }

    /**
     * Takes a change of {@code /system} in.
     *
     * @param after the tree after it
     */
    void follow(List<Edit> edits, @Nullable NormalizedNode after) {
        dropRemoved();
        var known = new HashSet<>(models.added());
        known.addAll(loading.keySet());
        for (ModelId id : catalog.touched(edits, known, after)) {
            catalog.find(id, after).ifPresentOrElse(this::add, () -> remove(id));
        }
    }

    private void add(ModelSettings settings) {
        ModelId id = settings.description().id();
        Loading one = loading.get(id);
        if (one == null
                && models.settings(id)
                        .filter(before -> isSameModel(before, settings))
                        .isPresent()) {
            models.add(models.require(id), settings);
            return;
        }
        if (one == null || !isSameModel(one.settings, settings)) {
            one = new Loading(settings);
            loading.put(id, one);
        }
        one.settings = settings;
        if (one.isLate) {
            models.beginLoading(settings);
        } else {
            ForkJoinPool.commonPool().execute(one.task);
        }
    }

    private static boolean isSameModel(ModelSettings one, ModelSettings other) {
        return one.description().equals(other.description());
    }

    private void remove(ModelId id) {
        models.remove(id);
        cancel(id);
    }

    private void cancel(ModelId id) {
        Optional.ofNullable(loading.remove(id)).ifPresent(one -> one.task.cancel(false));
    }

    /** This server's own commits change the models without a replay. */
    private void dropRemoved() {
        for (var entry : Map.copyOf(loading).entrySet()) {
            if (entry.getValue().isLate && !models.loading().contains(entry.getKey())) {
                cancel(entry.getKey());
            }
        }
    }

    /** The model, if it is a large one that is not served yet. */
    Optional<ModelDescription> late(ModelId id) {
        return models.loading().contains(id) ? models.settings(id).map(ModelSettings::description) : Optional.empty();
    }

    /**
     * A model, once it is loaded.
     *
     * @throws dev.trimtab.engine.failure.FailureException when there is none, or it does not load
     */
    ServedModel require(ModelId id) {
        dropRemoved();
        Loading one = loading.get(id);
        if (one != null) {
            serve(id, one);
        }
        return models.require(id);
    }

    /** Serves the small models, and the large ones that are loaded by now. Begins to load the others. */
    void finish() {
        dropRemoved();
        Map.copyOf(loading).forEach((id, one) -> {
            if (one.isLate) {
                look(id, one);
            } else {
                serve(id, one);
            }
        });
    }

    private void look(ModelId id, Loading one) {
        if (!one.isBegun) {
            one.isBegun = true;
            log.atInfo().addKeyValue("model", id).log("a large model is being loaded; its targets wait for it");
            models.background().execute(one.task);
        }
        if (one.task.state() == Future.State.SUCCESS) {
            serve(id, one);
            log.atInfo().addKeyValue("model", id).log("the large model is loaded");
        } else if (one.task.state() == Future.State.FAILED && !one.hasFailed) {
            one.hasFailed = true;
            log.atError()
                    .addKeyValue("model", id)
                    .setCause(one.task.exceptionNow())
                    .log("the model cannot be loaded; its targets stay unavailable");
        }
    }

    private void serve(ModelId id, Loading one) {
        one.task.run(); // unless another thread has begun
        try {
            models.add(one.task.get(), one.settings);
            loading.remove(id);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while model " + id + " was being loaded", e);
        }
    }

    /** Loads nothing further. */
    void end() {
        List.copyOf(loading.keySet()).forEach(this::cancel);
    }

    boolean isLoading() {
        return loading.values().stream().anyMatch(one -> !one.hasFailed);
    }
}
