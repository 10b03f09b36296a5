package dev.trimtab.adapter.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalTest {
    private final Path file;
    private final Journal journal;

    JournalTest(@TempDir Path folder) throws IOException {
        file = folder.resolve("journal");
        journal = new Journal(file);
        journal.write("+a", () -> "a");
        journal.write("+b", () -> "a b");
    }

    @Test
    void changeThatACrashCutOffAnywhereIsNotThereAndHarmsNoLaterOne() throws IOException {
        int before = (int) Files.size(file);
        journal.write("+ü", () -> "a b ü");
        byte[] whole = Files.readAllBytes(file);

        for (int length = before; length < whole.length - 1; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            var restarted = new Journal(file);
            assertThat(restarted.read()).containsExactly("a", "+b");
            restarted.write("+d", () -> "a b d");
            assertThat(restarted.read()).containsExactly("a b d");
        }
    }

    @Test
    void damageBeforeTheEndIsNotTakenForACrash() throws IOException {
        journal.write("+c", () -> "a b c");

        Files.writeString(file, Files.readString(file).replace("+b", "+x"));

        assertThatIOException().isThrownBy(journal::read).withMessageEndingWith("is damaged in line 2");
    }

    @Test
    void fileBeginsAnewWhenTheChangesOutweighIt() throws IOException {
        journal.write("c".repeat(40_000), () -> "not yet");
        journal.write("d".repeat(40_000), () -> "everything");

        assertThat(journal.read()).containsExactly("everything");
    }

    @Test
    void fileBeginsAnewAfterAFailure() throws IOException {
        Files.delete(file);
        assertThatIOException().isThrownBy(() -> journal.write("+c", () -> "a b c"));

        journal.write("+d", () -> "a b d");

        assertThat(journal.read()).containsExactly("a b d");
    }
}
