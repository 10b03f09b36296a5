package dev.trimtab.adapter.kit.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.Journal;
import dev.trimtab.model.Path;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedgerTest {
    private static final URI SYSTEM = URI.create("http://one");
    private static final ObjectKind LAMP = new ObjectKind(1, "lamp", true);
    private static final ObjectKey KITCHEN = new ObjectKey(LAMP, SYSTEM, "kitchen");
    private static final ObjectNode FOUND =
            JsonNodeFactory.instance.objectNode().put("count", 9);
    private static final WantedObject WANTED = new WantedObject(
            KITCHEN,
            SYSTEM,
            Path.parse("/room[name=kitchen]"),
            JsonNodeFactory.instance.objectNode().put("count", 1));

    @TempDir
    private java.nio.file.Path folder;

    private Instant now = Instant.parse("2026-12-24T12:00:00Z");

    /** The ledger as an adapter finds it that starts now. */
    private Ledger open() throws IOException {
        return new Ledger(new LedgerFile(folder.resolve("house.ledger"), List.of(LAMP)), () -> now);
    }

    @Test
    void anEntryThatAReleaseWroteHasNoIdentifierAndCanGetOne() throws IOException {
        new Journal(folder.resolve("house.ledger"))
                .write("", () -> """
                [{"kind":"lamp","endpoint":"%s","name":"%s","system":"%s","origin":"/","accepted":{},"settled":{}}]\
                """.formatted(KITCHEN.endpoint(), KITCHEN.name(), SYSTEM));
        Ledger ledger = open();
        assertThat(ledger.present(SYSTEM)).containsExactly(KITCHEN);
        assertThat(ledger.identifier(KITCHEN)).isEmpty();

        ledger.identify(KITCHEN, IntNode.valueOf(7));
        ledger.save();

        assertThat(open().identifier(KITCHEN)).contains(IntNode.valueOf(7));
    }

    @Test
    void whatWasAnsweredAndDeletedIsForgottenAtOnce() throws IOException {
        Ledger ledger = open();
        ledger.claim(List.of(WANTED), Map.of());
        ledger.noteAccepted(WANTED);

        ledger.noteGone(SYSTEM, KITCHEN);

        assertThat(ledger.known()).isEmpty();
    }

    @Test
    void whatWasUnderWayWhenTheAdapterDiedMayArriveFiveMinutesAfterTheSystemIsHeardAgain() throws IOException {
        Ledger before = open();
        before.claim(List.of(WANTED), Map.of());
        before.save();

        Ledger ledger = open();
        now = now.plus(Duration.ofDays(1));
        ledger.noteGone(SYSTEM, KITCHEN);

        assertThat(ledger.gone(SYSTEM)).containsExactly(KITCHEN);
        assertThat(ledger.presentSystems()).isEmpty();
        now = now.plus(Requests.LATE_MAX).minusMillis(1);
        ledger.tidy();
        assertThat(ledger.knows(KITCHEN)).isTrue();
        now = now.plusMillis(1);
        ledger.tidy();
        assertThat(ledger.knows(KITCHEN)).isFalse();
    }

    @Test
    void whatArrivesLateIsTheAdaptersOwn() throws IOException {
        Ledger ledger = open();
        ledger.claim(List.of(WANTED), Map.of());
        ledger.noteLost(KITCHEN);
        ledger.noteGone(SYSTEM, KITCHEN);

        ledger.doubt(KITCHEN);

        assertThat(ledger.present(SYSTEM)).containsExactly(KITCHEN);
        assertThat(ledger.gone(SYSTEM)).isEmpty();
        assertThat(ledger.originals(SYSTEM)).isEmpty();
    }

    @Test
    void anObjectOfOthersIsBorrowedUntilAChangeWithItIsAccepted() throws IOException {
        Ledger before = open();
        before.claim(List.of(WANTED), Map.of(KITCHEN, FOUND));
        before.save();

        Ledger ledger = open();
        assertThat(ledger.originals(SYSTEM)).extracting(WantedObject::body).containsExactly(FOUND);
        assertThat(ledger.borrowed(KITCHEN)).contains(new LedgerEntry.Borrowed(FOUND, List.of(WANTED.body())));

        ledger.noteAccepted(WANTED);
        assertThat(ledger.originals(SYSTEM)).hasSize(1);
        ledger.settle(SYSTEM, Goal.whole(List.of(WANTED), Optional.empty()));
        assertThat(ledger.originals(SYSTEM)).isEmpty();
        assertThat(ledger.settled(SYSTEM)).containsExactly(WANTED);
    }
}
