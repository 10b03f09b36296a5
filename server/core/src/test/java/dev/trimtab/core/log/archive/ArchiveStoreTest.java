package dev.trimtab.core.log.archive;

import static dev.trimtab.core.transaction.TestServer.update;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.connections.AgeLimit;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.ArchiveLog;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.testing.Seed;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the archive stores, finds and deletes. It does not parse a configuration, so any text serves as one. */
class ArchiveStoreTest {
    private static final TargetId QUIET = new TargetId("quiet");
    private static final TargetId BUSY = new TargetId("busy");
    private final Instant start = Instant.now().truncatedTo(ChronoUnit.MILLIS);

    private final Random random = new Random(Seed.VALUE);
    private final TestServer server = new TestServer(TestModels.versions(
            "m", Map.of("1.0.0", "module m { namespace 'urn:m'; prefix m; leaf a { type string; } }")));
    private final ArchiveLog log = server.store().archive();
    private Duration passed = Duration.ZERO;
    private Duration clockError = Duration.ZERO;
    private final DeviceArchive archive = new DeviceArchive(server.store(), this::now);
    private final ArchiveRetention retention = new ArchiveRetention(
            server.store(),
            server.targets(),
            server.service().earlierTargets(),
            new AgeLimit(this::now, () -> passed.toNanos()));

    @BeforeEach
    void addTargets() {
        addTarget(QUIET);
        addTarget(BUSY);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void eachVersionIsFoundByItsTimeAsItWasStored() {
        List<String> lines = new ArrayList<>();
        var stored = new TreeMap<Instant, String>();
        for (int step = 0; step < 400; step++) {
            int place = random.nextInt(lines.size() + 1);
            switch (random.nextInt(20)) {
                case 0 -> lines.subList(place, lines.size()).clear();
                case 1 -> Collections.rotate(lines, place);
                case 2 -> lines.addAll(place, ports(random.nextInt(400)));
                case 3 -> add(QUIET, noise(10));
                default -> lines.add(place, noise(random.nextInt(40)));
            }
            String text = String.join(",", lines);
            stored.put(add(BUSY, text), text);
        }

        stored.forEach((time, text) -> {
            assertThat(at(BUSY, time.plusSeconds(1))).as("seed %d", Seed.VALUE).contains(text);
            assertThat(archive.after(BUSY, 0, time).map(DeviceVersion::time))
                    .isEqualTo(Optional.ofNullable(stored.higherKey(time)));
        });
        assertThat(at(BUSY, stored.firstKey().minusMillis(1))).isEmpty();
    }

    @Test
    void versionAndTextCostAboutTheirDifference() {
        List<String> ports = new ArrayList<>(ports(2000));
        for (int step = 0; step < 100; step++) {
            ports.set(random.nextInt(ports.size()), noise(8));
            add(BUSY, String.join(",", ports));
            archive.addText(BUSY, 0, "show", String.join("\n", ports));
            archive.addText(BUSY, 0, "show", String.join("\n", ports));
        }

        assertThat(log.lastIndex()).isEqualTo(200);
        assertThat(bytes() / 200).isLessThan(1000);
        assertThat(archive.of(BUSY, 0, Long.MAX_VALUE)).hasSize(100);
        assertThat(archive.textAt(BUSY, 0, Instant.MAX).map(DeviceText::text)).contains(String.join("\n", ports));
    }

    @Test
    void clockThatIsBehindDatesNoVersionBackwards() {
        Instant first = add(BUSY, "first");
        passed = passed.plusMinutes(30);
        retention.renewOld(archive);
        clockError = Duration.ofHours(-1);
        Instant second = add(BUSY, "second");
        clockError = Duration.ZERO;
        Instant third = add(BUSY, "third");

        assertThat(at(BUSY, first.plusSeconds(600))).contains("first");
        assertThat(archive.all(first, Instant.MAX, Long.MAX_VALUE).map(DeviceVersion::time))
                .containsExactly(third, second, first);
    }

    @Test
    void budgetTakesOnlyFromTheLargestDeviceAndSparesItsLastUndoubtedVersion() {
        server.commit(update(TargetId.SYSTEM, "/system/retention/archive-size", "1"));
        Instant quiet = add(QUIET, "first");
        add(QUIET, "second");
        Instant good = add(BUSY, "good");
        List<Instant> doubted = new ArrayList<>();
        for (int step = 0; step < 100; step++) {
            doubted.add(add(BUSY, noise(20_000), true));
            archive.addText(BUSY, 0, "show", noise(20_000));
            retention.deleteOld();
            assertThat(bytes()).isLessThan(1 << 20);
        }

        assertThat(at(QUIET, quiet)).contains("first");
        assertThat(at(BUSY, good)).contains("good");
        assertThat(archive.lastUndoubted(BUSY, 0, Instant.MAX).map(DeviceVersion::time))
                .contains(good);
        assertThat(at(BUSY, doubted.get(20))).as("no other version stands in").isEmpty();
        assertThat(at(BUSY, doubted.get(95))).isPresent();
        assertThat(archive.of(BUSY, 0, Long.MAX_VALUE))
                .allSatisfy(version ->
                        assertThat(archive.configuration(version).json()).isNotEmpty());
    }

    @Test
    void retentionKeepsWhatADeviceHadInItsPeriodAndTheBasesOfThat() {
        String ports = String.join(",", ports(500));
        var stored = new TreeMap<Instant, String>();
        archive.addText(QUIET, 0, "show", "text");
        add(QUIET, "never changes");
        for (int day = 0; day < 400; day++) {
            if (day % 20 == 0) {
                stored.put(add(BUSY, ports + day), ports + day);
            }
            passDays(1);
            Instant limit = now().minus(Duration.ofDays(90));
            if (day > 90) {
                assertThat(at(BUSY, limit)).contains(stored.floorEntry(limit).getValue());
            }
        }

        assertThat(at(BUSY, now().minus(Duration.ofDays(220)))).isEmpty();
        assertThat(log.firstIndex()).isGreaterThan(10);
        assertThat(at(QUIET, now())).contains("never changes");
        assertThat(archive.textAt(QUIET, 0, now())).isPresent();
    }

    @Test
    void lastUndoubtedVersionOutlastsTheRetentionUntilALaterOneIsAccepted() {
        Instant good = add(BUSY, "good");
        Instant empty = add(BUSY, "", true);
        passDays(300);
        assertThat(at(BUSY, good)).contains("good");

        assertThat(archive.accept(archive.versionAt(BUSY, 0, Instant.MAX).orElseThrow()))
                .isTrue();
        assertThat(archive.of(BUSY, 0, Long.MAX_VALUE).map(DeviceVersion::time)).containsExactly(empty, good);
        passDays(1);

        assertThat(archive.of(BUSY, 0, Long.MAX_VALUE).map(DeviceVersion::isDoubted))
                .containsExactly(false);
    }

    @Test
    void archiveOfARemovedTargetStaysUntilItsRemovalIsOld() {
        passed = Duration.ofDays(-80); // the server dates the removal with the real time
        add(QUIET, "stays");
        Instant last = add(BUSY, "last");
        passDays(80);
        server.commit(new Operation.Delete(TargetId.SYSTEM, Path.parse("/system/targets/target[name=busy]")));
        long removal = server.store().lastIndex();
        addTarget(BUSY);

        passDays(89);
        assertThat(at(BUSY, last)).contains("last");
        assertThat(retention.firstNeeded()).isEqualTo(removal);

        passDays(3);
        assertThat(at(BUSY, last)).isEmpty();
        assertThat(retention.firstNeeded()).isGreaterThan(removal);
    }

    private Instant now() {
        return start.plus(passed).plus(clockError);
    }

    private void passDays(int days) {
        for (int day = 0; day < days; day++) {
            passed = passed.plusDays(1);
            retention.renewOld(archive);
            retention.deleteOld();
        }
    }

    private void addTarget(TargetId target) {
        server.commit(update(
                TargetId.SYSTEM,
                "/system/targets/target[name=" + target + "]",
                "{\"model\":\"m\",\"version\":\"1.0.0\"}"));
    }

    private Instant add(TargetId target, String text) {
        return add(target, text, false);
    }

    private Instant add(TargetId target, String text, boolean isDoubted) {
        passed = passed.plusMinutes(1);
        archive.add(
                target,
                new DeviceVersion.Content(
                        new DeviceVersion.Configuration(text, List.of()),
                        archive.versionAt(target, 0, Instant.MAX)
                                .map(DeviceVersion::time)
                                .orElse(null),
                        new ModelId("m", "1.0.0"),
                        Revision.NONE,
                        false,
                        List.of(),
                        List.of(),
                        List.of(),
                        false,
                        isDoubted,
                        "noc",
                        List.of()));
        return archive.versionAt(target, 0, Instant.MAX).orElseThrow().time();
    }

    private Optional<String> at(TargetId target, Instant time) {
        return archive.versionAt(target, 0, time)
                .map(version -> archive.configuration(version).json());
    }

    private List<String> ports(int count) {
        return IntStream.range(0, count)
                .mapToObj(port -> "{name: eth" + port + ", enabled: true, mtu: 9000, description: " + noise(4) + "}")
                .toList();
    }

    private String noise(int bytes) {
        byte[] content = new byte[bytes];
        random.nextBytes(content);
        return HexFormat.of().formatHex(content);
    }

    private long bytes() {
        return log.read(1, Integer.MAX_VALUE).stream()
                .mapToLong(entry -> entry.payload().length)
                .sum();
    }
}
