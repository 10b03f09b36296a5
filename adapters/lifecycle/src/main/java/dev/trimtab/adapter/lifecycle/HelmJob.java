package dev.trimtab.adapter.lifecycle;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run of Helm on a thread of its own, so that the cluster is read while hooks run. Thread-safe. */
final class HelmJob {
    private static final Logger log = LoggerFactory.getLogger(HelmJob.class);

    private final String id;
    private final @Nullable ReleaseSpec release;
    private final Thread thread;
    private volatile @Nullable BackendException failure;
    private volatile boolean isDone;

    /** What the thread does. */
    interface Work {
        void run() throws BackendException;
    }

    /** @param release null for an uninstall */
    HelmJob(String id, @Nullable ReleaseSpec release, Work work, Runnable onEnd) {
        this.id = id;
        this.release = release;
        this.thread = Thread.ofVirtual().name("helm-" + id).unstarted(() -> {
            failure = attempt(work);
            isDone = true;
            onEnd.run();
        });
    }

    private static @Nullable BackendException attempt(Work work) {
        try {
            work.run();
            return null;
        } catch (BackendException e) {
            return e;
        } catch (RuntimeException e) {
            log.atError().setCause(e).log("run of Helm failed");
            return new BackendRefusedException("Helm could not be run; the server's log has the cause");
        }
    }

    HelmJob start() {
        thread.start();
        return this;
    }

    String id() {
        return id;
    }

    /** Empty for an uninstall. */
    Optional<ReleaseSpec> release() {
        return Optional.ofNullable(release);
    }

    boolean isDone() {
        return isDone;
    }

    Optional<BackendException> failure() {
        return Optional.ofNullable(failure);
    }

    /** Ends Helm, and waits for that. */
    void stop() {
        thread.interrupt();
        Uninterruptibles.joinUninterruptibly(thread);
    }

    @Override
    public String toString() {
        return "Helm is " + (release == null ? "uninstalling " : "installing ") + ReleaseSpec.title(id);
    }
}
