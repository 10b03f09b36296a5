package dev.trimtab.store.raft;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.UncheckedIOException;
import org.junit.jupiter.api.Test;

/** What is in a log must be read for as long as the log lives. */
class StoreOperationTest {
    @Test
    void entryOfALaterVersionIsRefused() {
        assertThatExceptionOfType(UncheckedIOException.class)
                .isThrownBy(() -> StoreOperation.decode(new byte[] {5, 1}))
                .withMessageContaining("entry of version 5, this server reads version 4");
    }
}
