package dev.trimtab.core.log.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyringTest {
    private final FileKeys old = FileKeys.random();
    private final FileKeys next = old.withNewKey();
    private final Keyring keyring = Keyring.of(DataKey.random(), Instant.EPOCH, old, _ -> {});

    private static Keyring start(Keyring saved, KeyWrapper file) throws IOException {
        Keyring opened = Keyring.open(WrappedKeyring.decode(saved.wrapped().encode()), file, _ -> {});
        opened.switchToOfferedKey();
        return opened;
    }

    @Test
    void replacedKeyNeverWrapsAgainEvenAfterItHasLeftTheFile() throws IOException {
        Keyring trimmed = start(start(keyring, next), new FileKeys(next.keys().subList(0, 1)));

        Keyring reordered = start(trimmed, next.wrappingWith(old.id()));

        assertThat(reordered.wrapped().wrapper()).isEqualTo(next.id());
        assertThat(reordered.offeredKey()).isEmpty();
    }

    @Test
    void nodeThatJoinsWithTheReplacedKeyOnTopTakesTheLeaders() throws IOException {
        Keyring joining = Keyring.of(DataKey.random(), Instant.EPOCH, next.wrappingWith(old.id()), _ -> {});

        joining.adopt(start(keyring, next).wrapped());

        assertThat(joining.wrapper().id()).isEqualTo(next.id());
        assertThat(joining.replacedKeys()).containsExactly(old.id());
    }

    @Test
    void entryFromBeforeASwitchDoesNotBringTheOldKeyBack() throws IOException {
        Keyring switched = start(keyring, next);

        switched.adopt(keyring.withNewKey(Instant.EPOCH, List.of()));

        assertThat(switched.entries()).hasSize(2);
        assertThat(switched.wrapper().id()).isEqualTo(next.id());
    }

    @Test
    void fullKeyringOpens() throws IOException {
        while (keyring.entries().size() < Keyring.KEYS_MAX) {
            keyring.adopt(keyring.withNewKey(
                    Instant.EPOCH,
                    Stream.generate(() -> DataKey.random().id()).limit(25).toList()));
        }

        assertThat(start(keyring, old).replacedKeys())
                .hasSize(Wrapping.REPLACED_MAX)
                .isEqualTo(keyring.replacedKeys());
    }
}
