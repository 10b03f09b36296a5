package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.LedgerEntry.Adoption;
import dev.trimtab.adapter.kit.objects.LedgerEntry.Borrowed;
import dev.trimtab.model.Path;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The entries of a ledger as JSON. */
final class LedgerJson {
    private final String name;
    private final Map<String, ObjectKind> kinds;

    /** @param name of the ledger, for messages */
    LedgerJson(String name, Collection<ObjectKind> kinds) {
        this.name = name;
        this.kinds = kinds.stream().collect(Collectors.toMap(ObjectKind::name, kind -> kind));
    }

    /** An object with its entry; its key alone if it has none. */
    static ObjectNode of(ObjectKey key, @Nullable LedgerEntry entry) {
        ObjectNode object = JsonNodeFactory.instance
                .objectNode()
                .put("kind", key.kind().name())
                .put("endpoint", key.endpoint().toString())
                .put("name", key.name());
        if (entry != null) {
            describe(entry, object);
        }
        return object;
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
        Adoption adoption = entry.adoption();
        object.put("provenance", adoption == null ? "created" : "adopted");
        if (adoption != null && adoption.original() != null) {
            object.set("original", adoption.original());
        }
        if (entry.isUndone()) {
            object.put("undone", true);
        }
        if (entry.identifier() != null) {
            object.set("identifier", entry.identifier());
        }
        if (entry.isGone()) {
            object.put("gone", true);
        }
        Requests requests = entry.requests();
        if (!requests.equals(Requests.ANSWERED)) {
            Instant lateUntil = requests.isUnderWay() ? Instant.MAX : requests.lateUntil();
            object.put("late-until", lateUntil.toString()).putArray("late").addAll(requests.bodies());
            if (requests.areFirst()) {
                object.put("late-first", true);
            }
        }
    }

    ObjectKey key(JsonNode object) throws IOException {
        String kindName = object.path("kind").asText();
        ObjectKind kind = kinds.get(kindName);
        if (kind == null) {
            throw new IOException(
                    name + " has objects of the kind '" + kindName + "', which the adapter does not know");
        }
        return new ObjectKey(
                kind,
                URI.create(object.path("endpoint").asText()),
                object.path("name").asText());
    }

    static LedgerEntry entry(ObjectKey key, JsonNode object) {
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
                                false,
                                Instant.parse(object.path("late-until").asText()),
                                object.path("late")
                                        .valueStream()
                                        .map(ObjectNode.class::cast)
                                        .toList(),
                                object.path("late-first").asBoolean())
                        : Requests.ANSWERED,
                object.get("identifier"),
                isCreated(key, object)
                        ? null
                        : new Adoption(
                                found == null || object.has("provenance") ? body(object.path("original")) : found,
                                object.path("undone").asBoolean()));
    }

    /**
     * An older entry does not say. The adapter never takes over what it cannot read, and an object that no change has settled would be
     * borrowed if it had been there. Of the others nobody can tell.
     */
    private static boolean isCreated(ObjectKey key, JsonNode object) {
        return object.has("provenance")
                ? object.path("provenance").asText().equals("created")
                : !key.kind().isReadable() || !(object.hasNonNull("settled") || object.has("borrowed"));
    }

    private static @Nullable ObjectNode body(JsonNode member) {
        return member instanceof ObjectNode body ? body : null;
    }
}
