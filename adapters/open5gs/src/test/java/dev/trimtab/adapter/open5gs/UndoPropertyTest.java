package dev.trimtab.adapter.open5gs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.fixtures.open5gs.Operator;
import dev.trimtab.testing.Scale;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonObjectId;
import org.bson.BsonString;
import org.bson.types.ObjectId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Draws a database, imports it, makes changes and undoes them. After each undo, every document is as it was before that change. */
class UndoPropertyTest extends DatabaseFixture {
    private static final int CARDS = 4;
    private static final int CHANGES = 6;

    private final Random random = new Random();
    private boolean reportsDrift;
    private boolean isEdited;

    static IntStream seeds() {
        return IntStream.range(0, Scale.of(2, 100));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void undoRestoresEveryDocument(int seed) throws Exception {
        random.setSeed(seed * 0x9E3779B97F4A7C15L);
        reportsDrift = seed % 3 == 0;
        isEdited = false;
        boolean isOld = seed % 2 == 0;
        subscribers.insertMany(IntStream.range(0, CARDS)
                .mapToObj(number -> subscriber(number, isOld))
                .toList());
        List<String> planted = documents();
        acme.clear();
        discover();
        if (isOld) {
            acme.asOfRelease05();
        }
        send(false);
        assertThat(acme.at("").path("sim-card")).hasSize(CARDS);
        assertThat(documents()).isEqualTo(planted);

        changeAndUndo(CHANGES);

        // Whatever others have made of a document, an import takes it and writes nothing.
        change();
        subscribers.updateOne(
                Filters.eq("imsi", Operator.imsi(0)),
                Updates.set("slice", subscriber(0, false).get("slice")));
        subscribers.updateOne(Filters.eq("imsi", Operator.imsi(1)), Updates.set("ambr", rates()));
        subscribers.deleteOne(Filters.eq("imsi", Operator.imsi(2)));
        List<String> edited = documents();
        discover();
        send(false);
        assertThat(documents()).isEqualTo(edited);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void undoKeepsTheEditsOfTheWebUi(int seed) throws Exception {
        random.setSeed(seed * 0x9E3779B97F4A7C15L);
        reportsDrift = true;
        isEdited = true;
        subscribers.insertMany(IntStream.range(0, CARDS)
                .mapToObj(number -> subscriber(number, false))
                .toList());
        acme.clear();
        discover();
        send(false);
        IntStream.range(0, CARDS).forEach(this::editInWebUi);

        for (int i = 0; i < CHANGES; i++) {
            changeAndUndo(1);
        }
    }

    /** With values that no change sets, since an undo cannot tell those from its own. */
    private void editInWebUi(int number) {
        var card = Filters.eq("imsi", Operator.imsi(number));
        switch (random.nextInt(6)) {
            case 0 -> subscribers.deleteOne(card);
            case 1 -> edit(number, Updates.push("slice.0.session", Operator.session("mms")));
            case 2 -> edit(number, Updates.set("ambr.downlink", BsonDocument.parse("{value: 17, unit: 3}")));
            case 3 -> edit(number, Updates.set("slice.0.session.0.qos.arp.priority_level", 13));
            default ->
                subscribers.updateOne(
                        Filters.and(card, Filters.exists("slice.0.session.1")), Updates.popLast("slice.0.session"));
        }
    }

    private void discover() throws BackendException {
        acme.replace(
                adapter.inspector().orElseThrow().discover(ACME, acme.json()).configuration());
    }

    private void changeAndUndo(int count) throws BackendException {
        ObjectNode earlier = acme.json().deepCopy();
        Map<String, BsonDocument> before = comparable();
        change();
        if (count > 1) {
            changeAndUndo(count - 1);
        }
        acme.replace(earlier);
        send(true);
        assertThat(comparable()).isEqualTo(before);
    }

    private void send(boolean isUndo) throws BackendException {
        try {
            adapter.apply(
                    ACME,
                    acme.configuration(),
                    new ChangeInfo(Optional.empty(), isUndo, false, 0, Set.of(), reportsDrift, false));
        } catch (BackendRefusedException e) {
            assertThat(isEdited).as(e.reason()).isTrue();
            assertThat(e).hasMessageContaining("is gone at the system");
        }
        if (!isEdited) {
            assertThat(drift()).isEmpty();
        }
    }

    /** Without the fields of the core, and with the keys as it reads them. */
    private Map<String, BsonDocument> comparable() {
        Map<String, BsonDocument> all = new TreeMap<>();
        for (BsonDocument document : subscribers.find()) {
            List.of("_id", "imeisv").forEach(document::remove);
            BsonDocument security = document.getDocument("security");
            security.remove("sqn");
            security.replaceAll((_, key) -> key instanceof BsonString text
                    ? new BsonString(text.getValue().replace(" ", "").toLowerCase(Locale.ROOT))
                    : key);
            all.put(document.getString("imsi").getValue(), document);
        }
        return all;
    }

    /** Draws until Open5GS can express the result. */
    private void change() throws BackendException {
        ObjectNode earlier = acme.json().deepCopy();
        IntStream.rangeClosed(0, random.nextInt(3)).forEach(_ -> editConfiguration());
        try {
            var _ = Open5gsTranslation.subscribers(acme.json());
        } catch (BackendRefusedException _) {
            acme.replace(earlier);
            change();
            return;
        }
        send(false);
    }

    private void editConfiguration() {
        ObjectNode group = any(acme.at("").path("device-group"));
        String id = group.path("device-group-id").asText();
        ObjectNode card = any(acme.at("").path("sim-card"));
        ObjectNode device = any(acme.at("").path("device"));
        switch (random.nextInt(17)) {
            case 0, 1 -> acme.move(id, random.nextInt(1, 5));
            case 2, 3 -> acme.use(id).put("enable", !acme.use(id).path("enable").asBoolean(true));
            case 4 ->
                group.withObjectProperty("mbr").put(one("uplink", "downlink"), one("5000", "50000000", "9000000000"));
            case 5 -> any(acme.json().path("onf-traffic-class:traffic-class")).put("qci", random.nextInt(1, 256));
            case 6 -> any(acme.at("").path("ip-domain")).put("dnn", one("web", "ims", "plant"));
            case 7 -> any(acme.at("").path("slice")).put("sd", one("ffffff", "7"));
            case 8 -> card.put(CardTranslation.STATUS, one("active", "suspended", "retired"));
            case 9 -> card.put(CardTranslation.MSISDN, "77" + random.nextInt(1_000_000));
            case 10 -> card.remove(CardTranslation.MSISDN);
            case 11 -> card.withObjectProperty(CardTranslation.KEYS).put("k", Operator.k(random.nextInt(99)));
            case 12 -> device.remove(DeviceAccounting.FIXED);
            case 13 ->
                toggle(group.withArrayProperty("device"), device.deepCopy().retain("device-id"));
            case 14 -> group.remove(SessionOptions.CONTAINER);
            default ->
                group.withObjectProperty(SessionOptions.CONTAINER)
                        .setAll(
                                Enterprise.parse(
                                        one(
                                                "{'session-type': 'ipv6', 'pre-emption-capability': true}",
                                                "{'dnn-order': 1}",
                                                "{'dnn-order': 9}",
                                                "{'subscriber-mbr': {'downlink': '7000000'}}",
                                                "{'pcc-rules': {}}",
                                                "{'pcc-rules': {'rule': [{'precedence': 20, 'qci': 83, 'arp': 2, 'gbr': {'uplink': '8000'}}, {'precedence': 3, 'qci': 1, 'arp': 1}]}}")));
        }
    }

    private static void toggle(ArrayNode list, JsonNode entry) {
        int size = list.size();
        if (list.removeIf(entry::equals).size() == size) {
            list.add(entry);
        }
    }

    /** @param isOld whether release 0.5.0 has to be able to import it */
    private BsonDocument subscriber(int number, boolean isOld) {
        var slices = new BsonArray();
        List<Integer> types = some(2, List.of(1, 2, 3));
        for (int sst : types) {
            var sessions = new BsonArray(some(3, List.of("internet", "ims", "admin", "iot")).stream()
                    .map(dnn -> session(dnn, isOld))
                    .toList());
            slices.add(
                    BsonDocument.parse(one("{sst: %d}", "{sst: %d, sd: 'AB'}").formatted(sst))
                            .append("default_indicator", BsonBoolean.valueOf(random.nextBoolean()))
                            .append("session", sessions));
            if (types.size() == 1) {
                sessions.getLast()
                        .asDocument()
                        .putAll(BsonDocument.parse(one(
                                        "{ue: {ipv6: '2001:db8::%d'}}",
                                        "{ue: {addr: '10.45.0.%d'}}",
                                        "{ue: {ipv4: '10.45.0.%d'}, ipv4_framed_routes: ['10.%1$d.9.0/24', '10.%1$d.1.0/24']}")
                                .formatted(number + 2)));
            }
        }
        return Operator.subscriber(number)
                .append("slice", slices)
                .append(
                        "ambr",
                        isOld
                                ? BsonDocument.parse("{uplink: {value: 1000, unit: 2}, downlink: {value: 2, unit: 3}}")
                                : rates())
                .append("access_restriction_data", new BsonInt32(one(0, 32)))
                .append(
                        "msisdn",
                        Fields.texts(List.of("100" + number, "49151" + number).subList(0, random.nextInt(3))));
    }

    private BsonDocument session(String dnn, boolean isOld) {
        BsonDocument session = one(Operator.voice(), Operator.session(dnn))
                .append("name", new BsonString(dnn))
                .append("_id", new BsonObjectId(new ObjectId("%024x".formatted(random.nextLong()))));
        switch (random.nextInt(10)) {
            case 0 -> session.put("type", new BsonInt32(one(1, 2)));
            case 1 -> session.remove(one("pcc_rule", "type", isOld ? "_id" : "ambr"));
            case 2 -> session.putAll(BsonDocument.parse("{smf: {ipv4: '10.0.0.4'}, lbo_roaming_allowed: true}"));
            case 3 -> session.putAll(BsonDocument.parse("{pcc_rule: [{qos: {index: 1}}], ipv4_framed_routes: []}"));
            case 4, 5 -> session.put("ambr", rates());
            default -> {}
        }
        return session;
    }

    private BsonDocument rates() {
        String[] rates = {"{value: 1, unit: 3}", "{value: 100000, unit: 1}", "{value: 50000000, unit: 0}"};
        return BsonDocument.parse("{uplink: %s, downlink: %s}".formatted(one(rates), one(rates)));
    }

    private ObjectNode any(JsonNode list) {
        return (ObjectNode) list.get(random.nextInt(list.size()));
    }

    @SafeVarargs
    private <T> T one(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private <T> List<T> some(int most, List<T> choices) {
        List<T> all = new ArrayList<>(choices);
        Collections.shuffle(all, random);
        return all.subList(0, random.nextInt(most) + 1);
    }
}
