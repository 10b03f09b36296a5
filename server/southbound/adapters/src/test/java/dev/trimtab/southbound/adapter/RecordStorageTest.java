package dev.trimtab.southbound.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.log.ConfigStore;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecordStorageTest {
    private final ConfigStore store = ConfigStore.inMemory();
    private final RecordStorage storage = new RecordStorage(store, "git/acme", 0);

    @Test
    void keepsLongKeysAndMoreThanOtherRecordsMay() throws IOException {
        String start = "k ü".repeat(300);
        String value = "v".repeat(9 << 20);
        Map<String, @Nullable String> entries = new HashMap<>();
        for (int i = 0; i < 8; i++) {
            entries.put(start + i, value);
        }

        storage.write(entries);
        storage.write(Collections.singletonMap(start + 0, null));

        assertThat(storage.read("k").keySet()).hasSize(7);
        assertThat(storage.read(start + 7).equals(Map.of(start + 7, value))).isTrue();
        assertThat(new RecordStorage(store, "git/acm", 0).read("")).isEmpty();
    }
}
