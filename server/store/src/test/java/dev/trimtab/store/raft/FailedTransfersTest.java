package dev.trimtab.store.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedTransfersTest {
    @TempDir
    private Path folder;

    /** As Ratis does it. */
    private void receive(String transfer, String file) throws IOException {
        FileUtils.createDirectories(folder.resolve(transfer).toFile());
        Files.writeString(
                Files.createDirectories(folder.resolve(transfer + "/snapshot-1-9"))
                        .resolve(file),
                "chunk");
    }

    @Test
    void stalledTransferIsDeletedAndCannotGoOnWithoutItsBeginning() throws IOException {
        var transfers = new FailedTransfers(folder);
        receive("snapshot-stalled", "state");
        receive("snapshot-running", "state");
        transfers.deleteStalled();
        receive("snapshot-running", "keyring");
        transfers.deleteStalled();

        assertThat(folder.resolve("snapshot-running/snapshot-1-9/state")).exists();
        assertThat(folder.resolve("snapshot-stalled")).isEmptyFile();
        assertThatIOException().isThrownBy(() -> receive("snapshot-stalled", "keyring"));
    }
}
