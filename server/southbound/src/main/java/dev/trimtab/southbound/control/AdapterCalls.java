package dev.trimtab.southbound.control;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.control.BackendController.Session;
import dev.trimtab.southbound.driver.EffectQuery;
import java.time.Duration;
import java.util.function.Predicate;

/** The calls that only an adapter answers. An adapter announces which of them it supports when it is connected. */
public record AdapterCalls(BackendController of) {
    private static final Duration START_POLL = Duration.ofMillis(10);

    /** Returns false if the backend is known to be a device, or an adapter that destroys nothing. Does not block. */
    public boolean mayHaveEffects() {
        return mayOffer(Backend.Features::hasEffects);
    }

    /** Whether the adapter has said that it has rules of its own for the objects of others. Does not block. */
    public boolean decidesTakeOvers() {
        return of.current()
                .filter(running -> running.backend().features().decidesTakeOvers())
                .isPresent();
    }

    /** Returns false if the backend is known to be a device. Does not block. */
    public boolean mayBeAdapter() {
        Session running = of.current().orElse(null);
        return mayOffer(_ -> running != null && running.backend().mayForecast());
    }

    private boolean mayOffer(Predicate<Backend.Features> feature) {
        Session running = of.current().orElse(null);
        Backend.Features features =
                running == null ? Backend.Features.NONE : running.backend().features();
        return features.equals(Backend.Features.NONE) ? of.connection().adapter() != null : feature.test(features);
    }

    /** The adapter, once it has announced its features. Waits only for one that is starting inside the server. */
    public EffectQuery awaitAdapter(Duration longest) throws BackendRefusedException, BackendUnavailableException {
        long deadline = System.nanoTime() + longest.toNanos();
        try {
            while (isStarting() && deadline - System.nanoTime() > 0) {
                Thread.sleep(START_POLL);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        Session running = of.current().orElse(null);
        if (running == null || running.backend().session() == 0) {
            throw new BackendUnavailableException("the adapter is not running");
        }
        running.backend().modules();
        return new EffectQuery(running.backend(), of.state().sent());
    }

    private boolean isStarting() {
        Session running = of.current().orElse(null);
        return of.connection().adapter() != null
                && !of.isStopped()
                && (running == null
                        || (running.backend().session() == 0
                                && running.backend().problem().isEmpty()));
    }

    /** Tells an adapter that one of its systems is the right one. Blocks. */
    public void trust(String system) {
        try {
            of.running()
                    .backend()
                    .systems()
                    .orElseThrow(() -> new BackendUnavailableException("the adapter is not running"))
                    .trust(system);
        } catch (BackendRefusedException | BackendUnavailableException e) {
            throw new Failure.FailedPrecondition(system + " is not trusted: " + e.getMessage()).asException();
        }
    }
}
