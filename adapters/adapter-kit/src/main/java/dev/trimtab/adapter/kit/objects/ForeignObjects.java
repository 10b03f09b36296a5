package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells what others made at one system from what the adapter made there, also when that arrived late. */
final class ForeignObjects {
    private final URI system;
    private final SystemClient client;

    ForeignObjects(URI system, SystemClient client) {
        this.system = system;
        this.client = client;
    }

    /** Those of some objects under whose names others may have something. */
    static List<WantedObject> unknown(Ledger ledger, Collection<WantedObject> objects) {
        return objects.stream()
                .filter(object -> object.key().kind().isReadable()
                        && (!ledger.knows(object.key()) || ledger.isGone(object.key())))
                .toList();
    }

    /** What others have at an endpoint under the names of objects that are about to be sent. */
    Map<ObjectKey, ObjectNode> found(Ledger ledger, URI endpoint, List<WantedObject> puts) throws BackendException {
        List<WantedObject> unknown = unknown(ledger, puts);
        Map<ObjectKey, ObjectNode> found = new HashMap<>();
        if (!unknown.isEmpty()) {
            client.find(endpoint, unknown).forEach((key, body) -> {
                if (body instanceof ObjectNode object && !isLate(ledger, key, object)) {
                    found.put(key, object);
                }
            });
        }
        return found;
    }

    /**
     * What others had at an endpoint before the adapter wrote over it, and is not wanted any more. What others have changed again since, or
     * deleted, stays like that.
     */
    List<WantedObject> overwritten(Ledger ledger, URI endpoint, List<WantedObject> wanted) throws BackendException {
        List<WantedObject> originals = ledger.originals(system);
        if (originals.isEmpty()) {
            return List.of();
        }
        Set<ObjectKey> keys = wanted.stream().map(WantedObject::key).collect(Collectors.toSet());
        List<WantedObject> borrowed = originals.stream()
                .filter(object -> object.key().endpoint().equals(endpoint) && !keys.contains(object.key()))
                .toList();
        if (borrowed.isEmpty()) {
            return List.of();
        }
        Map<ObjectKey, JsonNode> held =
                client.read(endpoint, borrowed.stream().map(WantedObject::key).toList());
        List<WantedObject> overwritten = new ArrayList<>();
        List<ObjectKey> returned = new ArrayList<>();
        for (WantedObject object : borrowed) {
            JsonNode present = held.get(object.key());
            if (present == null) {
                ledger.noteGone(system, object.key()); // what arrives from now on is the adapter's own
            } else if (!present.equals(object.body())
                    && ledger.borrowed(object.key())
                            .filter(theirs -> theirs.sent().stream().anyMatch(sent -> client.isHeld(sent, present)))
                            .isPresent()) {
                ledger.doubt(object.key());
                overwritten.add(object);
            } else {
                returned.add(object.key());
            }
        }
        returned.forEach(ledger::noteReturned); // only now: the others are compared by their identifiers
        return overwritten;
    }

    /** What the adopted ones among these objects were before, if they are to be released and are still as the adapter left them. */
    Map<ObjectKey, WantedObject> originals(Ledger ledger, URI endpoint, List<ObjectKey> leaving)
            throws BackendException {
        Map<ObjectKey, WantedObject> originals = new HashMap<>();
        for (WantedObject original : ledger.originals(system, leaving)) {
            if (!isAsLeft(ledger, original.key(), original.body())) {
                originals.put(original.key(), original);
            }
        }
        if (!originals.isEmpty()) {
            Map<ObjectKey, JsonNode> held = client.read(endpoint, List.copyOf(originals.keySet()));
            originals.keySet().removeIf(key -> !held.containsKey(key) || !isAsLeft(ledger, key, held.get(key)));
        }
        return originals;
    }

    private boolean isAsLeft(Ledger ledger, ObjectKey key, JsonNode held) {
        return ledger.accepted(key)
                .or(() -> ledger.settledBody(key))
                .filter(sent -> client.isHeld(sent, held))
                .isPresent();
    }

    /** Looks at an endpoint for what the adapter deleted and a late request made again; it is the target's own, and nobody wants it. */
    void findLate(Ledger ledger, URI endpoint) throws BackendException {
        List<ObjectKey> late = ledger.gone(system).stream()
                .filter(key -> key.endpoint().equals(endpoint))
                .toList();
        if (!late.isEmpty()) {
            client.read(endpoint, late).forEach((key, held) -> {
                if (isLate(ledger, key, held)) {
                    ledger.doubt(key);
                }
            });
        }
    }

    /** A write without an answer proves nothing. What is there now with other values than it had was made by somebody else. */
    void disown(Ledger ledger, URI endpoint, List<ObjectKey> present) throws BackendException {
        List<ObjectKey> unproven = present.stream()
                .filter(key -> key.kind().isReadable()
                        && ledger.requests(key).filter(Requests::areFirst).isPresent()
                        && ledger.borrowed(key).isEmpty())
                .toList();
        for (List<ObjectKey> keys : new Comparison(client).reads(unproven)) {
            client.read(endpoint, keys).forEach((key, held) -> {
                if (!isLate(ledger, key, held)) {
                    ledger.noteGone(system, key);
                }
            });
        }
    }

    private boolean isLate(Ledger ledger, ObjectKey key, JsonNode held) {
        return ledger.requests(key)
                .filter(lost -> lost.mayHaveMade(sent -> client.isHeld(sent, held)))
                .isPresent();
    }
}
