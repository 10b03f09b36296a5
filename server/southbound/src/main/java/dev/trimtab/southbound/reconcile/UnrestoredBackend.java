package dev.trimtab.southbound.reconcile;

import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.state.StateReport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the place of the {@link Reconciler} while a target is not restored. It sends nothing and says why. The connection stays, so the
 * backend's configuration can be imported.
 */
public record UnrestoredBackend(BackendContext context, Backend backend, Backlog backlog) implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(UnrestoredBackend.class);

    @Override
    public void run() {
        try (Backend _ = backend) {
            while (backlog.await(0)) {
                show(context.id().target(), context.report());
            }
        } catch (InterruptedException _) {
            log.atDebug().addKeyValue("target", context.id()).log("reconciler is told to stop");
        }
    }

    private void show(TargetId target, StateReport report) {
        context.targets()
                .findLoaded(target)
                .ifPresent(view -> report.intended(view.snapshot().revision()));
        if (backend.session() == 0) {
            report.disconnected("");
        } else {
            report.connected();
            report.pending();
        }
        report.problem("the target is not restored, so nothing is sent until 'trimtab git release " + target
                + "'; 'trimtab git' says why");
    }
}
