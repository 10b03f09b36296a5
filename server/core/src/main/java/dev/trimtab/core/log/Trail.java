package dev.trimtab.core.log;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;

/**
 * The newest transactions of one target from which all its earlier ones are found.
 *
 * <p>At place {@code n} is the newest one whose revision is a multiple of 2 to the power of {@code n}. From revision {@code r} a jump leads
 * to {@code r} without its lowest bit, so that any place in the history is reached in few steps.
 */
final class Trail {
    private long[] newest = new long[1];

    /** Adds the transaction {@code index} that led to {@code revision}, and tells what was before it. */
    Earlier add(long revision, long index) {
        int zeros = Long.numberOfTrailingZeros(revision);
        var earlier = new Earlier(newest[0], zeros + 1 < newest.length ? newest[zeros + 1] : 0);
        if (zeros >= newest.length) {
            newest = Arrays.copyOf(newest, zeros + 1);
        }
        Arrays.fill(newest, 0, zeros + 1, index);
        return earlier;
    }

    long newest() {
        return newest[0];
    }

    void writeTo(DataOutput out) throws IOException {
        out.writeByte(newest.length);
        for (long index : newest) {
            out.writeLong(index);
        }
    }

    static Trail readFrom(DataInput in) throws IOException {
        var trail = new Trail();
        trail.newest = new long[Math.max(1, in.readByte())];
        for (int i = 0; i < trail.newest.length; i++) {
            trail.newest[i] = in.readLong();
        }
        return trail;
    }
}
