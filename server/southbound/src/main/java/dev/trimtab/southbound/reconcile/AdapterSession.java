package dev.trimtab.southbound.reconcile;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.state.Observation;
import dev.trimtab.southbound.state.SystemsBehind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The steps before and after a Set to an adapter. Does nothing for a device. Not thread-safe. */
final class AdapterSession {
    /** A device that does not answer Capabilities must not delay every change. */
    private static final Duration ASK_AGAIN = Duration.ofSeconds(60);

    private final BackendContext context;
    private final Backend backend;
    private final AdapterResults results;
    private long session;
    private Instant askAt = Instant.MIN;
    private boolean isAdapter;
    private boolean isEnrolled;

    AdapterSession(BackendContext context, Backend backend, AdapterResults results) {
        this.context = context;
        this.backend = backend;
        this.results = results;
    }

    void beforeSet() throws BackendUnavailableException {
        identify();
        if (isAdapter && !isEnrolled && context.held().isOurs()) {
            context.releases().enrol(context.settings().target(), context.connection(), backend);
            isEnrolled = true;
        }
    }

    void afterSet() throws BackendUnavailableException {
        if (isAdapter) {
            results.answered(backend);
        }
    }

    void refused(TargetSnapshot sent, List<Backlog.Step> steps, BackendRefusedException refusal)
            throws InterruptedException {
        try {
            afterSet();
            results.refused(sent, steps, refusal.isRepeated());
        } catch (BackendUnavailableException e) {
            results.lostTrack();
        }
    }

    private void identify() throws BackendUnavailableException {
        long present = backend.session();
        Instant now = context.clock().instant();
        if (present == session && now.isBefore(askAt)) {
            return;
        }
        try {
            isAdapter = SystemsBehind.areToldWith(Observation.modules(backend));
            askAt = Instant.MAX;
        } catch (BackendUnavailableException e) {
            if (context.releases().hasNoted(context.settings().target(), context.connection())) {
                throw e; // it has been an adapter
            }
            askAt = now.plus(ASK_AGAIN);
        }
        session = present;
    }
}
