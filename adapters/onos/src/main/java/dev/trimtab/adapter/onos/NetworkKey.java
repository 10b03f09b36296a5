package dev.trimtab.adapter.onos;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A key of ONOS's network configuration, which is at {@code CLASS/SUBJECT/KEY}. ONOS replaces a key as a whole, so each write merges the
 * members that the model describes into what the key has.
 *
 * <p>An object is named by its subject. A route is one entry of a key that all routes share, and is named by its prefix.
 */
enum NetworkKey {
    DEVICE("devices", "basic", new ObjectKind(1, "switch", true), "name managementAddress driver pipeconf"),
    SEGMENT_ROUTING(
            "devices",
            "segmentrouting",
            new ObjectKind(2, "segment routing", true),
            "ipv4NodeSid ipv4Loopback routerMac isEdgeRouter pairDeviceId pairLocalPort"),
    INTERFACES(
            "ports", "interfaces", new ObjectKind(3, "port", true), "name vlan-tagged vlan-untagged vlan-native ips"),
    ROUTES("apps", "routes", new ObjectKind(4, "routes", true), "prefix nextHop");

    /** A key may hold a list, and the body of an object is a JSON object. */
    static final String VALUE = "value";

    /** Older ledgers have all routes as one object of this name. No route has it, so deleting that object deletes nothing. */
    private static final String ROUTE_SERVICE = "org.onosproject.route-service";

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final String subjectClass;
    private final String key;
    private final String described;

    @SuppressWarnings("ImmutableEnumChecker") // a record of values
    private final ObjectKind kind;

    NetworkKey(String subjectClass, String key, ObjectKind kind, String described) {
        this.subjectClass = subjectClass;
        this.key = key;
        this.kind = kind;
        this.described = described;
    }

    static List<ObjectKind> kinds() {
        return Stream.of(values()).map(one -> one.kind).toList();
    }

    static NetworkKey of(ObjectKey object) {
        return Stream.of(values())
                .filter(one -> one.kind.equals(object.kind()))
                .findFirst()
                .orElseThrow();
    }

    static ObjectNode body(JsonNode value) {
        return JSON.objectNode().set(VALUE, value);
    }

    WantedObject object(URI onos, String name, Path origin, JsonNode value) {
        return new WantedObject(new ObjectKey(kind, onos, name), onos, origin, body(value));
    }

    /** What the model describes of an object in a network configuration; a missing node if it is not there. */
    JsonNode in(JsonNode configuration, String name) {
        JsonNode whole = whole(configuration, name);
        JsonNode own = isList() ? whole.path(index(whole, name)) : whole;
        return own.isMissingNode() ? own : described(own);
    }

    /** The same part of a value, which may be an older body that has more. */
    JsonNode described(JsonNode value) {
        ObjectNode members = members(value).deepCopy().retain(described.split(" "));
        return this == INTERFACES ? JSON.arrayNode().add(members) : members;
    }

    /** Gives an object these members, and leaves it the others. */
    void put(ObjectNode configuration, String name, JsonNode value) {
        ObjectNode subject = configuration.withObjectProperty(subjectClass).withObjectProperty(subject(name));
        ObjectNode own = isList() ? entry(subject.withArrayProperty(key), name) : subject.withObjectProperty(key);
        own.remove(List.of(described.split(" ")));
        members(value).properties().forEach(member -> own.putIfAbsent(member.getKey(), member.getValue()));
    }

    /** Takes an object out, and with it a key that has nothing else. */
    void remove(ObjectNode configuration, String name) {
        if (whole(configuration, name) instanceof ArrayNode entries) {
            entries.remove(index(entries, name));
            if (!entries.isEmpty() && this == ROUTES) {
                return;
            }
        }
        if (configuration.path(subjectClass).path(subject(name)) instanceof ObjectNode subject) {
            subject.remove(key);
        }
    }

    /** All of the key that has an object; a missing node if there is no such key. */
    JsonNode whole(JsonNode configuration, String name) {
        return configuration.path(subjectClass).path(subject(name)).path(key);
    }

    /** Copies the key that has an object into the document of a POST. */
    void copy(JsonNode from, ObjectNode to, String name) {
        to.withObjectProperty(subjectClass).withObjectProperty(subject(name)).set(key, whole(from, name));
    }

    String path(String name) {
        return Onos.CONFIGURATION + "/" + subjectClass + "/" + subject(name).replace("/", "%2F") + "/" + key;
    }

    private String subject(String name) {
        return this == ROUTES ? ROUTE_SERVICE : name;
    }

    private boolean isList() {
        return this == INTERFACES || this == ROUTES;
    }

    /** The model describes the first interface of a port. The answer is the list's size if the object is not in it. */
    private int index(JsonNode entries, String name) {
        return IntStream.range(0, entries.size())
                .filter(i -> this == INTERFACES
                        || entries.path(i).path("prefix").asText().equals(name))
                .findFirst()
                .orElse(entries.size());
    }

    private ObjectNode entry(ArrayNode entries, String name) {
        return entries.path(index(entries, name)) instanceof ObjectNode present ? present : entries.addObject();
    }

    private static ObjectNode members(JsonNode value) {
        return (value.isArray() ? value.path(0) : value) instanceof ObjectNode object ? object : JSON.objectNode();
    }
}
