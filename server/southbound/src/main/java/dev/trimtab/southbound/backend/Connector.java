package dev.trimtab.southbound.backend;

import dev.trimtab.connections.proxy.Neighbours;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.model.TargetId;
import java.util.function.Supplier;

/** Opens connections to backends. */
@FunctionalInterface
public interface Connector {
    /**
     * Begins to connect and returns at once.
     *
     * @param onSession called after each change of {@link Backend#session}, {@link Backend#problem} or {@link Backend#learnedSettings}; returns quickly
     */
    Backend connect(TargetId target, ConnectionSettings settings, Runnable onSession);

    /** Connects to a backend whose {@linkplain Backend#identity identity} is known. Its pinned key then stays valid if its proxy was renamed. */
    default Backend connect(
            TargetId target, ConnectionSettings settings, Supplier<String> identity, Runnable onSession) {
        return connect(target, settings, onSession);
    }

    /** The backends behind each proxy. */
    default Neighbours neighbours() {
        return new Neighbours();
    }
}
