package dev.trimtab.api.memory;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.List;
import java.util.function.LongPredicate;

/** Tells whether the heap has room for so many more bytes beside what is stored on it. Thread-safe. */
final class FreeHeap implements LongPredicate {
    /** The collector, checkpoints and answers need the rest. */
    private static final double USABLE = 0.7;

    private static final Duration BETWEEN_COLLECTIONS = Duration.ofSeconds(5);

    /** Only the pools of old objects support thresholds. */
    private final List<MemoryPoolMXBean> old = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
            .toList();

    private long live;
    private long collected = System.nanoTime() - BETWEEN_COLLECTIONS.toNanos();

    /** A heap that looks full may be full of garbage. So it is collected, and what is left then counts until the next time. */
    @Override
    public synchronized boolean test(long bytes) {
        double usable = USABLE * Runtime.getRuntime().maxMemory();
        if (used() + bytes <= usable) {
            return true;
        }
        if (System.nanoTime() - collected >= BETWEEN_COLLECTIONS.toNanos()) {
            System.gc();
            collected = System.nanoTime();
            live = used();
        }
        return live + bytes <= usable;
    }

    private long used() {
        return old.stream().mapToLong(pool -> pool.getUsage().getUsed()).sum();
    }
}
