package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.Journal;
import dev.trimtab.adapter.kit.objects.LedgerEntry.Borrowed;
import dev.trimtab.model.Path;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A ledger on the disk: each line is a JSON array of the objects that changed. A key alone says that its object has left. */
final class LedgerFile {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final java.nio.file.Path path;
    private final Journal journal;
    private final Map<String, ObjectKind> kinds;

    LedgerFile(java.nio.file.Path path, Collection<ObjectKind> kinds) {
        this.path = path;
        this.journal = new Journal(path);
        this.kinds = kinds.stream().collect(Collectors.toMap(ObjectKind::name, kind -> kind));
    }

    /**
     * What was written last; nothing if there was nothing yet.
     *
     * @throws IOException when it cannot be read, or has a kind that the adapter does not know
     */
    NavigableMap<ObjectKey, LedgerEntry> read() throws IOException {
        NavigableMap<ObjectKey, LedgerEntry> entries = new TreeMap<>();
        for (String change : journal.read()) {
            for (JsonNode object : JSON.readTree(change)) {
                if (object.has("system")) {
                    entries.put(key(object), entry(object));
                } else {
                    entries.remove(key(object));
                }
            }
        }
        return entries;
    }

    /**
     * Returns when it is on the disk.
     *
     * @param changed what came, went or changed since the last write
     */
    void write(Map<ObjectKey, LedgerEntry> entries, Collection<ObjectKey> changed) throws IOException {
        journal.write(text(entries, changed), () -> text(entries, entries.keySet()));
    }

    private static String text(Map<ObjectKey, LedgerEntry> entries, Collection<ObjectKey> keys) {
        ArrayNode objects = JSON.createArrayNode();
        for (ObjectKey key : keys) {
            ObjectNode object = objects.addObject()
                    .put("kind", key.kind().name())
                    .put("endpoint", key.endpoint().toString())
                    .put("name", key.name());
            LedgerEntry entry = entries.get(key);
            if (entry != null) {
                describe(entry, object);
            }
        }
        return objects.toString();
    }

    private static void describe(LedgerEntry entry, ObjectNode object) {
        object.put("system", entry.system().toString())
                .put("origin", entry.origin().toString())
                .<ObjectNode>set("accepted", entry.accepted())
                .set("settled", entry.settled());
        Borrowed borrowed = entry.borrowed();
        if (borrowed != null) {
            object.putObject("borrowed")
                    .<ObjectNode>set("found", borrowed.found())
                    .putArray("sent")
                    .addAll(borrowed.sent());
        }
        if (entry.isGone()) {
            object.put("gone", true);
        }
        Requests requests = entry.requests();
        if (!requests.equals(Requests.ANSWERED)) {
            Instant lateUntil = requests.isUnderWay() ? Instant.MAX : requests.lateUntil();
            object.put("late-until", lateUntil.toString());
        }
    }

    private ObjectKey key(JsonNode object) throws IOException {
        String name = object.path("kind").asText();
        ObjectKind kind = kinds.get(name);
        if (kind == null) {
            throw new IOException(path + " has objects of the kind '" + name + "', which the adapter does not know");
        }
        return new ObjectKey(
                kind,
                URI.create(object.path("endpoint").asText()),
                object.path("name").asText());
    }

    private static LedgerEntry entry(JsonNode object) {
        ObjectNode found = body(object.at("/borrowed/found"));
        List<ObjectNode> sent = new ArrayList<>();
        object.at("/borrowed/sent").forEach(one -> sent.add((ObjectNode) one));
        return new LedgerEntry(
                URI.create(object.path("system").asText()),
                Path.parse(object.path("origin").asText()),
                body(object.path("accepted")),
                body(object.path("settled")),
                found == null ? null : new Borrowed(found, List.copyOf(sent)),
                object.path("gone").asBoolean(),
                object.has("late-until")
                        ? new Requests(
                                false, Instant.parse(object.path("late-until").asText()))
                        : Requests.ANSWERED);
    }

    private static @Nullable ObjectNode body(JsonNode member) {
        return member instanceof ObjectNode body ? body : null;
    }
}
