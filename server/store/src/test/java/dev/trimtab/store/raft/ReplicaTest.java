package dev.trimtab.store.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.log.CommitOutcome;
import dev.trimtab.core.log.ConfigStoreContract;
import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.model.TargetId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaTest {
    private static final long PROPOSER = 7;

    @Test
    void batchThatASnapshotDividesIsCommittedWholeAfterARestart(@TempDir Path folder) throws IOException {
        byte[] batch =
                StoreOperation.encodeBatch(List.of(ConfigStoreContract.append(new TargetId("leaf-1"), 0, "large")));
        int half = batch.length / 2;
        RaftSettings settings = TestSettings.singleNode(folder, TestKey.KEY);
        var snapshot = new ByteArrayOutputStream();
        try (var data = DataFolder.open(folder, TestKey.KEY)) {
            Replica before = Replica.open(data, settings);
            before.begin(data.origin());
            before.apply(1, PROPOSER, new StoreOperation.Stage(0, Arrays.copyOf(batch, half)));
            before.writeTo(1, new DataOutputStream(snapshot));
            before.close();

            Replica after = Replica.open(data, settings);
            after.readFrom(new DataInputStream(new ByteArrayInputStream(snapshot.toByteArray())));
            byte[] rest = Arrays.copyOfRange(batch, half, batch.length);
            StoreAnswer answer = after.apply(2, PROPOSER, new StoreOperation.CommitStaged(batch.length, rest));
            after.close();

            assertThat(answer.outcomes()).containsExactly(new CommitOutcome.Committed(1));
        }
    }
}
