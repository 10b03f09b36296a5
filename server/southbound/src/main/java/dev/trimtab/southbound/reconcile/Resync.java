package dev.trimtab.southbound.reconcile;

import dev.trimtab.core.runtime.Pacer;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.state.Observation;
import dev.trimtab.southbound.state.SystemsBehind;
import java.util.List;
import java.util.Optional;

/**
 * The beginning of a session: waits for its turn, tells a device the term, and finds out whether it still has what it confirmed last. Source:
 * ADR 120.
 *
 * @param turn also covers the first connect
 */
public record Resync(BackendContext context, Backend backend, long term, Pacer.Turn turn, Comparison comparison) {
    /** Reads a device. */
    @FunctionalInterface
    public interface Comparison {
        /** Whether it shows all of a configuration. */
        boolean findsAll(TargetSnapshot given) throws BackendRefusedException, BackendUnavailableException;
    }

    /** Blocks. Gives the configuration that the device has on evidence; empty for an adapter, and after a change without an answer. */
    Optional<TargetSnapshot> begin() throws InterruptedException {
        turn.await(context.hasChangesWaiting());
        TargetSnapshot given = context.held().confirmed().orElse(null);
        if (given == null
                || !given.model().id().equals(context.settings().model())
                || !context.held().unconfirmed().isEmpty()
                || !context.lateSets().remembered().isEmpty()
                || !context.connection().drift().readsBack()
                || context.connection().adapter() != null) {
            return Optional.empty();
        }
        try {
            if (SystemsBehind.areToldWith(Observation.modules(backend))
                    || !backend.features().equals(Backend.Features.NONE)) {
                return Optional.empty();
            }
            fence();
            return comparison.findsAll(given) ? Optional.of(given) : Optional.empty();
        } catch (BackendRefusedException | BackendUnavailableException _) {
            return Optional.empty(); // there is no evidence
        }
    }

    /** Comes before the comparison, so that no Set of a former leader arrives after that. */
    private void fence() throws BackendRefusedException, BackendUnavailableException {
        context.results().confirmLeadership();
        if (backend.arbitrates() && context.held().isOurs()) {
            backend.set(new BackendChange(term, List.of(), List.of(), List.of()));
        }
        context.report().arbitration(backend.arbitrates());
    }
}
