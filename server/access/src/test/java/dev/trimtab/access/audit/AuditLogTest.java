package dev.trimtab.access.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.authz.Origin;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.Base;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.port.audit.AuditEvent.Action;
import dev.trimtab.core.port.audit.AuditEvent.Outcome;
import dev.trimtab.core.port.audit.AuditQuery;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How much of the record is kept, and how long. */
@Tag("rare")
class AuditLogTest {
    private static final Principal OLGA = new Principal("olga", Set.of("administrator"), "password");
    private static final int MIB = 1 << 20;

    @TempDir
    private Path folder;

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());

    private AuditLog open(int days, long bytes) throws IOException {
        return AuditLog.open(folder, new AuditSettings(days, bytes), (_, _, _) -> PolicyDecision.EVERYTHING, now::get);
    }

    private static void record(AuditLog audit, String what) {
        audit.record(new AuditEvent(OLGA, Action.CHANGE, what, Outcome.DONE));
    }

    private List<Path> files() throws IOException {
        try (var files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".jsonl"))
                    .sorted()
                    .toList();
        }
    }

    private static List<JsonNode> newest(AuditLog audit, int limit) {
        return audit.page(OLGA, before(Long.MAX_VALUE, limit)).events();
    }

    private static AuditQuery before(long number, int limit) {
        return new AuditQuery(number, limit, "", Optional.empty(), Optional.empty(), "", Instant.MIN, Instant.MAX);
    }

    @Test
    void fullFilesAreFollowedByOthersAndTheOldestGoWhenThereIsTooMuch() throws IOException {
        List<String> largest = Collections.nCopies(AuditEvent.WHAT_MAX, "x".repeat(AuditEvent.CHARACTERS_MAX));
        try (AuditLog audit = open(365, 40 * MIB)) {
            for (int i = 1; i <= 4000; i++) { // 80 MB
                audit.record(new AuditEvent(OLGA, Action.CHANGE, largest, largest.size(), Outcome.DONE, 0));
                if (i % 50 == 0) {
                    audit.page(OLGA, before(1, 1)); // has them written, and reads nothing
                }
            }

            long kept = 0;
            for (Path file : files()) {
                kept += Files.size(file);
            }
            assertThat(kept).isBetween(16L * MIB, 41L * MIB);
            assertThat(files()).hasSizeGreaterThan(1);
            assertThat(newest(audit, 750))
                    .extracting(event -> event.path("number").asInt())
                    .startsWith(4000, 3999, 3998)
                    .contains(3500)
                    .doesNotHaveDuplicates();
        }
        try (AuditLog audit = open(365, 40 * MIB)) {
            record(audit, "after a restart");
            assertThat(newest(audit, 1).getFirst().path("number").asInt()).isEqualTo(4001);
        }
    }

    @Test
    void whatIsOlderThanWantedGoesAlsoOnAServerWhereLittleHappens() throws IOException {
        try (AuditLog audit = open(2, 40 * MIB)) {
            record(audit, "first");
            newest(audit, 1);

            now.updateAndGet(time -> time.plus(Duration.ofDays(1)));
            record(audit, "a day later");
            assertThat(newest(audit, 10)).hasSize(2);
            assertThat(files()).hasSize(2);

            now.updateAndGet(time -> time.plus(Duration.ofHours(36)));
            record(audit, "two days later");
        }
        now.updateAndGet(time -> time.plus(Duration.ofDays(1)));
        try (AuditLog audit = open(2, 40 * MIB)) {
            record(audit, "three days later");

            assertThat(newest(audit, 10))
                    .extracting(event -> event.path("number").asInt())
                    .startsWith(4, 3)
                    .doesNotContain(1);
        }
    }

    @Test
    void clockThatJumpsAheadErasesNothingEvenAcrossRestarts() throws IOException {
        for (int start = 1; start <= 3; start++) {
            try (AuditLog audit = open(365, 40 * MIB)) {
                record(audit, "before");
                newest(audit, 1);
                now.updateAndGet(time -> time.plus(Duration.ofDays(400)));
                record(audit, "after");

                assertThat(newest(audit, 10)).hasSize(2 * start);
            }
        }
    }

    @Test
    void damagedLineStopsNeitherTheStartNorASearch() throws IOException {
        try (AuditLog audit = open(2, 40 * MIB)) {
            record(audit, "before");
        }
        Files.write(files().getFirst(), new byte[] {0, 0, -1, '}', '\n'}, StandardOpenOption.APPEND);

        try (AuditLog audit = open(2, 40 * MIB)) {
            record(audit, "after");

            assertThat(newest(audit, 10))
                    .extracting(event -> event.path("number").asInt())
                    .containsExactly(2, 1);
        }
    }

    private static AuditEvent refusal(String address, List<String> what) {
        var nobody = new Principal("", Set.of(), "", new Origin("rest", address));
        return new AuditEvent(nobody, Action.SIGN_IN, what, what.size(), Outcome.DENIED, 0);
    }

    @Test
    void refusalsPushNothingOutAndThoseBeyondTheirRoomAreCounted() throws IOException {
        List<String> largest = Collections.nCopies(AuditEvent.WHAT_MAX, "x".repeat(AuditEvent.CHARACTERS_MAX));
        try (AuditLog audit = open(10, 17 * MIB)) { // room for 1 MiB beside the newest file
            record(audit, "first");
            for (int day = 0; day < 4; day++) {
                for (int i = 0; i < 1000; i++) { // 20 MB
                    audit.record(refusal("192.0.2." + i % 3, largest));
                }
                audit.record(refusal("198.51.100.7", List.of("another")));
                newest(audit, 1);
                now.updateAndGet(time -> time.plus(Duration.ofDays(1)));
            }

            List<JsonNode> events = newest(audit, 1000);
            assertThat(events.getLast().at("/what/0").asText()).isEqualTo("first");
            assertThat(events)
                    .filteredOn(event -> event.at("/what/0").asText().equals("another"))
                    .hasSize(4);
            assertThat(events.getFirst().at("/what/0").asText())
                    .endsWith("more refusals of an unknown user at 192.0.2.0");
            int told = events.stream()
                    .mapToInt(event -> event.path("edge").asText().equals("server")
                            ? event.path("count").asInt()
                            : 1)
                    .sum();
            assertThat(told).isEqualTo(1 + 4 * 1001);
            assertThat(events).hasSizeLessThan(200);
        }
    }

    private static void commit(ConfigStore store, int transactions) {
        var target = new TargetId("acme");
        byte[] payload = """
                {"v":1,"time":"2026-01-01T00:00:00Z","principal":"olga","targets":{"acme":{"model":"m","version":"1.0.0",
                 "edits":[{"put":"/door/code","value":"swordfish"}]}}}""".getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < transactions; i++) {
            long last = store.lastIndex();
            Base base = last == 0 ? Base.NONE : new Base(new Revision(last), new UUID(0, last));
            store.commit(
                    List.of(new Append(new UUID(0, last + 1), Map.of(target, base), Map.of(), payload, List.of())));
        }
    }

    private static void recordTransactions(AuditLog audit, long... transactions) {
        for (long transaction : transactions) {
            audit.record(new AuditEvent(OLGA, Action.CHANGE, List.of("update"), 1, Outcome.DONE, transaction));
        }
    }

    /** The transactions of all events, the oldest first; a recovered one has a star. */
    private static String transactions(AuditLog audit) {
        return newest(audit, 100).reversed().stream()
                .map(event ->
                        event.path("transaction") + (event.path("recovered").asBoolean() ? "*" : ""))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void transactionsWhoseEventsWereLostGetOneAtTheNextStart(boolean hasMark) throws IOException {
        ConfigStore store = ConfigStore.inMemory();
        try (AuditLog audit = open(2, 40 * MIB)) {
            if (hasMark) {
                audit.follow(store);
            }
            commit(store, 6);
            recordTransactions(audit, 2, 1, 5, 4);
        }

        for (int start = 0; start < 2; start++) {
            try (AuditLog audit = open(2, 40 * MIB)) {
                audit.follow(store);
                assertThat(transactions(audit)).isEqualTo("2 1 5 4 3* 6*");
                assertThat(newest(audit, 1).getFirst().toString())
                        .contains("\"user\":\"olga\"", "replace acme /door/code", "2026-01-01T00:00:00Z")
                        .doesNotContain("swordfish");
            }
        }
    }

    @Test
    void transactionWhoseCallerGotNoOutcomeGetsAnEventWhileTheServerRuns() throws IOException {
        ConfigStore store = ConfigStore.inMemory();
        commit(store, 2); // as from a backup
        try (AuditLog audit = open(2, 40 * MIB)) {
            audit.follow(store);
            commit(store, 2);
            audit.complete();
            recordTransactions(audit, 4);

            audit.complete();

            assertThat(transactions(audit)).isEqualTo("4 3*");
        }
    }

    @Test
    void whatAnAdministratorDoesIsInTheFileAtOnceAlsoFromAnInterruptedThread() throws IOException {
        try (AuditLog audit = open(2, 40 * MIB)) {
            Thread.currentThread().interrupt();
            audit.record(new AuditEvent(OLGA, Action.ADMINISTER, "DELETE /api/v1/users/paul", Outcome.DONE));
            assertThat(Thread.interrupted()).isTrue();

            assertThat(files().getFirst()).content().contains("users/paul");
        }
    }
}
