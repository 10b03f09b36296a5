package dev.trimtab.southbound.backend;

import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.model.TargetId;

/** Opens connections to backends. */
@FunctionalInterface
public interface Connector {
    /**
     * Begins to connect and returns at once.
     *
     * @param onSession called after each change of {@link Backend#session} or {@link Backend#problem}; returns quickly
     */
    Backend connect(TargetId target, ConnectionSettings settings, Runnable onSession);
}
