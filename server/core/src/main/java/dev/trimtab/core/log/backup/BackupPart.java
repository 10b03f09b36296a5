package dev.trimtab.core.log.backup;

import java.io.IOException;

/** Something that a server keeps in its data folder and that belongs in a backup. Thread-safe. */
public interface BackupPart {
    /** Sees to it that nothing of what there is now is deleted until {@link Kept#close}. Returns soon. */
    Kept keep() throws IOException;

    /** Keeps its files from being deleted until it is closed. */
    interface Kept extends AutoCloseable {
        /** Writes the files as the data folder has them, or would have them at this moment. Others go on meanwhile. */
        void write(BackupWriter out) throws IOException;

        @Override
        default void close() {}
    }
}
