package dev.trimtab.bench;

import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.model.Revision;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;

/**
 * How fast many writers are, and what a long history costs: the start, the heap, and the writers while snapshots and checkpoints are taken and old transactions deleted.
 *
 * <p>The property {@code bench.transactions} says how many transactions are made, {@value #TRANSACTIONS_DEFAULT} if it is not set.
 */
final class StoreBench {
    private static final int ENTRIES = 500_000;
    private static final int FIRST = 10_000;
    private static final int TRANSACTIONS_DEFAULT = 2_000_000;
    private static final int TRANSACTIONS = Integer.getInteger("bench.transactions", TRANSACTIONS_DEFAULT);
    /** Of the questions about the past. */
    private static final int PAST_ENTRIES = 100_000;

    private static final int PAST_CHANGES = 1000;
    private static final int ROUNDS = 5;
    private static final int WRITERS = 64;
    private static final double START_MAX = 1.3;
    private static final double HEAP_MAX = 1.2;

    private static final int COMMIT_ENTRIES = 1000;
    private static final Duration COMMIT_WARM_UP = Duration.ofMillis(500);
    private static final Duration COMMIT_MEASURED = Duration.ofSeconds(2);
    /** Both ways take turns, because the code gets faster for a minute. The best round of each counts. */
    private static final int COMMIT_ROUNDS = 18;

    private static final double COMMIT_MIN = 1.5;

    private static final String COMMIT = "store.commit";
    private static final String BLAME = "store.blame";
    private static final String DIFF = "store.diff";
    private static final String RESTART = "store.restart";
    private static final String HEAP = "store.heap";
    private static final String PAUSE = "store.pause";

    private final Path folder;

    StoreBench(Path folder) {
        this.folder = folder.resolve("store");
    }

    /** @param asked whether a row of the name is wanted */
    void run(Predicate<String> asked, Consumer<Row> rows) {
        if (asked.test(COMMIT)) {
            rows.accept(commit());
        }
        if (asked.test(BLAME) || asked.test(DIFF)) {
            past().forEach(rows);
        }
        if (asked.test(RESTART) || asked.test(HEAP) || asked.test(PAUSE)) {
            history().forEach(rows);
        }
    }

    /** How many changes of one leaf many writers come to, without the network; beside the same with one batch after the other. */
    private Row commit() {
        try (var alone = engine(false);
                var pipelined = engine(true)) {
            List<Sample> ofAlone = new ArrayList<>();
            List<Sample> ofPipelined = new ArrayList<>();
            for (int i = 0; i < COMMIT_ROUNDS; i++) {
                ofPipelined.add(round(pipelined));
                ofAlone.add(round(alone));
            }
            return commitRow(Sample.best(ofAlone), Sample.best(ofPipelined));
        }
    }

    private static Row commitRow(Sample alone, Sample pipelined) {
        double ratio = pipelined.perSecond() / alone.perSecond();
        String workload = COMMIT_ENTRIES + " entries, " + WRITERS + " writers";
        return new Row(
                COMMIT,
                workload,
                pipelined.perSecond(),
                "calls/s",
                pipelined,
                "one batch after the other: " + Math.round(alone.perSecond()),
                ratio,
                "at least " + COMMIT_MIN,
                ratio >= COMMIT_MIN);
    }

    private Engine engine(boolean pipelined) {
        var settings = TransactionSettings.DEFAULT.withPipelined(pipelined);
        var engine = new Engine(Workload.FLAT, folder.resolveSibling("commit-" + pipelined), settings);
        engine.fill(0, COMMIT_ENTRIES);
        return engine;
    }

    private static Sample round(Engine engine) {
        return Load.run(WRITERS, COMMIT_WARM_UP, COMMIT_MEASURED, (_, _) -> engine.change(COMMIT_ENTRIES, false));
    }

    private List<Row> history() {
        long heapBefore;
        long heapAfter;
        long longest;
        double startBefore = fillAndStart();
        try (var engine = new Engine(Workload.FLAT, folder)) {
            change(engine, FIRST);
            heapBefore = Heap.used();
            longest = change(engine, TRANSACTIONS);
            heapAfter = Heap.used();
        }
        double startAfter = start();
        return List.of(
                row(RESTART, startAfter, "ms", "the same before", startAfter / startBefore, START_MAX),
                row(HEAP, heapAfter / 1e6, "MB", "after " + FIRST, (double) heapAfter / heapBefore, HEAP_MAX),
                new Row(PAUSE, workload(), longest / 1e6, "ms", null, "", 0, null, null));
    }

    /** Who set each leaf, and what has changed since all of them were made. */
    private List<Row> past() {
        try (var engine = new Engine(Workload.FLAT, folder.resolveSibling("past"))) {
            engine.fill(0, PAST_ENTRIES);
            Revision filled = engine.revision();
            for (int i = 0; i < PAST_CHANGES; i++) {
                engine.change(PAST_ENTRIES, false);
            }
            return List.of(past(BLAME, engine::blame), past(DIFF, () -> engine.diff(filled)));
        }
    }

    private static Row past(String name, Runnable question) {
        question.run(); // does not count: the code is cold
        long[] times = new long[ROUNDS];
        for (int i = 0; i < ROUNDS; i++) {
            long began = System.nanoTime();
            question.run();
            times[i] = System.nanoTime() - began;
        }
        Arrays.sort(times);
        String workload = PAST_ENTRIES + " entries, " + PAST_CHANGES + " changes";
        return new Row(name, workload, times[ROUNDS / 2] / 1e6, "ms", null, "", 0, null, null);
    }

    private double fillAndStart() {
        try (var engine = new Engine(Workload.FLAT, folder)) {
            engine.fill(0, ENTRIES);
        }
        return bestStart();
    }

    /** The best of a few, because the code is cold at first. */
    private double bestStart() {
        return DoubleStream.generate(this::start).limit(ROUNDS).min().orElseThrow();
    }

    private double start() {
        try (var engine = new Engine(Workload.FLAT, folder)) {
            return engine.start().toNanos() / 1e6;
        }
    }

    /** Changes one leaf after the other and tells the longest time that one took. */
    private static long change(Engine engine, int count) {
        var left = new AtomicLong(count);
        var longest = new AtomicLong();
        try (var writers = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> all = new ArrayList<>();
            for (int i = 0; i < WRITERS; i++) {
                all.add(writers.submit(() -> {
                    while (left.getAndDecrement() > 0) {
                        long began = System.nanoTime();
                        engine.change(ENTRIES, false);
                        longest.accumulateAndGet(System.nanoTime() - began, Math::max);
                    }
                }));
            }
            for (Future<?> writer : all) {
                writer.get();
            }
            return longest.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a change failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private static Row row(String name, double value, String unit, String baseline, double ratio, double max) {
        return new Row(name, workload(), value, unit, null, baseline, ratio, "at most " + max, ratio <= max);
    }

    private static String workload() {
        return TRANSACTIONS + " changes";
    }
}
