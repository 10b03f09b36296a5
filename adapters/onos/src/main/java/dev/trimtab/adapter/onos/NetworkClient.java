package dev.trimtab.adapter.onos;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.adapter.kit.objects.Batch;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes keys of the network configuration, and reads them back: ONOS also answers 200 to a key that no application knows. */
final class NetworkClient implements SystemClient {
    private final Onos onos;

    NetworkClient(Onos onos) {
        this.onos = onos;
    }

    @Override
    public boolean usesProxies() {
        return true;
    }

    @Override
    public List<ObjectKind> kinds() {
        return NetworkKey.kinds();
    }

    /** The configuration of a fabric is moved to it by writing that configuration. */
    @Override
    public boolean decidesTakeOvers() {
        return true;
    }

    /** A deletion leaves the members and the routes of others. */
    @Override
    public boolean hasDestructiveEffects() {
        return false;
    }

    @Override
    public void put(WantedObject object, boolean isKnown) throws BackendException {
        write(object.system(), List.of(object), List.of());
    }

    @Override
    public void delete(ObjectKey key) throws BackendException {
        write(key.endpoint(), List.of(), List.of(key));
    }

    @Override
    public Optional<Batch> begin(URI endpoint, Optional<TransactionInfo> transaction) {
        List<WantedObject> puts = new ArrayList<>();
        List<ObjectKey> deletes = new ArrayList<>();
        return Optional.of(new Batch() {
            @Override
            public void put(WantedObject object, boolean isKnown) {
                puts.add(object);
            }

            @Override
            public void delete(ObjectKey key) {
                deletes.add(key);
            }

            @Override
            public void commit() throws BackendException {
                write(endpoint, puts, deletes);
            }
        });
    }

    private void write(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes) throws BackendException {
        JsonNode held = onos.get(endpoint, Onos.CONFIGURATION);
        ObjectNode wanted =
                held instanceof ObjectNode object ? object.deepCopy() : JsonNodeFactory.instance.objectNode();
        deletes.forEach(key -> NetworkKey.of(key).remove(wanted, key.name()));
        puts.forEach(object -> NetworkKey.of(object.key())
                .put(wanted, object.key().name(), object.body().get(NetworkKey.VALUE)));
        ObjectNode post = JsonNodeFactory.instance.objectNode();
        Set<String> gone = new LinkedHashSet<>();
        for (ObjectKey key : Stream.concat(deletes.stream(), puts.stream().map(WantedObject::key))
                .toList()) {
            NetworkKey place = NetworkKey.of(key);
            if (place.whole(wanted, key.name()).isMissingNode()) {
                gone.add(place.path(key.name()));
            } else {
                place.copy(wanted, post, key.name());
            }
        }
        for (String path : gone) {
            onos.delete(endpoint, path, null);
        }
        if (!post.isEmpty()) {
            onos.post(endpoint, Onos.CONFIGURATION, post);
        }
        if (!onos.eventually(() -> differing(endpoint, puts, deletes).isEmpty())) {
            List<ObjectKey> differing = differing(endpoint, puts, deletes);
            if (!differing.isEmpty()) {
                throw new BackendRefusedException("ONOS has accepted the change, but does not show it for "
                        + differing.getFirst() + (differing.size() > 1 ? " and others" : "")
                        + "; is the application that reads it active?");
            }
        }
    }

    private List<ObjectKey> differing(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes)
            throws BackendException {
        JsonNode held = onos.get(endpoint, Onos.CONFIGURATION);
        return Stream.concat(
                        puts.stream()
                                .filter(object -> !Onos.same(
                                        NetworkKey.of(object.key())
                                                .described(object.body().path(NetworkKey.VALUE)),
                                        value(held, object.key())))
                                .map(WantedObject::key),
                        deletes.stream().filter(key -> !value(held, key).isMissingNode()))
                .toList();
    }

    private static JsonNode value(JsonNode configuration, ObjectKey key) {
        return NetworkKey.of(key).in(configuration, key.name());
    }

    @Override
    public Map<ObjectKey, JsonNode> read(URI endpoint, Collection<ObjectKey> keys) throws BackendException {
        JsonNode held = onos.get(endpoint, Onos.CONFIGURATION);
        return keys.stream()
                .filter(key -> !value(held, key).isMissingNode())
                .collect(Collectors.toMap(key -> key, key -> NetworkKey.body(value(held, key))));
    }

    /** ONOS needs the member {@code adjacencySids}, of which the model says nothing. */
    @Override
    public boolean isHeld(JsonNode sent, JsonNode held) {
        JsonNode described = sent.deepCopy();
        if (described.path(NetworkKey.VALUE) instanceof ObjectNode members) {
            members.remove("adjacencySids");
        }
        return Onos.same(described, held);
    }

    @Override
    public void close() {
        onos.close();
    }
}
