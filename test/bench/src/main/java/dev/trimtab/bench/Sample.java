package dev.trimtab.bench;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;

/**
 * What a load measured.
 *
 * @param perSecond completed calls a second
 * @param p50 median time of a call
 * @param p99 time that 99 of 100 calls stay below
 * @param isUnsteady whether the rate was seen to change while it was measured
 */
record Sample(double perSecond, Duration p50, Duration p99, boolean isUnsteady) {
    /** Two rates that differ by more are not the same. */
    private static final double STEADY = 1.1;

    /** The same, and unsteady if two rates of the same load differ. */
    Sample checkedBy(double earlier, double later) {
        return new Sample(
                perSecond, p50, p99, isUnsteady || Math.max(earlier, later) > STEADY * Math.min(earlier, later));
    }

    /** How many times what a call costs here, on the average, is what one costs there. */
    double costAgainst(Sample other) {
        return other.perSecond / perSecond;
    }

    /** @param nanos the time of each call, of which each began when the one before had ended; sorted by this */
    static Sample ofOneByOne(long[] nanos) {
        return of(nanos, Duration.ofNanos(LongStream.of(nanos).sum()));
    }

    /** @param nanos the time of each call; sorted by this */
    static Sample of(long[] nanos, Duration elapsed) {
        if (nanos.length == 0) {
            throw new IllegalStateException("nothing was measured");
        }
        Arrays.sort(nanos);
        return new Sample(
                nanos.length / (elapsed.toNanos() / 1e9),
                Duration.ofNanos(nanos[nanos.length / 2]),
                Duration.ofNanos(nanos[(int) (nanos.length * 0.99)]),
                false);
    }

    /** The one with the most calls a second. */
    static Sample best(List<Sample> samples) {
        return Collections.max(samples, Comparator.comparingDouble(Sample::perSecond));
    }
}
