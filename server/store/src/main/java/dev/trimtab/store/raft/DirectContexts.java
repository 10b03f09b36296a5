package dev.trimtab.store.raft;

import com.google.common.util.concurrent.MoreExecutors;
import io.atomix.utils.concurrent.AbstractThreadContext;
import io.atomix.utils.concurrent.Scheduled;
import io.atomix.utils.concurrent.ThreadContext;
import io.atomix.utils.concurrent.ThreadContextFactory;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * Runs the tasks of Atomix's client in order, on the threads that submit them. None of them blocks, and a pool would cost each entry three thread
 * switches.
 *
 * @param timers runs what is scheduled; its owner closes it
 */
record DirectContexts(ThreadContextFactory timers) implements ThreadContextFactory {
    @Override
    public ThreadContext createContext() {
        return new Direct(timers.createContext());
    }

    private static final class Direct extends AbstractThreadContext {
        private final Executor inOrder = MoreExecutors.newSequentialExecutor(Runnable::run);
        private final ThreadContext timer;

        Direct(ThreadContext timer) {
            this.timer = timer;
        }

        @Override
        public void execute(Runnable task) {
            inOrder.execute(task);
        }

        @Override
        public Scheduled schedule(Duration delay, Runnable task) {
            return timer.schedule(delay, () -> execute(task));
        }

        @Override
        public Scheduled schedule(Duration delay, Duration interval, Runnable task) {
            return timer.schedule(delay, interval, () -> execute(task));
        }

        @Override
        public void close() {
            timer.close();
        }
    }
}
