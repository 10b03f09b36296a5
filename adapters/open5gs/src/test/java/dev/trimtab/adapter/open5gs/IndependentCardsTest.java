package dev.trimtab.adapter.open5gs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.fixtures.open5gs.Operator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.junit.jupiter.api.Test;

/** What is wrong with one card, or what others have done to it, is no matter of the other cards. */
class IndependentCardsTest extends DatabaseFixture {
    private static final String SUSPENDED = "{'trimtab-sim-cards:status': 'suspended'}";

    private void report() throws BackendException {
        adapter.apply(
                ACME, acme.configuration(), new ChangeInfo(Optional.empty(), false, false, 0, Set.of(), true, false));
    }

    @Test
    void newRateNeitherRecreatesNorActivatesASubscriber() throws Exception {
        acme.addCard(1).addCard(2).addCard(3);
        report();
        subscribers.deleteOne(Filters.eq("imsi", Operator.imsi(1)));
        edit(2, Updates.set("imsi", SubscriberDocument.SUSPENDED + Operator.imsi(2)));

        acme.set("/device-group/0/mbr", "{'uplink': '5000'}");
        assertThat(adapter.preview(ACME, acme.configuration()).getFirst().text())
                .contains("drift: it has no subscriber '" + Operator.imsi(1));
        assertThatThrownBy(this::report).hasMessageContainingAll(Operator.imsi(1), "is gone");

        assertThat(drift()).containsExactlyInAnyOrder("\"no document\"", "\"suspended\"");
        assertThat(adapter.remarks(ACME))
                .map(Remark::status)
                .containsOnlyOnce(Remark.Status.REFUSED, Remark.Status.DIFFERS);
        adapter.prepareCorrection(ACME);
        report();
        assertThat(drift()).isEmpty();
    }

    @Test
    void suspensionPassesADoubledDocument() throws Exception {
        acme.addCard(1).addCard(2);
        apply();
        subscribers.insertOne(
                Operator.subscriber(1).append("imsi", new BsonString(SubscriberDocument.SUSPENDED + Operator.imsi(1))));
        acme.set("/sim-card/0", SUSPENDED);
        assertThatThrownBy(this::apply).hasMessageContaining(Operator.imsi(1));

        acme.set("/sim-card/1", SUSPENDED);

        assertThatThrownBy(this::apply)
                .matches(e -> e instanceof BackendRefusedException refusal && refusal.isRepeated());
        assertThat(attach(2).rejection()).isNotEmpty();
    }

    @Test
    void suspensionPassesACardThatCannotBeTranslated() throws Exception {
        acme.addCard(1).addCard(2);
        apply();
        acme.add(
                        "",
                        "device-group",
                        "{'device-group-id': 'twin', 'ip-domain': 'pool', 'traffic-class': 'best', 'mbr': {'uplink': '5000', 'downlink': '5000'}, 'device': [{'device-id': 'd1'}]}")
                .add("/slice/0", "device-group", "{'device-group': 'twin'}")
                .set("/sim-card/1", SUSPENDED);

        assertThatThrownBy(this::apply).hasMessageContaining("twice in one slice");

        assertThat(attach(1).rejection()).isEmpty();
        assertThat(attach(2).rejection()).isNotEmpty();
    }

    @Test
    void undoSparesNoCardThatAnotherTransactionHasDeleted() throws Exception {
        subscribers.insertMany(List.of(Operator.subscriber(1), Operator.subscriber(2)));
        Configuration none = acme.configuration();
        acme.addCard(1).addCard(2);
        apply();

        adapter.apply(
                ACME,
                none,
                new ChangeInfo(
                        Optional.empty(),
                        true,
                        false,
                        0,
                        Set.of(dev.trimtab.model.Path.parse("/site[site-id=lab]/sim-card[sim-id=c1]")),
                        false,
                        false));

        assertThat(attach(1).rejection()).isNotEmpty();
        assertThat(attach(2).rejection()).isEmpty();
    }

    @Test
    void validatorRefusesOneCardAlone() {
        mongo.database(database)
                .runCommand(BsonDocument.parse(
                        "{create: 'subscribers', validator: {imsi: {$ne: '" + Operator.imsi(2) + "'}}}"));
        acme.addCard(1).addCard(2).addCard(3);

        assertThatThrownBy(this::apply).hasMessageContaining(Operator.imsi(2));

        assertThat(documents()).hasSize(2);
    }

    @Test
    void newRateAndItsUndoKeepWhatOthersHaveEdited() throws Exception {
        acme.addCard(1).addCard(2).addCard(3).addCard(4);
        report();
        BsonDocument session = Objects.requireNonNull(subscribers.find().first())
                .getArray("slice")
                .getFirst()
                .asDocument()
                .getArray("session")
                .getFirst()
                .asDocument();
        edit(1, Updates.push("slice.0.session", session.append("name", new BsonString("ims"))));
        edit(2, Updates.set("slice.0.session.0.ue.ipv4", "10.45.0.9"));
        edit(3, Updates.set("ambr.downlink", BsonDocument.parse("{value: 3, unit: 2}")));
        edit(4, Updates.set("slice.0.session.0.ambr.uplink", BsonDocument.parse("{value: 7, unit: 2}")));
        edit(1, Updates.set("ambr.uplink", BsonDocument.parse("{value: 2, unit: 3}")));
        List<String> before = documents();

        acme.set("/device-group/0/mbr", "{'uplink': '3000000000'}");
        report();
        acme.set("/device-group/0/mbr", "{'uplink': '5000'}");
        report();
        assertThat(drift())
                .hasSize(4)
                .filteredOn(found -> found.contains(" 5000 bit/s up"))
                .hasSize(3);
        acme.set("/device-group/0/mbr", "{'uplink': '1000000000'}");
        report();

        assertThat(documents()).isEqualTo(before);
    }

    @Test
    void undoOfASecondImportWritesNothing() throws Exception {
        acme.addCard(1);
        apply();
        Configuration earlier = acme.configuration();
        edit(1, Updates.set("slice.0.session.0.qos.index", 7));
        List<String> before = documents();
        importAll();
        var undo = new ChangeInfo(Optional.empty(), true, false, 0, Set.of(), false, true);

        assertThat(adapter.preview(ACME, earlier, undo)).isEmpty();
        adapter.apply(ACME, earlier, undo);

        assertThat(documents()).isEqualTo(before);
    }

    @Test
    void suspensionPassesAMistypedEndpoint() throws Exception {
        acme.addCard(1);
        apply();
        acme.set("/connectivity-service/core-5g", "{'endpoint': '" + mongo.endpoint("typo") + "'}")
                .set("/sim-card/0", SUSPENDED);

        assertThatThrownBy(this::apply).isInstanceOf(BackendRefusedException.class);

        assertThat(attach(1).rejection()).isNotEmpty();
    }
}
