package dev.trimtab.core.candidate;

import dev.trimtab.core.target.catalog.ModelCatalog;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.ModelLoadException;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.engine.yang.LoadChecks;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Loads a model, which takes up to seconds. */
public record LoadModel(ModelDescription description, LoadChecks checks) implements Question<ServedModel> {

    /**
     * Loads the model while the caller waits.
     *
     * <p>Callers come on virtual threads, of which one that computes for seconds would hold up the others: it is done elsewhere.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Invalid}: file, line, statement and reason
     */
    @Override
    public ServedModel answer() {
        try {
            return CompletableFuture.supplyAsync(this::load).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof FailureException refusal ? refusal : e;
        }
    }

    /** As {@link #answer}, on this thread. */
    public ServedModel load() {
        try {
            return ServedModel.of(LoadedModel.load(description, checks));
        } catch (ModelLoadException e) {
            throw refused(String.valueOf(e.getMessage()));
        } catch (StackOverflowError e) {
            throw refused("model " + description.id() + " is nested too deeply");
        }
    }

    private RuntimeException refused(String reason) {
        var violation = new Violation(ModelCatalog.entry(description.id()), "model", null, reason, null);
        return new Failure.Invalid(TargetId.SYSTEM, List.of(violation)).asException();
    }
}
