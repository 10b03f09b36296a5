package dev.trimtab.adapter.onos;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/** A key of ONOS's network configuration, which is at {@code CLASS/SUBJECT/KEY}. The subject is the name of its object. */
enum NetworkKey {
    DEVICE("devices", "basic", new ObjectKind(1, "switch", true)),
    SEGMENT_ROUTING("devices", "segmentrouting", new ObjectKind(2, "segment routing", true)),
    INTERFACES("ports", "interfaces", new ObjectKind(3, "port", true)),
    ROUTES("apps", "routes", new ObjectKind(4, "routes", true));

    /** A key may hold a list, and the body of an object is a JSON object. */
    static final String VALUE = "value";

    private final String subjectClass;
    private final String key;

    @SuppressWarnings("ImmutableEnumChecker") // a record of values
    private final ObjectKind kind;

    NetworkKey(String subjectClass, String key, ObjectKind kind) {
        this.subjectClass = subjectClass;
        this.key = key;
        this.kind = kind;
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
        return JsonNodeFactory.instance.objectNode().set(VALUE, value);
    }

    WantedObject object(URI onos, String subject, Path origin, JsonNode value) {
        return new WantedObject(new ObjectKey(kind, onos, subject), onos, origin, body(value));
    }

    JsonNode in(JsonNode configuration, String subject) {
        return configuration.path(subjectClass).path(subject).path(key);
    }

    void put(ObjectNode configuration, String subject, JsonNode value) {
        configuration
                .withObjectProperty(subjectClass)
                .withObjectProperty(subject)
                .set(key, value);
    }

    String path(String subject) {
        return Onos.CONFIGURATION + "/" + subjectClass + "/" + subject.replace("/", "%2F") + "/" + key;
    }
}
