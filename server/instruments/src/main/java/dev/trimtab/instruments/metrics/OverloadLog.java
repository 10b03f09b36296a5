package dev.trimtab.instruments.metrics;

import dev.trimtab.core.candidate.Stopwatch;
import dev.trimtab.engine.failure.Failure;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Logs why requests are answered with "not available", at most once in ten seconds. Thread-safe. */
final class OverloadLog {
    static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final Logger log = LoggerFactory.getLogger(OverloadLog.class);
    private static final Duration PROBE = Duration.ofMillis(200);
    private static final int SHORT_PERCENT = 60;

    private final LongSupplier nanos;
    private final DoubleSupplier share;
    private final Executor background;
    private final AtomicLong nextOfChanges;
    private final AtomicLong nextOfCalls;

    OverloadLog() {
        this(
                System::nanoTime,
                OverloadLog::processorShare,
                Thread.ofPlatform().daemon().name("trimtab-overload")::start);
    }

    OverloadLog(LongSupplier nanos, DoubleSupplier share, Executor background) {
        this.nanos = nanos;
        this.share = share;
        this.background = background;
        this.nextOfChanges = new AtomicLong(nanos.getAsLong());
        this.nextOfCalls = new AtomicLong(nanos.getAsLong());
    }

    /** A change has failed because something was too slow, or away. A change of the leader has its own lines in the log. */
    void changeFailed(List<Stopwatch.Stage> stages, Failure failure) {
        if (failure.equals(Failure.Unavailable.LEADER) || !isDue(nextOfChanges)) {
            return;
        }
        nextOfCalls.set(nextOfChanges.get());
        Stopwatch.Stage longest = stages.stream()
                .max(Comparator.comparingLong(stage -> stage.end() - stage.start()))
                .orElse(new Stopwatch.Stage("", 0, 0));
        background.execute(() -> {
            long percent = percent();
            line(percent)
                    .addKeyValue(
                            "dependency", failure instanceof Failure.Unavailable away ? away.dependency() : "the store")
                    .addKeyValue("stage", longest.name())
                    .addKeyValue(
                            "ms",
                            Duration.ofNanos(longest.end() - longest.start()).toMillis())
                    .log(
                            percent < SHORT_PERCENT
                                    ? "changes fail, and this node is short of processor time"
                                    : "changes fail, although this node has processor time");
        });
    }

    /** Notes the failure of any call. It has other causes too, which those who know them log. */
    void callFailed() {
        if (isDue(nextOfCalls)) {
            background.execute(() -> {
                long percent = percent();
                if (percent < SHORT_PERCENT) {
                    line(percent).log("requests fail, and this node is short of processor time");
                }
            });
        }
    }

    private boolean isDue(AtomicLong next) {
        long now = nanos.getAsLong();
        long due = next.get();
        return now - due >= 0 && next.compareAndSet(due, now + INTERVAL.toNanos());
    }

    private long percent() {
        return Math.round(100 * share.getAsDouble());
    }

    private static LoggingEventBuilder line(long percent) {
        return log.atWarn()
                .addKeyValue("processor-percent", percent)
                .addKeyValue("processors", Runtime.getRuntime().availableProcessors());
    }

    /** The share of one processor that a busy thread gets now. It sees other programs, a container's limit and garbage collection alike. */
    static double processorShare() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long began = System.nanoTime();
        long before = threads.getCurrentThreadCpuTime();
        while (System.nanoTime() - began < PROBE.toNanos()) {
            Thread.onSpinWait();
        }
        return before < 0
                ? 1
                : Math.min(1, (double) (threads.getCurrentThreadCpuTime() - before) / (System.nanoTime() - began));
    }
}
