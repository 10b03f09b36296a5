package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the parts of a device group that Trimtab did not write: further DNNs, further members of its own DNN, and phone numbers. A write
 * replaces the whole array of DNNs, and the webconsole pairs the numbers with the IMSIs by position. Thread-safe; calls block.
 */
final class SharedGroups {
    private static final String NUMBERS = "msisdns";
    /** The names of the members that Trimtab has written, by DNN. The ledger lacks those of a change that was not finished. */
    private static final String WRITTEN = "written";

    private final ClientContext context;
    private final CoreObjects objects;
    /** One record for each group: {@link #WRITTEN}, and under {@link #NUMBERS} its phone numbers by IMSI. */
    private final StoredJson records;

    SharedGroups(ClientContext context, CoreObjects objects) {
        this.context = context;
        this.objects = objects;
        this.records = new StoredJson(context.storage(), "client/group/");
    }

    /** Sends the body of a group to its core. */
    @FunctionalInterface
    interface Sender {
        void send(JsonNode body) throws BackendException;
    }

    /** Refuses a group's first or new DNN if it would replace a DNN of others. */
    void check(List<WantedObject> puts) throws BackendException {
        for (WantedObject group : puts) {
            ObjectKey key = group.key();
            if (!key.kind().equals(Kinds.DEVICE_GROUP) || !isTranslated(group.body())) {
                continue;
            }
            String wanted = Bodies.network(group.body(), "dnn").asText();
            ObjectNode own = own(key);
            JsonNode held = own.has(wanted) ? MissingNode.getInstance() : read(key);
            List<String> present =
                    Bodies.networks(held).stream().map(Bodies::dnn).toList();
            for (String dnn : present.stream()
                    .filter(one -> !one.isEmpty() && !own.has(one))
                    .toList()) {
                if (dnn.equals(wanted) ? present.stream().anyMatch(own::has) : !held.has(Bodies.DNNS)) {
                    throw new BackendRefusedException(group.origin() + ": " + key + " has the DNN " + dnn
                            + ", which Trimtab did not write and this change would replace. "
                            + (dnn.equals(wanted)
                                    ? "Write another DNN"
                                    : "This core has one DNN for each group. Write that DNN")
                            + ", or remove it from the group at the core" + CoreCheck.HOLDS_UP);
                }
            }
        }
    }

    /** Writes a group, together with the parts that others have added at the core. */
    void write(ObjectKey key, JsonNode body, Sender sender) throws BackendException {
        JsonNode held = read(key);
        ObjectNode own = own(key);
        ObjectNode merged = body.deepCopy();
        for (JsonNode theirs : Bodies.networks(held)) {
            keep(theirs, own, merged);
        }
        ObjectNode record = records.get(Kinds.uri(key)).deepCopy();
        pairNumbers(held, merged, record.withObjectProperty(NUMBERS));
        if (isTranslated(body)) {
            record.set(WRITTEN, addMembers(own, body));
        }
        records.put(Kinds.uri(key), record); // before the request, whose answer may be lost
        sender.send(merged);
        if (isTranslated(body)) {
            records.put(Kinds.uri(key), record.deepCopy().set(WRITTEN, addMembers(own.objectNode(), body)));
        }
    }

    /** Adds a DNN of others to a body, or else the members that others have added to Trimtab's DNN, also if that gets a new name. */
    private static void keep(JsonNode theirs, ObjectNode own, ObjectNode body) {
        String dnn = Bodies.dnn(theirs);
        List<JsonNode> successors = Bodies.networks(body).stream()
                .filter(network -> Bodies.dnn(network).equals(dnn))
                .toList();
        if (successors.isEmpty() && own.has(dnn)) {
            successors = isTranslated(body) ? List.of(Bodies.networks(body).getFirst()) : List.of();
        } else if (successors.isEmpty() && body.get(Bodies.DNNS) instanceof ArrayNode networks) {
            networks.add(theirs);
        }
        for (JsonNode successor : successors) {
            theirs.propertyStream()
                    .filter(member -> !own.path(dnn).has(member.getKey()))
                    .forEach(member -> ((ObjectNode) successor).putIfAbsent(member.getKey(), member.getValue()));
        }
        if (isTranslated(body)) {
            body.set(Bodies.ONLY_DNN, Bodies.networks(body).getFirst());
        }
    }

    /** @param known the numbers by IMSI, also of cards that are out of the group, such as suspended ones; this method updates it */
    private static void pairNumbers(JsonNode held, ObjectNode body, ObjectNode known) {
        List<JsonNode> given = held.path(NUMBERS).valueStream().toList();
        known.removeIf(Set.copyOf(given)::contains);
        known.remove(Bodies.imsis(held));
        for (int i = 0; i < Math.min(given.size(), held.path("imsis").size()); i++) {
            if (!given.get(i).asText().isEmpty()) {
                known.set(held.path("imsis").path(i).asText(), given.get(i));
            }
        }
        if (!known.isEmpty() || !given.isEmpty()) {
            ArrayNode numbers = body.putArray(NUMBERS);
            body.path("imsis")
                    .forEach(imsi -> numbers.add(known.path(imsi.asText()).asText()));
        }
    }

    /** Returns a group without its subscribers if it has parts of others, and empty if it can be deleted. */
    Optional<ObjectNode> remainder(ObjectKey key) throws BackendException {
        JsonNode held = read(key);
        ObjectNode own = own(key);
        boolean isShared =
                held.path(NUMBERS).valueStream().anyMatch(one -> !one.asText().isEmpty())
                        || !records.get(Kinds.uri(key)).path(NUMBERS).isEmpty()
                        || Bodies.networks(held).stream()
                                .anyMatch(network -> network.propertyStream()
                                        .filter(member -> !member.getValue().isNull()
                                                && !"".equals(member.getValue().textValue()))
                                        .anyMatch(member ->
                                                !own.path(Bodies.dnn(network)).has(member.getKey())));
        if (!isShared || !(held instanceof ObjectNode group)) {
            return Optional.empty();
        }
        group.putArray("imsis");
        return Optional.of(group);
    }

    /** The group is deleted, or belongs to others again. */
    void forget(ObjectKey key) {
        records.put(Kinds.uri(key), JsonNodeFactory.instance.objectNode());
    }

    void reroute(ObjectKey from, ObjectKey to) {
        records.put(Kinds.uri(to), records.get(Kinds.uri(from)));
        forget(from);
    }

    /** Returns a core's group with only the DNNs of a sent body, since the others are no drift. */
    static JsonNode withDnnsOf(JsonNode sent, JsonNode held) {
        if (held.path(Bodies.DNNS).size() < 2) {
            return held;
        }
        ObjectNode part = held.deepCopy();
        List<String> dnns = Bodies.networks(sent).stream().map(Bodies::dnn).toList();
        part.withArrayProperty(Bodies.DNNS).removeIf(network -> !dnns.contains(Bodies.dnn(network)));
        return part;
    }

    private ObjectNode own(ObjectKey key) {
        ObjectNode own = records.get(Kinds.uri(key)).deepCopy().withObjectProperty(WRITTEN);
        return own.isEmpty() ? addMembers(own, context.accepted(key).orElse(MissingNode.getInstance())) : own;
    }

    private static ObjectNode addMembers(ObjectNode byDnn, JsonNode body) {
        for (JsonNode network : Bodies.networks(body)) {
            network.fieldNames()
                    .forEachRemaining(name ->
                            byDnn.withObjectProperty(Bodies.dnn(network)).put(name, true));
        }
        return byDnn;
    }

    /** Only a body from the model has both forms of its network. A body that a core has answered has one. */
    static boolean isTranslated(JsonNode body) {
        return body.has(Bodies.DNNS) && body.has(Bodies.ONLY_DNN);
    }

    private JsonNode read(ObjectKey key) throws BackendException {
        return objects.read(key).orElse(MissingNode.getInstance());
    }
}
