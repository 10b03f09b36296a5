package dev.trimtab.app.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.encryption.DataKey;
import dev.trimtab.core.log.encryption.FileKeys;
import dev.trimtab.core.log.encryption.Keyring;
import dev.trimtab.store.keys.ExposedKeys;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class NewKeyCheckTest {
    @Test
    void keyOfARoutineChangeIsNoNewKey() {
        FileKeys file = FileKeys.random().withNewKey();
        try (var store = ConfigStore.inMemory()) {
            var check =
                    new NewKeyCheck(Keyring.of(DataKey.random(), Instant.EPOCH, file, _ -> {}), new ExposedKeys(store));

            assertThat(check.objection(file.id(), Instant.ofEpochSecond(3600))).isEmpty();
            assertThat(check.objection(file.id(), Instant.ofEpochSecond(3601)).orElseThrow())
                    .contains("more than an hour");
        }
    }
}
