package dev.trimtab.access.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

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
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Audit logs in folders that copy each other. */
class AuditCopierTest {
    private static final Principal OLGA = new Principal("olga", Set.of("administrator"), "password");
    private static final AuditSettings SETTINGS = new AuditSettings(365, 32 << 20);
    private static final AuditQuery ALL =
            new AuditQuery(Long.MAX_VALUE, 1000, "", Optional.empty(), Optional.empty(), "", Instant.MIN, Instant.MAX);

    @TempDir
    private Path folder;

    private final ConfigStore store = ConfigStore.inMemory();
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    private long term;

    private record Node(String name, Path audit, InstantSource clock) implements AuditPeers.Peer {
        @Override
        public AuditOffer offer(boolean isRecent) throws IOException {
            if (Files.notExists(audit)) {
                throw new IOException("no answer");
            }
            return AuditOffer.of(audit, name, isRecent, clock.instant());
        }

        @Override
        public AuditOffer.Piece read(AuditOffer.Place place) throws IOException {
            return place.read(audit);
        }
    }

    /** The first one leads. None answers a search. */
    private record Peers(List<Peer> others) implements AuditPeers {
        @Override
        public List<AuditMerge.Part> search(AuditFilter filter) {
            return others.stream()
                    .map(peer -> AuditMerge.Part.unreachable(peer.name()))
                    .toList();
        }

        @Override
        public Optional<Peer> leader() {
            return others.stream().findFirst();
        }
    }

    private AuditCopier copier(String name, AuditSettings settings, String... others) {
        var peers = new Peers(Stream.of(others)
                .<AuditPeers.Peer>map(other -> new Node(other, folder.resolve(other), now::get))
                .toList());
        return new AuditCopier(folder.resolve(name), settings, peers, now::get);
    }

    private AuditLog lead(String name, String... others) throws IOException {
        pass(Duration.ofSeconds(1));
        AuditLog audit =
                AuditLog.open(folder.resolve(name), SETTINGS, (_, _, _) -> PolicyDecision.EVERYTHING, now::get);
        audit.follow(store, OwnTerms.in(folder.resolve(name)));
        audit.shareThrough(copier(name, SETTINGS, others));
        audit.lead(name, ++term);
        return audit;
    }

    private Instant pass(Duration time) {
        return now.updateAndGet(before -> before.plus(time));
    }

    /** It is in the file on return. */
    private void record(AuditLog audit, String what, long transaction) throws IOException {
        pass(Duration.ofSeconds(1));
        audit.record(new AuditEvent(OLGA, Action.CHANGE, List.of(what), 1, Outcome.DONE, transaction));
        audit.offer();
    }

    private long commit() {
        long last = store.lastIndex();
        Base base = last == 0 ? Base.NONE : new Base(new Revision(last), new UUID(0, last));
        byte[] payload = """
                {"v":1,"time":"%s","principal":"olga","targets":{"acme":{"model":"m","version":"1.0.0",
                 "edits":[{"put":"/door","value":1}]}}}""".formatted(pass(Duration.ofSeconds(1))).getBytes(StandardCharsets.UTF_8);
        store.commit(List.of(new Append(new UUID(0, last + 1), Map.of(new TargetId("acme"), base), Map.of(), payload)));
        return last + 1;
    }

    private static List<String> found(AuditLog audit) {
        return audit.page(OLGA, ALL).events().reversed().stream()
                .map(event -> event.at("/what/0").asText())
                .toList();
    }

    @Test
    void eventsOfALostLeaderAreFoundAsFarAsTheyWereCopiedAndItsLastTransactionsAreRecovered() throws IOException {
        try (AuditLog a = lead("a")) {
            record(a, "copied", commit());
            copier("b", SETTINGS, "a").copyFromLeader();
            Instant copied = now.get();
            record(a, "not copied", commit());
            Files.move(folder.resolve("a"), folder.resolve("away"));

            try (AuditLog b = lead("b", "a")) {
                b.takeOver();

                assertThat(found(b)).containsExactly("copied", "replace acme /door");
                assertThat(b.page(OLGA, ALL).missing()).singleElement().satisfies(gap -> {
                    assertThat(gap.node()).isEqualTo("a");
                    assertThat(gap.since()).isBetween(copied.minusSeconds(1), copied);
                    assertThat(gap.until()).isEqualTo(now.get());
                });
            }
            Files.move(folder.resolve("away"), folder.resolve("a"));
        }

        try (AuditLog b = lead("b", "a")) {
            b.takeOver();

            assertThat(found(b)).as("the node is back").containsExactly("copied", "not copied");
            assertThat(b.page(OLGA, ALL).missing()).isEmpty();
        }
    }

    @Test
    void formerLeaderIsCopiedToTheEndOfItsTermBeforeItIsRemoved() throws IOException {
        CompletableFuture<Void> copying;
        try (AuditLog a = lead("a")) {
            record(a, "early", commit());
            AuditCopier copier = copier("b", SETTINGS, "away", "a");
            copier.copyBeforeRemoval("away");
            copying = CompletableFuture.runAsync(() -> copier.copyBeforeRemoval("a"));
            await().until(() -> !NodeLog.copies(folder.resolve("b")).isEmpty());
            record(a, "last", commit());
        }
        copying.join();

        try (AuditLog b = lead("b")) {
            b.takeOver();

            assertThat(found(b)).containsExactly("early", "last");
            assertThat(b.page(OLGA, ALL).missing()).isEmpty();
        }
    }

    @Test
    void nothingIsRecoveredWhileAMemberThatWasNeverCopiedIsAway() throws IOException {
        commit();
        try (AuditLog b = lead("b", "a")) {
            b.takeOver();
            assertThat(found(b)).isEmpty();
        }

        try (AuditLog b = lead("b")) {
            b.takeOver();
            assertThat(found(b)).as("it was removed").containsExactly("replace acme /door");
            assertThat(b.page(OLGA, ALL).missing()).extracting(AuditGap::node).containsExactly("");
        }
    }

    @Test
    void copyIsKeptWhenItsOriginalLosesItsEndAndGoesOn() throws IOException {
        try (AuditLog a = lead("a")) {
            record(a, "one", 0);
            record(a, "two", 0);
        }
        copier("b", SETTINGS, "a").copyFromAll();
        Path file = AuditFiles.file(folder.resolve("a"), 1);
        Files.writeString(file, Files.readAllLines(file).getFirst() + "\n");
        try (AuditLog a = lead("a")) {
            record(a, "three", 0);
        }

        try (AuditLog b = lead("b", "a")) {
            b.takeOver();
            assertThat(found(b)).containsExactly("one", "two", "three");
        }
    }

    @Test
    void eventsThatAreMissingBetweenOthersAreToldAndAClockThatWasAheadHidesNone() throws IOException {
        try (AuditLog a = lead("a")) {
            for (String what : List.of("one", "two", "three")) {
                record(a, what, 0);
                pass(Duration.ofDays(1));
            }
            pass(Duration.ofDays(-3));
            record(a, "four", 0);
            Files.delete(AuditFiles.file(folder.resolve("a"), 2));

            var newest = new AuditQuery(
                    Long.MAX_VALUE,
                    1,
                    "",
                    Optional.empty(),
                    Optional.empty(),
                    "",
                    now.get().plusSeconds(3600),
                    Instant.MAX);
            assertThat(a.page(OLGA, newest).events()).hasSize(1);
            assertThat(a.page(OLGA, ALL).missing())
                    .singleElement()
                    .satisfies(gap -> assertThat(
                                    Duration.between(gap.since(), gap.until()).toDays())
                            .isEqualTo(2));
        }
    }

    @Test
    void copiesAreTheNewestFilesThatFitAndGoWithTheirAge() throws IOException {
        Path original = NodeLog.own(folder.resolve("a")).folder();
        for (int first = 1; first <= 4; first++) {
            Path file = Files.writeString(AuditFiles.file(original, first), "x".repeat(AuditOffer.PIECE_BYTES_MAX + 7));
            Files.setLastModifiedTime(file, FileTime.from(pass(Duration.ofDays(1))));
        }
        AuditCopier copier = copier("b", new AuditSettings(10, 2 << 20), "a");

        copier.copyFromAll();

        NodeLog copy = NodeLog.copies(folder.resolve("b")).getFirst();
        assertThat(copy.files()).map(AuditFiles::first).containsExactly(4L, 3L);
        assertThat(copy.file(4)).hasSameBinaryContentAs(AuditFiles.file(original, 4));
        Files.move(original, folder.resolve("lost"));
        Instant copied = pass(Duration.ZERO);
        pass(Duration.ofDays(400));
        copier.copyFromAll();
        copier("b", new AuditSettings(10, 2 << 20), "a").copyFromAll();
        assertThat(copy.files()).as("the clock may be wrong").hasSize(2);

        Files.setLastModifiedTime(copy.file(3), FileTime.from(copied.minus(Duration.ofDays(10))));
        AuditCopier restarted = copier("b", new AuditSettings(10, 2 << 20), "a");
        await().untilAsserted(() -> {
            restarted.copyFromAll();
            assertThat(copy.files()).map(AuditFiles::first).containsExactly(4L);
        });
    }

    @Test
    void nothingButFilesOfEventsIsHandedOut() {
        assertThatIllegalArgumentException().isThrownBy(() -> new AuditOffer.Place("../..", 1, 0).read(folder));
    }
}
