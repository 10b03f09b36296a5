package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Keeps what others have edited in a subscriber through a change, also in a session that is switched off for a time. */
final class KeptEdits {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Of the sessions that left the document with edits: each as it was configured, and as it was found. */
    private final Map<Session, Session> absent = new LinkedHashMap<>();

    /** Reads what {@link #stored} has made. */
    KeptEdits(List<String> stored) {
        try {
            for (String text : stored) {
                JsonNode pair = JSON.readTree(text);
                absent.put(Session.of(pair.path(0)), Session.of(pair.path(1)));
            }
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> stored() {
        return absent.entrySet().stream()
                .map(pair -> JSON.createArrayNode()
                        .add(pair.getKey().json())
                        .add(pair.getValue().json())
                        .toString())
                .toList();
    }

    /** What a document is to have after a change. */
    Subscriber merge(Subscriber before, Subscriber after, Subscriber held) {
        absent.keySet()
                .removeIf(one ->
                        held.sessions().stream().anyMatch(other -> other.dnn().equals(one.dnn())));
        List<Session> added = after.sessions().stream()
                .filter(one -> one.in(before.sessions()).isEmpty())
                .toList();
        // An earlier attempt may have written the added ones.
        Subscriber seen = held.seenAs(before.with(
                Stream.concat(before.sessions().stream(), added.stream()).toList(), before.total()));
        List<Session> configured = new ArrayList<>(before.sessions());
        List<Session> found = new ArrayList<>(seen.sessions());
        absent.forEach((was, edited) -> {
            if (was.in(configured).isEmpty()
                    && added.stream().anyMatch(one -> one.dnn().equals(was.dnn()))) {
                configured.add(was);
                found.add(edited);
            }
        });
        Subscriber next = after.onto(seen.with(found, seen.total()), before.with(configured, before.total()));
        for (Session was : before.sessions()) {
            was.in(seen.sessions())
                    .filter(one -> !one.equals(was) && one.in(next.sessions()).isEmpty())
                    .ifPresent(edited -> absent.put(was, edited));
        }
        return after.isServedBy(held) ? next.with(after.sessions(), after.total()) : next;
    }
}
