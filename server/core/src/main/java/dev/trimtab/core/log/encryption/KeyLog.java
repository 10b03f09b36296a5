package dev.trimtab.core.log.encryption;

import java.io.IOException;
import java.io.UncheckedIOException;

/** What the leader needs of the log to change the data key. Its methods fail as a commit does. */
public interface KeyLog {
    Keyring keyring();

    /** Whether the disk is too full for {@link #publish}. */
    default boolean isDiskShort() {
        return false;
    }

    /** Gives all members a later version of the keyring. */
    void publish(WrappedKeyring changed);

    /** Appends entries that change nothing, until every member can delete the files of the log that it has now. */
    void fillLog() throws IOException;

    /** For a store in memory. */
    static KeyLog inMemory() {
        Keyring keyring = Keyring.inMemory();
        return new KeyLog() {
            @Override
            public Keyring keyring() {
                return keyring;
            }

            @Override
            public void publish(WrappedKeyring changed) {
                try {
                    keyring.adopt(changed);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }

            @Override
            public void fillLog() {
                // It has no files.
            }
        };
    }
}
