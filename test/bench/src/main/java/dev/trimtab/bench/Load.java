package dev.trimtab.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;

/** Clients that each send their next call when the one before is answered. */
final class Load {
    /** A rate that has grown by less than this is steady. */
    private static final double GROWTH = 1.03;

    private static final int WARM_UPS_MAX = 15;

    private Load() {}

    /** One call. */
    @FunctionalInterface
    interface Call {
        /**
         * Sends it and waits for the answer.
         *
         * @param client number of the client, from 0
         * @param number of its call, from 0
         */
        void send(int client, int number);
    }

    /** Lets {@code clients} call in rounds of {@code warmUp} until two in a row are no faster than the best before, and then for {@code measured}. */
    static Sample run(int clients, Duration warmUp, Duration measured, Call call) {
        double best = 0;
        for (int round = 0, steady = 0; steady < 2 && round < WARM_UPS_MAX; round++) {
            double rate = once(clients, warmUp, call).perSecond();
            steady = rate > best * GROWTH ? 0 : steady + 1;
            best = Math.max(best, rate);
        }
        Sample sample =
                inTurns(clients, List.of(call), measured.dividedBy(2), 0, 2).getFirst();
        return sample.checkedBy(best, sample.perSecond());
    }

    /**
     * Lets {@code clients} make the calls of several peers that are to be compared, in turns, so that all of them see the same machine, code
     * that is as warm, and caches that the others have used: a slice of time for each in a round, and each round begins with another.
     *
     * @param warmUp rounds that do not count
     * @return what each peer measured over all {@code rounds}, of which there are at least two; unsteady if their halves differ
     */
    static List<Sample> inTurns(int clients, List<Call> peers, Duration slice, int warmUp, int rounds) {
        List<List<Slice>> slices =
                peers.stream().<List<Slice>>map(_ -> new ArrayList<>()).toList();
        for (int round = 0; round < warmUp + rounds; round++) {
            for (int i = 0; i < peers.size(); i++) {
                int peer = (round + i) % peers.size();
                Slice measured = slice(clients, slice, peers.get(peer));
                if (round >= warmUp) {
                    slices.get(peer).add(measured);
                }
            }
        }
        return slices.stream()
                .map(all -> sum(all).checkedBy(
                                sum(all.subList(0, rounds / 2)).perSecond(),
                                sum(all.subList(rounds / 2, rounds)).perSecond()))
                .toList();
    }

    /** The same with one client. */
    static List<Sample> inTurns(List<Call> peers, Duration slice, int warmUp, int rounds) {
        return inTurns(1, peers, slice, warmUp, rounds);
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Slice(long[] nanos, Duration elapsed) {}

    private static Sample sum(List<Slice> slices) {
        return Sample.of(
                slices.stream()
                        .flatMapToLong(slice -> LongStream.of(slice.nanos()))
                        .toArray(),
                slices.stream().map(Slice::elapsed).reduce(Duration.ZERO, Duration::plus));
    }

    /** Lets {@code clients} call for a time, without a warm-up. */
    static Sample once(int clients, Duration time, Call call) {
        return sum(List.of(slice(clients, time, call)));
    }

    private static Slice slice(int clients, Duration time, Call call) {
        long start = System.nanoTime();
        long end = start + time.toNanos();
        List<Callable<long[]>> running = new ArrayList<>();
        for (int client = 0; client < clients; client++) {
            int number = client;
            running.add(() -> {
                LongStream.Builder times = LongStream.builder();
                calls(number, end, call, times);
                return times.build().toArray();
            });
        }
        long[] times =
                onVirtualThreads(running).stream().flatMapToLong(LongStream::of).toArray();
        return new Slice(times, Duration.ofNanos(System.nanoTime() - start));
    }

    /** Runs all of it at once, as the server runs its callers. */
    private static <T> List<T> onVirtualThreads(List<Callable<T>> work) {
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<T>> running = work.stream().map(executor::submit).toList();
            List<T> results = new ArrayList<>();
            for (Future<T> one : running) {
                results.add(one.get());
            }
            return results;
        } catch (ExecutionException e) {
            throw new IllegalStateException("a call failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private static void calls(int client, long end, Call call, LongStream.Builder times) {
        int number = 0;
        for (long now = System.nanoTime(); number == 0 || now < end; ) {
            call.send(client, number++);
            long after = System.nanoTime();
            times.add(after - now);
            now = after;
        }
    }
}
