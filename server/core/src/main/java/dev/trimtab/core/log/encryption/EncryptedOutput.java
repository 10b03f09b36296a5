package dev.trimtab.core.log.encryption;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.UUID;

/**
 * Encrypts what is written in frames: each knows its stream, its place there and whether it is the last one, so that none can be changed, moved
 * or left out.
 */
public final class EncryptedOutput extends OutputStream {
    private static final int FRAME_BYTES = 64 * 1024;

    private final DataKey key;
    private final String purpose;
    private final DataOutputStream to;
    private final byte[] frame = new byte[FRAME_BYTES];
    private int length;
    private long number;
    private boolean finished;

    EncryptedOutput(DataKey key, String purpose, OutputStream to) throws IOException {
        UUID stream = UUID.randomUUID();
        this.key = key;
        this.purpose = purpose + " " + stream;
        this.to = new DataOutputStream(to);
        this.to.writeLong(stream.getMostSignificantBits());
        this.to.writeLong(stream.getLeastSignificantBits());
    }

    static String purpose(String ofStream, long number, boolean isLast) {
        return ofStream + " " + number + (isLast ? " last" : "");
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        for (int done = 0; done < count; ) {
            if (length == FRAME_BYTES) {
                writeFrame(false);
            }
            int next = Math.min(count - done, FRAME_BYTES - length);
            System.arraycopy(bytes, offset + done, frame, length, next);
            length += next;
            done += next;
        }
    }

    private void writeFrame(boolean isLast) throws IOException {
        byte[] encrypted = key.encrypt(purpose(purpose, number, isLast), Arrays.copyOf(frame, length));
        to.writeBoolean(isLast);
        to.writeInt(encrypted.length);
        to.write(encrypted);
        length = 0;
        number++;
    }

    /** Writes the end; nothing more may be written. */
    public void finish() throws IOException {
        if (!finished) {
            finished = true;
            writeFrame(true);
            to.flush();
        }
    }

    @Override
    public void close() throws IOException {
        try (to) {
            finish();
        }
    }
}
