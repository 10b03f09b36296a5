package dev.trimtab.adapter.open5gs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Updates;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.fixtures.open5gs.Operator;
import java.util.ArrayList;
import java.util.List;
import org.bson.BsonDocument;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RelocationTest extends DatabaseFixture {
    private Configuration withoutCards;
    private Configuration first;
    private List<String> before;

    @BeforeEach
    void addCards() throws Exception {
        withoutCards = acme.configuration();
        acme.addCard(1).addCard(2);
        apply();
        first = acme.configuration();
        before = documents();
    }

    private void moveTo(String endpoint) {
        acme.set("/connectivity-service/core-5g", "{'endpoint': '%s'}".formatted(endpoint));
    }

    private List<DestructiveEffect> effects(Configuration from) {
        return adapter.effectAnalyzer().orElseThrow().effects(ACME, from, acme.configuration(), false);
    }

    private String alias() {
        return mongo.endpoint(database).replace("127.0.0.1", "localhost");
    }

    @Test
    void mistypedEndpointIsRefusedAndARetiredCardStillGoes() throws Exception {
        moveTo(mongo.endpoint(database + "-typo"));
        assertThatThrownBy(this::apply)
                .isInstanceOf(BackendRefusedException.class)
                .hasMessageContaining("lacks 2 subscribers");
        assertThat(documents()).isEqualTo(before);
        assertThat(mongo.subscribers(database + "-typo").countDocuments()).isZero();

        Configuration mistyped = acme.configuration();
        acme.set("/sim-card/1", "{'trimtab-sim-cards:status': 'retired'}");
        assertThat(effects(mistyped)).extracting(DestructiveEffect::system).containsExactly(mongo.endpoint(database));
        assertThatThrownBy(this::apply).hasMessageContaining("lacks 1 subscribers");
        moveTo(mongo.endpoint(database));
        apply();

        assertThat(documents()).containsExactly(before.getFirst());
    }

    @Test
    void copyOfTheDatabaseIsAdoptedAndTheOldOneStays() throws Exception {
        MongoCollection<BsonDocument> copy = mongo.subscribers(database + "-copy");
        copy.insertMany(subscribers.find().into(new ArrayList<>()));
        moveTo(mongo.endpoint(database + "-copy"));
        assertThat(effects(first)).isEmpty();
        apply();
        acme.set("/sim-card/1", "{'trimtab-sim-cards:status': 'retired'}");
        apply();

        assertThat(documents()).isEqualTo(before);
        assertThat(copy.countDocuments()).isOne();
        assertThat(drift()).isEmpty();

        moveTo(mongo.endpoint(database));
        undoTo(acme.configuration());
        assertThat(drift())
                .as("the older database has the retired card")
                .singleElement()
                .asString()
                .contains("it can attach");
        await().until(() -> adapter.state(ACME).contains("barred-card-can-attach"));
    }

    @Test
    void anotherNameOfTheDatabaseChangesNoDocumentAndNoOwnership() throws Exception {
        moveTo(alias());
        apply();
        assertThat(documents()).isEqualTo(before);
        undoTo(first);
        assertThat(documents()).isEqualTo(before);

        undoTo(withoutCards);
        assertThat(documents()).isEmpty();
    }

    @Test
    void emptyDatabaseMayReplaceOneThatIsGoneForGood() throws Exception {
        adapter.close();
        context.setting("forget", mongo.endpoint(database)).forbid(mongo.host());
        adapter = startAdapter();

        moveTo(alias() + "-new");
        apply();

        assertThat(mongo.subscribers(database + "-new").countDocuments()).isEqualTo(2);
    }

    @Test
    void olderCopyGetsTheNewerSequenceNumber() throws Exception {
        MongoCollection<BsonDocument> copy = mongo.subscribers(database + "-copy");
        copy.insertMany(subscribers.find().into(new ArrayList<>()));
        edit(1, Updates.set("security.sqn", 640L));

        moveTo(mongo.endpoint(database + "-copy"));
        apply();

        assertThat(copy.find()
                        .map(document ->
                                document.getDocument("security").getInt64("sqn").getValue()))
                .containsExactly(640L, 32L);
    }

    @Test
    void undoOfAMoveKeepsALaterSuspension() throws Exception {
        subscribers.insertOne(Operator.subscriber(3));
        acme.addCard(3);
        apply();
        moveTo(alias());
        apply();
        acme.set("/sim-card/2", "{'enable': false}");
        apply();

        moveTo(mongo.endpoint(database));
        undoTo(acme.configuration());

        assertThat(attach(3).rejection()).isNotEmpty();
    }

    @Test
    void cardThatIsRetiredWithAMoveIsDeleted() throws Exception {
        moveTo(alias());
        acme.set("/sim-card/1", "{'trimtab-sim-cards:status': 'retired'}");
        apply();

        assertThat(documents()).containsExactly(before.getFirst());
    }

    @Test
    void cardsMayMoveToASiteWithAnotherNameOfTheDatabase() throws Exception {
        ObjectNode other = new Enterprise(alias()).at("").put("site-id", "other");
        acme.json().withArrayProperty(Core.SITES).add(other);
        apply();

        Configuration apart = acme.configuration();
        other.setAll(acme.at("").deepCopy().retain("sim-card", "device", "device-group"));
        acme.at("").remove(List.of("sim-card", "device"));
        acme.at("/device-group/0").remove("device");
        assertThat(effects(apart)).isEmpty();
        apply();

        assertThat(documents()).isEqualTo(before);
    }
}
