package dev.trimtab.store.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TransactionService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("rare")
class ScheduledBackupsTest {
    private static final Instant NOON = Instant.parse("2026-11-21T12:00:00Z");
    private static final Authorizer ALLOW = (_, _, _) -> PolicyDecision.EVERYTHING;

    @TempDir
    private Path folder;

    private final ConfigStore store = ConfigStore.inMemory();
    private final Targets targets = new Targets(new ChangeFeed(1000));
    private Instant now = NOON;
    private boolean isDiskFull;
    private final Backups backups = new Backups(ALLOW, targets, TestKey.RING, List.of(() -> out -> {
        out.add("content", new byte[100_000]);
        if (isDiskFull) {
            throw new IOException("No space left on device");
        }
    }));
    private final TransactionService service = new TransactionService(
            store, TestModels.all(), Plugins.NONE, targets, ALLOW, () -> now, TransactionSettings.DEFAULT);
    private ScheduledBackups scheduled;

    @BeforeEach
    void start() {
        service.start();
        startOn(store);
    }

    @AfterEach
    void stop() {
        service.close();
        store.close();
    }

    private void restart() {
        startOn(store);
    }

    private void startOn(ConfigStore one) {
        scheduled = new ScheduledBackups(
                new BackupSchedule(folder, Duration.ofHours(1), 2), backups, one, targets, () -> now);
    }

    private List<String> filesAt(int minutes) throws IOException {
        now = NOON.plus(Duration.ofMinutes(minutes));
        scheduled.poll();
        try (var files = Files.list(folder)) {
            return files.map(file ->
                            file.getFileName().toString().replaceAll("trimtab-20261121T(\\d{4})00Z-\\w{8}.zip", "$1"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void takesOneEachIntervalAcrossRestartsAndKeepsTheNewest() throws IOException {
        assertThat(filesAt(0)).containsExactly("1200");
        restart();
        assertThat(filesAt(59)).containsExactly("1200");
        assertThat(filesAt(60)).containsExactly("1200", "1300");
        assertThat(filesAt(300)).containsExactly("1300", "1700");
    }

    @Test
    void serverOnAnEmptiedDataFolderLeavesTheEarlierBackups() throws IOException {
        filesAt(0);
        filesAt(60);
        try (ConfigStore empty = ConfigStore.inMemory()) {
            startOn(empty);
            assertThat(filesAt(61)).containsExactly("1200", "1300", "1301");
            filesAt(121);
            assertThat(filesAt(181)).containsExactly("1200", "1300", "1401", "1501");
        }
    }

    @Test
    void deletesWhatItLeftUnfinishedAndNoFileOfOthers() throws IOException {
        Files.createFile(folder.resolve("trimtab-before-upgrade.zip"));
        Files.createFile(folder.resolve("notes.unfinished"));
        Files.createFile(folder.resolve("trimtab-20260101T000000Z.zip.unfinished"));
        filesAt(0);
        filesAt(60);
        assertThat(filesAt(120)).containsExactly("1300", "1400", "notes.unfinished", "trimtab-before-upgrade.zip");
    }

    @Test
    void failureDeletesNothingIsShownAndIsRetried() throws IOException {
        filesAt(0);
        filesAt(60);
        isDiskFull = true;
        assertThat(filesAt(120)).containsExactly("1200", "1300");
        assertThat(scheduled.health().orElseThrow()).contains("No space left");
        isDiskFull = false;
        assertThat(filesAt(124)).containsExactly("1200", "1300");
        assertThat(filesAt(125)).containsExactly("1300", "1405");
        assertThat(scheduled.health()).isEmpty();
    }

    @Test
    void backupsFromTheFutureNeitherDelayNorDisplaceTheNextOne() throws IOException {
        filesAt(540);
        filesAt(600);
        assertThat(filesAt(0)).containsExactly("1200", "2200");
    }

    @Test
    void waitsForADownload() throws IOException {
        try (var _ = backups.beginIfFree().orElseThrow()) {
            assertThat(filesAt(0)).isEmpty();
            assertThat(scheduled.health()).isEmpty();
        }
        assertThat(filesAt(1)).containsExactly("1201");
    }
}
