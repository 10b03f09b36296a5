package dev.trimtab.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.store.raft.RaftConfigStore;
import dev.trimtab.store.raft.RaftSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The versions of devices that 0.9.0 has stored. */
@Tag("integration")
class StoredArchiveTest {
    @Test
    void versionsOpenAndServeAsBases(@TempDir Path temporary) throws IOException {
        Path data = Release.VERSION_0_9_0.unpackStored(temporary).resolve("delivery/data");
        var config = ServerConfig.parse(Map.of("data", data.toString()));
        try (var store = RaftConfigStore.open(
                RaftSettings.singleNode(data, config.dataKey().read()))) {
            var archive = new DeviceArchive(store, InstantSource.system());
            List<DeviceVersion> all =
                    archive.all(Instant.MIN, Instant.MAX, Long.MAX_VALUE).toList();

            assertThat(all)
                    .hasSize(Math.toIntExact(store.archive().lastIndex()))
                    .allSatisfy(version -> {
                        assertThat(version.isDoubted()).isFalse();
                        assertThat(version.login()).isEmpty();
                        assertThat(archive.versionAt(version.target(), 0, version.time()))
                                .contains(version);
                    });
            DeviceVersion last = all.getFirst();
            DeviceVersion.Configuration stored = archive.configuration(last);
            assertThat(stored.json()).isEqualTo("{\"radio:radio\":{\"name\":\"roof\",\"power\":10}}");

            assertThat(archive.accept(last)).isTrue();

            DeviceVersion copy =
                    archive.versionAt(last.target(), 0, Instant.MAX).orElseThrow();
            assertThat(copy.index()).isGreaterThan(last.index());
            assertThat(archive.configuration(copy)).isEqualTo(stored);
        }
    }
}
