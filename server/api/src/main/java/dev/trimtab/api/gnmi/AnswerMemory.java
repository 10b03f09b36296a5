package dev.trimtab.api.gnmi;

import dev.trimtab.engine.memory.WorkingMemory;
import dev.trimtab.proto.gnmi.Update;
import java.io.ByteArrayOutputStream;

/** Reserves memory for the answer to one Get while it grows. Not thread-safe. */
final class AnswerMemory {
    /** The objects of an update and of its path. */
    private static final long UPDATE_BYTES = 700;

    private final WorkingMemory memory;
    private long bytes;

    AnswerMemory(WorkingMemory memory) {
        this.memory = memory;
    }

    /** Counts an update whose value is in the configuration already, or was counted as {@link #json}. */
    Update counted(Update update) {
        add(UPDATE_BYTES + update.getSerializedSize());
        return update;
    }

    /** A buffer that counts what is written to it. */
    ByteArrayOutputStream json() {
        return new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] more, int offset, int length) {
                add((long) WorkingMemory.COPIES * length);
                super.write(more, offset, length);
            }
        };
    }

    private void add(long more) {
        bytes += more;
        memory.need(bytes);
    }
}
