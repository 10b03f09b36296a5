package dev.trimtab.store.raft;

import static dev.trimtab.core.log.ConfigStoreContract.LEAF_1;
import static dev.trimtab.core.log.ConfigStoreContract.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.trimtab.core.log.encryption.FileKeys;
import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.core.runtime.StartException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What stops a start, what is said, and that nothing is made worse. */
@Tag("rare")
class StoreStartTest {
    private static final int ENTRIES = 10;

    @TempDir
    private Path folder;

    @Test
    void testsRunWithExactlyTheOpensThatTheServerAsksFor() {
        List<String> arguments = ManagementFactory.getRuntimeMXBean().getInputArguments();

        assertThat(arguments.stream().filter(argument -> argument.startsWith("--add-opens")))
                .containsExactlyInAnyOrderElementsOf(RequiredOpens.list().stream()
                        .map(open -> "--add-opens=" + open + "=ALL-UNNAMED")
                        .toList());
    }

    @Test
    void folderThatAnotherStoreHasOpenIsRefused() {
        try (var _ = open()) {
            assertThatExceptionOfType(StartException.class)
                    .isThrownBy(this::open)
                    .withMessageContaining("in use by another server");
        }

        open().close();
    }

    @Test
    void folderThatIsEncryptedWithAnotherKeyIsRefusedAndLeftAsItIs() throws IOException {
        open().close();
        byte[] log = Files.readAllBytes(segment());

        assertThatExceptionOfType(StartException.class)
                .isThrownBy(() -> RaftConfigStore.open(TestSettings.singleNode(folder, FileKeys.random())))
                .withMessageContaining("is encrypted with another key");

        assertThat(segment()).hasBinaryContent(log);
    }

    @Test
    void folderOfAnUnknownFormatIsRefused() throws IOException {
        open().close();
        Files.writeString(folder.resolve("FORMAT"), "trimtab-store 99\n");

        assertThatExceptionOfType(StartException.class)
                .isThrownBy(this::open)
                .withMessageContaining("is of format 'trimtab-store 99', this version reads 'trimtab-store 9'");
    }

    @Test
    void folderThatIsAFileIsRefused() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "");

        assertThatExceptionOfType(StartException.class)
                .isThrownBy(() -> RaftConfigStore.open(TestSettings.singleNode(file, TestKey.KEY)))
                .withMessageContaining("cannot be written");
    }

    @Test
    void folderThatCannotBeWrittenIsRefused() throws IOException {
        Path readOnly = Files.createDirectory(folder.resolve("read-only"));
        Files.setPosixFilePermissions(readOnly, PosixFilePermissions.fromString("r-xr-xr-x"));
        assumeThat(Files.isWritable(readOnly))
                .as("the super-user writes anywhere")
                .isFalse();

        assertThatExceptionOfType(StartException.class)
                .isThrownBy(() -> RaftConfigStore.open(TestSettings.singleNode(readOnly, TestKey.KEY)))
                .withMessageContaining("cannot be written: permission denied");
    }

    @Test
    void damagedEntryInTheMiddleStopsTheStartAndChangesNothing() throws IOException {
        fill();
        byte[] log = Files.readAllBytes(segment());
        log[endOfData(log) / 2] ^= 1;
        Files.write(segment(), log);

        assertThatExceptionOfType(StartException.class)
                .isThrownBy(this::open)
                .withMessageContaining("the log is damaged")
                .withMessageContaining("trimtab-1.log");
        assertThat(Files.readAllBytes(segment())).isEqualTo(log);
    }

    @Test
    void oneWrongBitInTheLastEntryIsDamageAndNotATornWrite() throws IOException {
        fill();
        byte[] log = Files.readAllBytes(segment());
        log[endOfData(log) - 3] ^= 1;
        Files.write(segment(), log);

        assertThatExceptionOfType(StartException.class).isThrownBy(this::open).withMessageContaining("damaged");
        assertThat(Files.readAllBytes(segment())).isEqualTo(log);
    }

    @Test
    void garbageInPlaceOfTheHeaderStopsTheStart() throws IOException {
        fill();
        byte[] log = Files.readAllBytes(segment());
        new Random(1).nextBytes(log);
        Files.write(segment(), log);

        assertThatExceptionOfType(StartException.class)
                .isThrownBy(this::open)
                .withMessageContaining("its header is wrong");
    }

    @Test
    void lastEntryThatACrashCutOffIsDroppedAndTheStoreGoesOn() throws IOException {
        fill();
        byte[] log = Files.readAllBytes(segment());
        int end = endOfData(log);
        writeTornEntry(log, end);
        Files.write(segment(), log);

        for (int restart = 0; restart < 2; restart++) {
            try (var store = open()) {
                assertThat(store.lastIndex()).isEqualTo(ENTRIES + restart);
                store.commit(List.of(append(LEAF_1, ENTRIES + restart, "next")));
            }
        }
    }

    @Test
    void fewEntriesBehindALostSectorAreDroppedWithItAndManyAreDamage() throws IOException {
        fill();
        try (var store = open()) {
            for (int i = ENTRIES; i < 3 * ENTRIES; i++) {
                store.commit(List.of(append(LEAF_1, i, "payload-" + "x".repeat(100))));
            }
        }
        byte[] log = Files.readAllBytes(segment());
        Files.write(segment(), withoutSector(log, 2));
        assertThatExceptionOfType(StartException.class).isThrownBy(this::open).withMessageContaining("damaged");

        Files.write(segment(), withoutSector(log, endOfData(log) / 512 - 2));

        try (var store = open()) {
            assertThat(store.lastIndex()).isBetween(2L * ENTRIES, 3L * ENTRIES - 1);
            store.commit(List.of(append(LEAF_1, store.lastIndex(), "next")));
        }
    }

    private static byte[] withoutSector(byte[] log, int sector) {
        byte[] lost = log.clone();
        Arrays.fill(lost, sector * 512, (sector + 1) * 512, (byte) 0);
        return lost;
    }

    @Test
    void lostLastPartOfTheFileIsACutAndNotDamage() throws IOException {
        fill();
        byte[] log = Files.readAllBytes(segment());
        int end = endOfData(log);
        writeTornEntry(log, end);
        Files.write(segment(), Arrays.copyOf(log, end + 100));

        try (var store = open()) {
            assertThat(store.lastIndex()).isEqualTo(ENTRIES);
        }
    }

    @Test
    @Tag("slow") // Atomix waits 10 s between a snapshot and the compaction
    void damagedOrMissingFileBehindTheLogStopsTheStart() throws Exception {
        var bounds = new RaftSettings.Bounds(64 * 1024, 256 * 1024, 64 * 1024, 8);
        try (var store = open(bounds)) {
            for (int i = 0; i < 20; i++) {
                store.commit(List.of(append(LEAF_1, i, new byte[40_000])));
            }
            store.compact().get(60, TimeUnit.SECONDS);
        }
        Path transactions = folder.resolve("transactions");
        Path moved = Files.move(transactions, folder.resolve("moved"));
        assertThatExceptionOfType(StartException.class)
                .isThrownBy(() -> open(bounds))
                .withMessageContaining("transactions does not have transaction 20");
        Files.delete(transactions);
        Files.move(moved, transactions);

        Path snapshot = file(".snapshot");
        byte[] bytes = Files.readAllBytes(snapshot);
        bytes[bytes.length / 2] ^= 1;
        Files.write(snapshot, bytes);

        assertThatExceptionOfType(StartException.class)
                .isThrownBy(() -> open(bounds))
                .withMessageContaining("the snapshot is damaged");
        assertThat(Files.readAllBytes(snapshot)).isEqualTo(bytes);

        Files.delete(snapshot);
        assertThatExceptionOfType(StartException.class)
                .isThrownBy(() -> open(bounds))
                .withMessageContaining("no complete snapshot reaches up to it");
    }

    /** The header and the first page of an entry of 20,000 bytes, as a power cut leaves it. */
    private static void writeTornEntry(byte[] log, int at) {
        log[at + 2] = 20_000 >> 8;
        log[at + 3] = (byte) (20_000 & 0xff);
        Arrays.fill(log, at + 4, at + 4096, (byte) 7);
    }

    private void fill() {
        try (var store = open()) {
            for (int i = 0; i < ENTRIES; i++) {
                store.commit(List.of(append(LEAF_1, i, "payload-" + "x".repeat(100))));
            }
        }
    }

    private Path segment() throws IOException {
        return file("trimtab-1.log");
    }

    private Path file(String suffix) throws IOException {
        try (var files = Files.list(folder.resolve("raft"))) {
            List<Path> found =
                    files.filter(file -> file.toString().endsWith(suffix)).collect(Collectors.toList());
            assertThat(found).hasSize(1);
            return found.getFirst();
        }
    }

    private static int endOfData(byte[] log) {
        int end = log.length;
        while (log[end - 1] == 0) {
            end--;
        }
        return end;
    }

    private RaftConfigStore open() {
        return open(RaftSettings.Bounds.DEFAULT);
    }

    private RaftConfigStore open(RaftSettings.Bounds bounds) {
        return RaftConfigStore.open(TestSettings.singleNode(folder, TestKey.KEY).withBounds(bounds));
    }

    @Test
    void keyringOutlastsALostFormatFile(@TempDir Path other) throws IOException {
        String key;
        try (var data = DataFolder.open(other, TestKey.KEY)) {
            key = data.keyring().active().id();
        }
        Files.delete(other.resolve("FORMAT"));

        try (var data = DataFolder.open(other, TestKey.KEY)) {
            assertThat(data.keyring().active().id()).isEqualTo(key);
        }
    }
}
