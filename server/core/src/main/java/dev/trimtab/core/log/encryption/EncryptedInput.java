package dev.trimtab.core.log.encryption;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.UUID;

/** Reads what {@link EncryptedOutput} wrote. */
final class EncryptedInput extends InputStream {
    private static final int FRAME_BYTES_MAX = 1 << 20;

    private final Keyring key;
    private final String purpose;
    private final DataInputStream from;
    private byte[] frame = new byte[0];
    private int at;
    private long number;
    private boolean isLast;

    EncryptedInput(Keyring key, String purpose, InputStream from) throws IOException {
        this.key = key;
        this.from = new DataInputStream(from);
        this.purpose = purpose + " " + new UUID(this.from.readLong(), this.from.readLong());
    }

    @Override
    public int read() throws IOException {
        return hasMore() ? frame[at++] & 0xff : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int count) throws IOException {
        if (count == 0) {
            return 0;
        }
        if (!hasMore()) {
            return -1;
        }
        int next = Math.min(count, frame.length - at);
        System.arraycopy(frame, at, bytes, offset, next);
        at += next;
        return next;
    }

    private boolean hasMore() throws IOException {
        while (at == frame.length && !isLast) {
            readFrame();
        }
        return at < frame.length;
    }

    private void readFrame() throws IOException {
        try {
            isLast = from.readBoolean();
            int length = from.readInt();
            if (length < 0 || length > FRAME_BYTES_MAX) {
                throw new IOException("it is damaged: a frame of " + length + " bytes");
            }
            frame = key.decrypt(EncryptedOutput.purpose(purpose, number++, isLast), from.readNBytes(length));
            at = 0;
        } catch (EOFException e) {
            throw new IOException("its end is missing", e);
        }
    }

    @Override
    public void close() throws IOException {
        from.close();
    }
}
