package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bson.BsonDocument;
import org.bson.BsonInt32;

/**
 * What a group's container {@code open5gs} says of a session. An option that is not set is the operator's own.
 *
 * @param json as in the model; never changed
 */
record SessionOptions(ObjectNode json) {
    static final String CONTAINER = "trimtab-open5gs:open5gs";
    static final String TYPE = "session-type";
    static final String RULES = "pcc-rules";
    static final String ORDER = "dnn-order";
    static final List<String> FLAGS = List.of("pre-emption-capability", "pre-emption-vulnerability");
    static final List<String> NAMES = List.of(TYPE, FLAGS.getFirst(), FLAGS.getLast(), RULES, ORDER);
    static final SessionOptions NONE = new SessionOptions(JsonNodeFactory.instance.objectNode());

    /** Those of a new session that is alone in its document. */
    static final SessionOptions DEFAULTS = new SessionOptions(JsonNodeFactory.instance
            .objectNode()
            .put(TYPE, "ipv4")
            .put(FLAGS.getFirst(), false)
            .put(FLAGS.getLast(), false)
            .put(ORDER, 1)
            .set(RULES, NONE.json));

    /** A document numbers them from 1. */
    private static final List<String> TYPES = List.of("ipv4", "ipv6", "ipv4v6");

    private static final int DISABLED = 1;
    private static final int ENABLED = 2;

    static SessionOptions of(ConfigNode container) throws UntranslatableException {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        for (String name : NAMES) {
            if (container.has(name)) {
                json.set(name, name.equals(RULES) ? PccRules.of(container.container(RULES)) : container.subtree(name));
            }
        }
        return new SessionOptions(json);
    }

    /**
     * Those of a document's session that the model can describe.
     *
     * @param position of the session in the whole document, from 1
     */
    static SessionOptions read(BsonDocument session, int position) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        if (Fields.isFromOneTo(TYPES.size(), session, "type")) {
            json.put(TYPE, TYPES.get(Fields.number(session, "type") - 1));
        }
        json.setAll(readFlags(Fields.document(Fields.document(session, "qos"), "arp")));
        PccRules.read(Fields.array(session, "pcc_rule")).ifPresent(rules -> json.set(RULES, rules));
        return new SessionOptions(json.put(ORDER, position));
    }

    static ObjectNode readFlags(BsonDocument arp) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        FLAGS.stream()
                .filter(flag -> Fields.isFromOneTo(ENABLED, arp, field(flag)))
                .forEach(flag -> json.put(flag, Fields.number(arp, field(flag)) == ENABLED));
        return json;
    }

    static void writeFlag(BsonDocument arp, String flag, boolean isOn) {
        arp.put(field(flag), new BsonInt32(isOn ? ENABLED : DISABLED));
    }

    static String field(String flag) {
        return flag.replace('-', '_');
    }

    void write(BsonDocument session, BsonDocument arp) {
        if (json.has(TYPE)) {
            session.put("type", new BsonInt32(TYPES.indexOf(json.path(TYPE).asText()) + 1));
        }
        FLAGS.stream()
                .filter(json::has)
                .forEach(flag -> writeFlag(arp, flag, json.path(flag).asBoolean()));
        if (json.has(RULES)
                && PccRules.read(Fields.array(session, "pcc_rule"))
                        .filter(json.path(RULES)::equals)
                        .isEmpty()) {
            session.put("pcc_rule", PccRules.write(json.path(RULES)));
        }
    }

    int order() {
        return json.path(ORDER).asInt(Integer.MAX_VALUE);
    }

    /** Only those that the other ones set too. */
    SessionOptions within(SessionOptions other) {
        return pick(name -> other.json.has(name) ? this : NONE);
    }

    SessionOptions withOrderOf(SessionOptions other) {
        return pick(name -> name.equals(ORDER) ? other : this);
    }

    SessionOptions withDefaults() {
        return pick(name -> json.has(name) ? this : DEFAULTS);
    }

    /** Each option that is as it {@code was} becomes as it is {@code now}. */
    SessionOptions changed(SessionOptions was, SessionOptions now) {
        return pick(name -> json.path(name).equals(was.json.path(name)) ? now : this);
    }

    private static SessionOptions pick(Function<String, SessionOptions> source) {
        ObjectNode picked = JsonNodeFactory.instance.objectNode();
        NAMES.forEach(name -> source.apply(name).json.optional(name).ifPresent(value -> picked.set(name, value)));
        return new SessionOptions(picked);
    }

    @Override
    public String toString() {
        return json.propertyStream()
                .map(one ->
                        ", " + one.getKey() + " " + one.getValue().toString().replace("\"", ""))
                .collect(Collectors.joining());
    }
}
