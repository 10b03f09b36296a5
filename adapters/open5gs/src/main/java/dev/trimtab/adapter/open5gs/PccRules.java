package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonValue;

/** Converts the PCC rules of a session between the model's container {@code pcc-rules} and a document. Source: {@code lib/dbi/session.c}. */
final class PccRules {
    private static final int RULES_MAX = 8;
    private static final int FLOWS_MAX = 15;
    private static final List<String> RATES = List.of("mbr", "gbr");

    /** A document numbers them from 1. */
    private static final List<String> DIRECTIONS = List.of("downlink", "uplink", "bidirectional");

    private PccRules() {}

    /** The configured rules, as {@link #read} would find them in a document. */
    static ObjectNode of(ConfigNode rules) throws UntranslatableException {
        for (ConfigNode rule : rules.entries("rule", "precedence")) {
            for (String rate : RATES) {
                var _ = Rates.of(rule.container(rate));
            }
        }
        return read(write(rules.subtree())).orElseThrow();
    }

    /** Empty if the model cannot describe them all. */
    static Optional<ObjectNode> read(List<BsonValue> rules) {
        if (rules.size() > RULES_MAX
                || !rules.stream().allMatch(rule -> rule.isDocument() && fits(rule.asDocument()))) {
            return Optional.empty();
        }
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        rules.forEach(rule -> read(rule.asDocument(), addNumbered(json, "rule", "precedence")));
        return Optional.of(json);
    }

    private static boolean fits(BsonDocument rule) {
        BsonDocument qos = Fields.document(rule, "qos");
        BsonDocument arp = Fields.document(qos, "arp");
        List<BsonValue> flows = Fields.array(rule, "flow");
        return Fields.isFromOneTo(Session.QCI_MAX, qos, "index")
                && Fields.isFromOneTo(Session.ARP_MAX, arp, "priority_level")
                && SessionOptions.readFlags(arp).size() == SessionOptions.FLAGS.size()
                && RATES.stream().allMatch(rate -> Rates.read(qos, rate).isExact())
                && flows.size() <= FLOWS_MAX
                && flows.stream()
                        .allMatch(one -> one instanceof BsonDocument flow
                                && Fields.isFromOneTo(DIRECTIONS.size(), flow, "direction")
                                && Fields.text(flow, "description").matches("permit out [ -~]{1,244}"));
    }

    private static void read(BsonDocument rule, ObjectNode json) {
        BsonDocument qos = Fields.document(rule, "qos");
        BsonDocument arp = Fields.document(qos, "arp");
        json.put("qci", Fields.number(qos, "index"))
                .put("arp", Fields.number(arp, "priority_level"))
                .setAll(SessionOptions.readFlags(arp));
        RATES.forEach(rate -> Rates.read(qos, rate).putInto(json, rate));
        for (BsonValue flow : Fields.array(rule, "flow")) {
            addNumbered(json, "flow", "flow-id")
                    .put("direction", DIRECTIONS.get(Fields.number(flow.asDocument(), "direction") - 1))
                    .put("filter", Fields.text(flow.asDocument(), "description"));
        }
    }

    private static ObjectNode addNumbered(ObjectNode parent, String list, String key) {
        int number = parent.path(list).size() + 1;
        return parent.withArrayProperty(list).addObject().put(key, number);
    }

    static BsonArray write(JsonNode rules) {
        return inOrder(rules.path("rule"), "precedence", PccRules::rule);
    }

    private static BsonDocument rule(JsonNode rule) {
        var arp = new BsonDocument(
                "priority_level", new BsonInt32(rule.path("arp").asInt()));
        SessionOptions.FLAGS.forEach(
                flag -> SessionOptions.writeFlag(arp, flag, rule.path(flag).asBoolean()));
        BsonDocument qos =
                new BsonDocument("index", new BsonInt32(rule.path("qci").asInt())).append("arp", arp);
        RATES.forEach(rate -> Rates.write(qos, rate, Limit.of(rule.path(rate))));
        return new BsonDocument("flow", inOrder(rule.path("flow"), "flow-id", PccRules::flow)).append("qos", qos);
    }

    private static BsonDocument flow(JsonNode flow) {
        return new BsonDocument(
                        "direction",
                        new BsonInt32(DIRECTIONS.indexOf(flow.path("direction").asText()) + 1))
                .append("description", new BsonString(flow.path("filter").asText()));
    }

    private static BsonArray inOrder(JsonNode list, String key, Function<JsonNode, BsonDocument> convert) {
        return new BsonArray(list.valueStream()
                .sorted(Comparator.comparingInt(entry -> entry.path(key).asInt()))
                .map(convert)
                .toList());
    }
}
