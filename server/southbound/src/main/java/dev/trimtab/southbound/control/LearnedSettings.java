package dev.trimtab.southbound.control;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.state.Observation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the settings that a backend has turned out to need in its connection, where people see them. Thread-safe. Source: ADR 242. */
final class LearnedSettings {
    private static final Logger log = LoggerFactory.getLogger(LearnedSettings.class);
    private static final Principal AUTHOR = Principal.ofServer("backends", Source.SERVER);
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final BackendController backend;
    private final Observation.Deliveries deliveries;
    private final AtomicReference<Map<String, String>> known = new AtomicReference<>(Map.of());

    LearnedSettings(BackendController backend, Observation.Deliveries deliveries) {
        this.backend = backend;
        this.deliveries = deliveries;
    }

    /** Begins to store the settings if they are new, and returns at once. */
    void follow(Map<String, String> learned) {
        if (!known.getAndSet(learned).equals(learned)) {
            Thread.ofVirtual().name("trimtab-learned-settings").start(() -> store(learned));
        }
    }

    private void store(Map<String, String> learned) {
        BackendId id = backend.id();
        Path connection = Path.parse("/system/targets/target[name=" + id.target() + "]/"
                + (id.isDefault() ? "connection" : "backend[name=" + id.name() + "]"));
        List<Operation> operations = new ArrayList<>(List.of(new Operation.Require(TargetId.SYSTEM, connection)));
        learned.forEach((leaf, value) -> operations.add(Operation.Replace.ofJson(
                TargetId.SYSTEM, connection.child(leaf), value.equals("true") ? value : '"' + value + '"')));
        try {
            // New settings restart the backend's controller, so the delivery that has revealed them ends first.
            var _ = deliveries.awaitRest(PATIENCE);
            if (backend.shared()
                    .targets()
                    .settings(id.target())
                    .map(present -> present.backends().get(id.name()))
                    .equals(Optional.of(backend.connection()))) {
                var _ = backend.shared()
                        .commit()
                        .apply(new Command(
                                AUTHOR, operations, "the form of requests that " + id + " needs", "", Map.of(), false));
            }
        } catch (FailureException e) {
            log.atWarn()
                    .addKeyValue("target", id)
                    .addKeyValue("reason", e.failure().message())
                    .log("the backend needs settings that cannot be stored; they are used all the same");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
