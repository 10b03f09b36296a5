package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the sessions that have other rates or rules than their devices would get now. Before a change it notes the settings of each session
 * that the change leaves behind. Thread-safe. Source: ADR 83.
 */
final class OldSessions {
    private final CoreObjects objects;
    private final Subscribers subscribers;
    /** The hashes of sessions, by the hash of their settings. */
    private final StoredJson stored;

    OldSessions(Storage storage, CoreObjects objects, Subscribers subscribers) {
        this.stored = new StoredJson(storage, "client/sessions/");
        this.objects = objects;
        this.subscribers = subscribers;
    }

    /** Called before the first write of a change. Returns whether it may leave a session behind. */
    boolean note(URI core, List<WantedObject> puts, List<ObjectKey> deletes) {
        Map<String, String> before = settings(core, List.of(), List.of());
        MapDifference<String, String> change = Maps.difference(before, settings(core, puts, deletes));
        Map<String, String> sessions = change.entriesDiffering().isEmpty() ? Map.of() : subscribers.sessions(core);
        if (sessions.isEmpty()) {
            return !change.entriesOnlyOnLeft().isEmpty();
        }
        Map<String, String> known = known(core);
        ObjectNode noted = JsonNodeFactory.instance.objectNode();
        new TreeMap<>(sessions).forEach((imsi, session) -> {
            String settings =
                    known.getOrDefault(session, change.entriesDiffering().containsKey(imsi) ? before.get(imsi) : null);
            if (settings != null) {
                noted.withArrayProperty(settings).add(session);
            }
        });
        stored.put(core, noted);
        return !noted.isEmpty();
    }

    /** Marks the subscribers of a core's report whose sessions are outdated. */
    void annotate(URI core, ObjectNode report) {
        Map<String, String> known = known(core);
        Map<String, String> present = known.isEmpty() ? Map.of() : settings(core, List.of(), List.of());
        present.forEach((imsi, settings) -> {
            String session = report.path(imsi).path(Subscribers.SESSION_HASH).asText();
            if (!known.getOrDefault(session, settings).equals(settings)) {
                Subscribers.entry(report, imsi).put(Subscribers.OUTDATED, true);
            }
        });
    }

    /** The sessions go on when their core gets another address. */
    void reroute(URI from, URI to) {
        stored.put(to, stored.get(from));
    }

    private Map<String, String> known(URI core) {
        Map<String, String> known = new HashMap<>();
        stored.get(core)
                .forEachEntry(
                        (settings, sessions) -> sessions.forEach(session -> known.put(session.asText(), settings)));
        return known;
    }

    private Map<String, String> settings(URI core, List<WantedObject> puts, List<ObjectKey> deletes) {
        return SessionSettings.hashes(
                Bodies.after(Kinds.DEVICE_GROUP, objects.accepted(core, Kinds.DEVICE_GROUP), puts, deletes),
                Bodies.after(Kinds.NETWORK_SLICE, objects.accepted(core, Kinds.NETWORK_SLICE), puts, deletes)
                        .values());
    }
}
