package dev.trimtab.core.runtime.controller;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.trimtab.connections.Backoff;
import dev.trimtab.connections.Loop;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One running controller: its thread, its restarts, and the means to stop it. Thread-safe. */
public final class Supervised implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Supervised.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    /** A controller that has run this long since its restart has recovered, even if it had no work to prove it with. */
    private static final Duration STABLE = Duration.ofMinutes(1);
    /** Failures in a row that are more than a glitch. */
    private static final int PERSISTENT = 3;

    private final Controller controller;
    private final Runnable onFailure;
    private final Consumer<Supervised> onEnd;
    private final Thread thread;
    private final Loop loop = new Loop();
    private volatile @Nullable Streak streak;
    /** Guarded by this. Once it is set, no interrupt is sent. */
    private boolean finishing;

    /**
     * Failures in a row.
     *
     * @param restartNanos when the controller runs again after the last one
     */
    private record Streak(int failures, String reason, long restartNanos) {}

    Supervised(Controller controller, Runnable onFailure, Consumer<Supervised> onEnd) {
        this.controller = controller;
        this.onFailure = onFailure;
        this.onEnd = onEnd;
        this.thread = controller.thread().name("trimtab-" + label()).unstarted(this::supervise);
    }

    private String label() {
        return controller.name() + (controller.subject().isEmpty() ? "" : "-" + controller.subject());
    }

    void begin() {
        thread.start();
    }

    private void supervise() {
        var context = new RunContext();
        boolean finished;
        do {
            finished = runOnce(context);
        } while (!finished && awaitRestart());
        synchronized (this) {
            finishing = true;
            Thread.interrupted();
        }
        try {
            controller.stop();
        } catch (RuntimeException e) {
            log.atWarn().addKeyValue("controller", label()).setCause(e).log("a controller did not stop cleanly");
        } finally {
            onEnd.accept(this);
        }
    }

    /** False if it has failed and is still wanted. */
    private boolean runOnce(Controller.Context context) {
        try {
            controller.run(context);
            return true;
        } catch (InterruptedException | RuntimeException | Error e) {
            if (isCancelled()) {
                log.atDebug().addKeyValue("controller", label()).setCause(e).log("a controller stops");
                return true;
            }
            failed(e);
            return false;
        }
    }

    private void failed(Throwable cause) {
        Optional<Streak> before = streak();
        int failures = before.map(Streak::failures).orElse(0) + 1;
        Duration backoff = Backoff.DEFAULT.after(failures);
        String reason;
        if (cause instanceof FailureException known) {
            reason = known.failure().message();
        } else if (before.isPresent() && !Backoff.isLogged(failures)) {
            reason = before.get().reason(); // its reference is in the log
        } else {
            reason = new Failure.Internal(cause).message(); // an exception's own message may hold configuration
        }
        onFailure.run();
        streak = new Streak(failures, reason, System.nanoTime() + backoff.toNanos());
        if (Backoff.isLogged(failures)) {
            (cause instanceof FailureException ? log.atWarn() : log.atError().setCause(cause))
                    .addKeyValue("controller", label())
                    .addKeyValue("failures", failures)
                    .addKeyValue("reason", reason)
                    .log("a controller has failed and is restarted");
        }
    }

    private boolean awaitRestart() {
        Duration backoff = Backoff.DEFAULT.after(streak().map(Streak::failures).orElse(1));
        while (true) {
            try {
                return loop.sleep(backoff);
            } catch (InterruptedException _) {
                // A stray interrupt must not skip the backoff, or fail every later run.
            }
        }
    }

    private Optional<Streak> streak() {
        return Optional.ofNullable(streak).filter(one -> System.nanoTime() - one.restartNanos() < STABLE.toNanos());
    }

    boolean keepsFailing() {
        return streak().filter(one -> one.failures() >= PERSISTENT).isPresent();
    }

    Optional<ControllerStatus.Problem> problem() {
        return streak().map(Streak::reason)
                .or(controller::health)
                .filter(_ -> !isCancelled())
                .map(reason -> new ControllerStatus.Problem(controller.subject(), reason));
    }

    private boolean isCancelled() {
        return loop.isStopped();
    }

    /** Asks the controller to stop after its present work. Does not wait. */
    public void cancel() {
        loop.stop();
    }

    /** The same, and interrupts that work if the controller allows it. */
    public synchronized void interrupt() {
        cancel();
        if (!finishing && controller.isInterruptible()) {
            thread.interrupt();
        }
    }

    /** Waits until the controller has stopped; false if it has not in time. */
    public boolean awaitStop(Duration timeout) {
        Uninterruptibles.joinUninterruptibly(thread, Math.max(1, timeout.toNanos()), TimeUnit.NANOSECONDS);
        return hasStopped();
    }

    public boolean hasStopped() {
        return !thread.isAlive();
    }

    /** Stops the controller, and waits at most ten seconds for it. */
    @Override
    public void close() {
        interrupt();
        if (!awaitStop(STOP_TIMEOUT)) {
            log.atWarn().addKeyValue("controller", label()).log("a controller did not stop in time");
        }
    }

    private final class RunContext implements Controller.Context {
        @Override
        public Loop loop() {
            return loop;
        }

        @Override
        public void succeeded() {
            if (streak != null) {
                streak = null;
                log.atInfo().addKeyValue("controller", label()).log("a controller has recovered");
            }
        }
    }
}
