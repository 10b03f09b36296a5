package dev.trimtab.adapter.sdcore;

import dev.trimtab.adapter.kit.BackendException;
import java.util.Collection;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Makes one call for each of some subscribers, a few at a time. */
final class SideBySide {

    private static final int AT_ONCE = 4;

    private SideBySide() {}

    /** What is done for one subscriber. */
    @FunctionalInterface
    interface Call {
        void make(String imsi) throws BackendException;
    }

    /** After a failure no further call begins. Returns or throws when none runs any more. */
    static void run(Collection<String> imsis, Call call) throws BackendException {
        var left = new ConcurrentLinkedQueue<>(imsis);
        var failure = new AtomicReference<@Nullable Exception>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < Math.min(AT_ONCE, imsis.size()); i++) {
                threads.execute(() -> {
                    try {
                        for (String imsi = left.poll(); imsi != null; imsi = left.poll()) {
                            call.make(imsi);
                        }
                    } catch (BackendException | RuntimeException e) {
                        failure.compareAndSet(null, e);
                        left.clear();
                    }
                });
            }
        }
        if (failure.get() instanceof BackendException e) {
            throw e;
        }
        if (failure.get() instanceof RuntimeException e) {
            throw e;
        }
    }
}
