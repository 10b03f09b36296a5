package dev.trimtab.core.log;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.trimtab.engine.failure.FailureException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordsTest {
    private final byte[] mebibyte = new byte[Records.VALUE_BYTES_MAX];

    @Test
    void oneKindOfRecordsCannotTakeTheRoomOfAccountsAndLogouts() {
        String prefix = "samples/";
        var records = new Records();
        for (int i = 0; i < 4; i++) {
            List<RecordChange> change = List.of(RecordChange.create(prefix + i, mebibyte));
            records.checkBounds(change);
            records.change(change);
        }
        List<RecordChange> oneMore = List.of(RecordChange.create(prefix + "more", new byte[1]));

        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(() -> records.checkBounds(oneMore))
                .withMessageContaining("no room for more samples");
        assertThatNoException()
                .isThrownBy(() -> records.checkBounds(List.of(
                        RecordChange.create("accounts/by-name/ann", mebibyte),
                        RecordChange.create("ended-tokens/ann", mebibyte))));
        records.change(List.of(RecordChange.remove(records.find(prefix + 0).orElseThrow())));
        assertThatNoException().isThrownBy(() -> records.checkBounds(oneMore));
    }
}
