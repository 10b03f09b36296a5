package dev.trimtab.core.log.history;

import java.util.List;
import java.util.function.UnaryOperator;

/** Keeps what people have given it outside the configurations, so it may have copies of secrets. Thread-safe. */
@FunctionalInterface
public interface SecretHolder {
    /**
     * Returns the names of what has a copy, and unless {@code dryRun} is set, erases the copies.
     *
     * @param masking returns a JSON text without the secrets
     * @throws dev.trimtab.engine.failure.FailureException with {@code FailedPrecondition} while a copy is still in use
     */
    List<String> erase(UnaryOperator<String> masking, boolean dryRun);
}
