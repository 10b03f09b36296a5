package dev.trimtab.adapter.open5gs;

import com.mongodb.client.model.Filters;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.contract.DeliveryContract;
import dev.trimtab.adapter.kit.contract.Disturbance;
import dev.trimtab.adapter.kit.contract.OwnershipContract;
import dev.trimtab.adapter.kit.contract.Subject;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.fixtures.open5gs.Attach;
import dev.trimtab.fixtures.open5gs.Operator;
import dev.trimtab.model.Path;
import dev.trimtab.testing.Scale;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Open5gsOwnershipTest extends DatabaseFixture {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void keepsTheContract(long seed) throws Exception {
        OwnershipContract.check(
                new Cards(), new FakeContext(Enterprise.MODEL, folder.resolve("contract")), seed, Scale.of(2, 20));
    }

    @Test
    void keepsTheRulesOfDelivery() throws Exception {
        DeliveryContract.check(new Cards(), new FakeContext(Enterprise.MODEL, folder.resolve("contract")));
    }

    /** Each entry is a card. Its variants are groups with other rates, and the last one is in another slice. */
    private final class Cards implements Subject {
        private static final List<Long> UPLINKS = List.of(1_000_000_000L, 5000L, 64_000L);

        @Override
        public Backend start(AdapterContext started) throws IOException {
            return new Open5gsAdapter().start(started);
        }

        @Override
        public String configuration(SortedMap<Integer, Integer> variants) {
            var enterprise = new Enterprise(mongo.endpoint(database))
                    .addSecondSlice("iot")
                    .add(
                            "",
                            "device-group",
                            "{'device-group-id': 'slow', 'ip-domain': 'pool', 'traffic-class': 'best', 'mbr': {'uplink': '5000', 'downlink': '5000'}}")
                    .add("/slice/0", "device-group", "{'device-group': 'slow'}");
            variants.keySet().forEach(enterprise::addCard);
            enterprise.at("/device-group/0").remove("device");
            enterprise.at("/device-group/1").remove("device");
            variants.forEach((entry, variant) -> enterprise.add(
                    "/device-group/" + List.of(0, 2, 1).get(variant),
                    "device",
                    "{'device-id': 'd%d'}".formatted(entry)));
            return enterprise.json().toString();
        }

        @Override
        public Optional<Disturbance> outage() {
            mongo.stop();
            return Optional.of(mongo::start);
        }

        @Override
        public Optional<Disturbance> refusal(int entry) {
            BsonDocument twin = Operator.subscriber(entry)
                    .append("imsi", new BsonString(SubscriberDocument.SUSPENDED + Operator.imsi(entry)));
            subscribers.insertOne(twin);
            return Optional.of(() -> subscribers.deleteOne(Filters.eq(twin.get("_id"))));
        }

        @Override
        public long writes() {
            var counters = mongo.database("admin")
                    .runCommand(BsonDocument.parse("{top: 1}"), BsonDocument.class)
                    .getDocument("totals")
                    .getDocument(database + ".subscribers");
            return Stream.of("insert", "update", "remove")
                    .mapToLong(kind ->
                            counters.getDocument(kind).getNumber("count").longValue())
                    .sum();
        }

        @Override
        public void plant(int entry, boolean isMarked) {
            subscribers.insertOne(Operator.subscriber(entry));
        }

        @Override
        public Map<String, Held> objects(int entry) {
            BsonDocument document =
                    subscribers.find(Filters.eq("imsi", Operator.imsi(entry))).first();
            if (document == null) {
                return Map.of();
            }
            BsonDocument session = document.getArray("slice")
                    .getFirst()
                    .asDocument()
                    .getArray("session")
                    .getFirst()
                    .asDocument();
            String undescribed = document.get("note") + " " + session.get("pcc_rule") + " " + session.get("type");
            return Map.of(
                    "document",
                    new Held(Path.parse("/site[site-id=lab]/sim-card[sim-id=c" + entry + "]"), undescribed));
        }

        @Override
        public boolean holds(int entry, int variant) {
            return attach(entry).sessions().values().stream()
                    .map(Attach.PduSession::uplink)
                    .toList()
                    .equals(List.of(UPLINKS.get(variant)));
        }
    }
}
