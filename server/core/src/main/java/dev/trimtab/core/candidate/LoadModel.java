package dev.trimtab.core.candidate;

import dev.trimtab.core.target.catalog.ModelCatalog;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.ModelLoadException;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.engine.validation.Validator;
import dev.trimtab.engine.yang.Fault;
import dev.trimtab.engine.yang.LoadChecks;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads a model, which takes up to seconds. */
public record LoadModel(ModelDescription description, LoadChecks checks) implements Question<ServedModel> {
    private static final Logger log = LoggerFactory.getLogger(LoadModel.class);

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
            return ServedModel.load(description, checks);
        } catch (ModelLoadException e) {
            throw refused(e.faults().size() == 1 ? List.of(String.valueOf(e.getMessage())) : reasons(e.faults()));
        } catch (StackOverflowError e) {
            throw refused(List.of("model " + description.id() + " is nested too deeply"));
        } catch (FailureException e) {
            throw e;
        } catch (RuntimeException e) {
            // yangtools takes some modules, and fails only when their nodes are looked at.
            log.atWarn().addKeyValue("model", description.id()).setCause(e).log("a model cannot be loaded");
            throw refused(List.of("model " + description.id()
                    + " cannot be loaded: it has YANG that the server cannot process, and the server's log has the"
                    + " details. To find the module, implement fewer of them"));
        }
    }

    private List<String> reasons(List<Fault> faults) {
        String all = "model " + description.id() + " cannot be loaded: it has " + faults.size() + " faults"
                + (description.isLenient() ? "" : "; with the quirk 'lenient', what is faulty is left out");
        return Stream.concat(Stream.of(all), faults.stream().map(Fault::toString))
                .limit(Validator.VIOLATIONS_MAX)
                .toList();
    }

    private RuntimeException refused(List<String> reasons) {
        Path entry = ModelCatalog.entry(description.id());
        return new Failure.Invalid(
                        TargetId.SYSTEM,
                        reasons.stream()
                                .map(reason -> new Violation(entry, "model", null, reason, null))
                                .toList())
                .asException();
    }
}
