package dev.trimtab.core.log.archive;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;

/**
 * Describes bytes by those of an earlier content: their length, and then new bytes and ranges of the earlier content in turns. Both directions
 * take linear time.
 */
final class ByteDelta {
    /** The shortest range that is looked for. */
    private static final int BLOCK = 32;

    private static final int FACTOR = 0x01000193;

    private ByteDelta() {}

    static void write(byte[] earlier, byte[] wanted, DataOutput out) throws IOException {
        int[] blocks = new int[Integer.highestOneBit(earlier.length / BLOCK + 1) * 4];
        for (int at = (earlier.length / BLOCK - 1) * BLOCK; at >= 0; at -= BLOCK) {
            blocks[slot(hash(earlier, at), blocks)] = at;
        }
        int leaving = 1;
        for (int i = 0; i < BLOCK; i++) {
            leaving *= FACTOR;
        }
        out.writeInt(wanted.length);
        int written = 0;
        int hash = 0;
        for (int at = 0; at + BLOCK <= wanted.length && earlier.length >= BLOCK; ) {
            hash = at == written ? hash(wanted, at) : hash * FACTOR - wanted[at - 1] * leaving + wanted[at + BLOCK - 1];
            int from = blocks[slot(hash, blocks)];
            int differs = Arrays.mismatch(earlier, from, earlier.length, wanted, at, wanted.length);
            int length = differs < 0 ? wanted.length - at : differs;
            if (length < BLOCK) {
                at++;
                continue;
            }
            for (; at > written && from > 0 && wanted[at - 1] == earlier[from - 1]; length++) {
                at--;
                from--;
            }
            step(wanted, written, at, from, length, out);
            at += length;
            written = at;
        }
        if (written < wanted.length) {
            step(wanted, written, wanted.length, 0, 0, out);
        }
    }

    private static void step(byte[] wanted, int start, int end, int from, int length, DataOutput out)
            throws IOException {
        out.writeInt(end - start);
        out.write(wanted, start, end - start);
        out.writeInt(from);
        out.writeInt(length);
    }

    static byte[] read(byte[] earlier, DataInput in) throws IOException {
        byte[] result = new byte[in.readInt()];
        for (int at = 0; at < result.length; ) {
            int added = in.readInt();
            in.readFully(result, at, added);
            int from = in.readInt();
            int length = in.readInt();
            System.arraycopy(earlier, from, result, at + added, length);
            at += added + length;
        }
        return result;
    }

    private static int hash(byte[] bytes, int start) {
        int hash = 0;
        for (int at = start; at < start + BLOCK; at++) {
            hash = hash * FACTOR + bytes[at];
        }
        return hash;
    }

    private static int slot(int hash, int[] blocks) {
        return (hash * 0x9E3779B9) >>> (Integer.numberOfLeadingZeros(blocks.length) + 1);
    }
}
