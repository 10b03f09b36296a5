package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Splitter;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.model.PathElement;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Remembers whose a deleted subscriber was, for as long as the usage exporter has its totals. Thread-safe. */
final class FormerCards {
    /** This month and the last. */
    private static final Duration KEPT = Duration.ofDays(62);

    /** By {@code DATABASE IMSI}: the time of the deletion, the target, the site and the card, with spaces between them. */
    private final Notes notes;

    FormerCards(Storage storage) throws IOException {
        this.notes = new Notes(storage, "former");
    }

    /** Call it before these subscribers are deleted. One that the database has not accepted for its target gets no note. */
    void note(ClientContext context, URI database, Collection<String> imsis) throws BackendUnavailableException {
        Map<String, String> added = new HashMap<>();
        for (String imsi : imsis) {
            ObjectKey key = Subscriber.key(database, imsi);
            context.accepted(key)
                    .flatMap(_ -> context.origin(key))
                    .ifPresent(card -> context.owner(key)
                            .ifPresent(target -> added.put(
                                    database + " " + imsi,
                                    "%d %s %s %s"
                                            .formatted(
                                                    Instant.now().getEpochSecond(),
                                                    target,
                                                    name(card.elements().getFirst()),
                                                    name(card.elements().getLast())))));
        }
        notes.removeIf(key -> notes.get(key).filter(FormerCards::isOver).isPresent());
        notes.putAll(added);
    }

    private static String name(PathElement entry) {
        return String.join("", entry.keys().values());
    }

    private static boolean isOver(String note) {
        return Instant.ofEpochSecond(Long.parseLong(note.substring(0, note.indexOf(' '))))
                .plus(KEPT)
                .isBefore(Instant.now());
    }

    /** Adds the last {@code target}, {@code site} and {@code card} of each deleted subscriber of a database, by its IMSI. */
    void report(URI database, ObjectNode former) {
        String prefix = database + " ";
        notes.all().forEach((key, note) -> {
            if (key.startsWith(prefix) && !isOver(note)) {
                List<String> words = Splitter.on(' ').splitToList(note);
                former.putObject(key.substring(prefix.length()))
                        .put("target", words.get(1))
                        .put("site", words.get(2))
                        .put("card", words.get(3));
            }
        });
    }
}
