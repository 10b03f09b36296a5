package dev.trimtab.adapter.open5gs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.mongodb.WriteConcern;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.model.Updates;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import dev.trimtab.fixtures.open5gs.Operator;
import dev.trimtab.fixtures.open5gs.Phone;
import dev.trimtab.fixtures.open5gs.RealMongoDb;
import dev.trimtab.fixtures.open5gs.SimulatedHss;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.bson.BsonDocument;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A real replica set of two members. Each test begins with {@code mongo} as the primary. */
class ReplicaSetTest extends DatabaseFixture {
    private static final ChangeInfo REPORTING =
            new ChangeInfo(Optional.empty(), false, false, 0, Set.of(), true, false);

    private final Phone phone = Operator.phone(1);

    @SuppressWarnings("NullAway.Init") // made before its first use
    private RealMongoDb second;

    @Override
    RealMongoDb newMongoDb(Path data) {
        var first = new RealMongoDb(data.resolve("first"), "--replSet=main");
        second = new RealMongoDb(data.resolve("second"), "--replSet=main");
        run(first, """
                {replSetInitiate: {_id: 'main', members: [{_id: 0, host: '%s'}, {_id: 1, host: '%s'}],
                  settings: {heartbeatIntervalMillis: 200, electionTimeoutMillis: 600000}}}""".formatted(first.host(), second.host()));
        return first;
    }

    @AfterAll
    void stopSecond() {
        second.close();
    }

    @BeforeEach
    void addCard() {
        elect(mongo);
        subscribers.insertOne(Operator.subscriber(1));
        acme.addCard(1);
    }

    private static BsonDocument run(RealMongoDb member, String command) {
        return member.database("admin").runCommand(BsonDocument.parse(command), BsonDocument.class);
    }

    private static void elect(RealMongoDb member) {
        await().ignoreExceptions().until(() -> {
            run(member, "{replSetStepUp: 1}");
            return run(member, "{hello: 1}").getBoolean("isWritablePrimary").getValue();
        });
    }

    private void connectTo(String hosts, String options) {
        acme.set(
                "/connectivity-service/core-5g",
                "{'endpoint': 'mongodb://%s/%s?%s'}".formatted(hosts, database, options));
    }

    private void setStatus(String status) {
        acme.set("/sim-card/0", "{'trimtab-sim-cards:status': '%s'}".formatted(status));
    }

    /** As the server, which repeats a change that meets an election. */
    private void deliver() {
        await().ignoreExceptionsInstanceOf(BackendUnavailableException.class)
                .untilAsserted(() -> adapter.apply(ACME, acme.configuration(), REPORTING));
    }

    private void assertWaits(String... causes) {
        await().untilAsserted(() -> assertThatThrownBy(this::apply)
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContainingAll(causes));
    }

    private boolean isActiveAt(RealMongoDb member) {
        return member.subscribers(database).countDocuments(Filters.eq("imsi", phone.imsi())) > 0;
    }

    private static String otherName(RealMongoDb member) {
        return member.host().replace("127.0.0.1", "localhost");
    }

    @Test
    void endpointWithOneHostFollowsAnElectionToAnAllowedMember() {
        deliver();
        elect(second);
        setStatus("suspended");
        deliver();
        assertThat(isActiveAt(second)).isFalse();

        context.forbid(second.host());
        setStatus("active");
        assertWaits(second.host() + " is not listed in adapter-access", mongo.host() + " is not the primary");
        assertThat(isActiveAt(second)).isFalse();
        await().until(() -> run(second, "{currentOp: 1, $all: true, appName: 'trimtab'}")
                .getArray("inprog")
                .isEmpty());
    }

    @Test
    void forwardedPortNeedsNoneOfTheAnnouncedNames() {
        context.forbid(mongo.host()).forbid(second.host());
        acme = new Enterprise("mongodb://" + otherName(mongo) + "/" + database).addCard(1);
        setStatus("suspended");
        deliver();
        assertThat(isActiveAt(mongo)).isFalse();
    }

    @Test
    void furtherHostsInAnyOrderChangeNoDocumentAndNoOwnership() throws Exception {
        acme.addCard(2).addCard(3);
        deliver();
        subscribers.deleteOne(Filters.eq("imsi", Operator.imsi(3)));
        edit(1, Updates.push("slice.0.session", Operator.voice()));
        edit(1, Updates.set("slice.0.session.0.qos.index", 5));
        List<String> before = documents();

        for (String hosts : List.of(mongo.host() + "," + second.host(), second.host() + "," + mongo.host())) {
            Configuration earlier = acme.configuration();
            connectTo(hosts + "," + otherName(second), "replicaSet=main&w=1");
            assertThat(adapter.effectAnalyzer().orElseThrow().effects(ACME, earlier, acme.configuration(), false))
                    .isEmpty();
            assertThat(adapter.forecast(ACME, earlier, acme.configuration(), false)
                            .warnings())
                    .anyMatch(warning -> warning.contains("options of the endpoint: w."));
            deliver();
            assertThat(documents()).isEqualTo(before);
        }

        undoTo(new Enterprise(acme.json().findPath("endpoint").asText()).configuration());
        assertThat(documents()).as("the adopted one stays").containsExactly(before.getFirst());
    }

    @Test
    void anotherReplicaSetAndAForbiddenHostAreNamed() {
        connectTo(mongo.host(), "replicaSet=other");
        assertWaits("is in the replica set main, not in other");

        context.forbid(second.host());
        connectTo(mongo.host() + "," + second.host(), "replicaSet=main");
        assertThatThrownBy(this::apply)
                .isInstanceOf(BackendRefusedException.class)
                .hasMessageContaining(second.host());
    }

    @Test
    void writeThatOnlyThePrimaryHasIsNotApplied() {
        deliver();
        run(second, "{fsync: 1, lock: true}");
        try {
            subscribers
                    .withWriteConcern(WriteConcern.W1)
                    .updateOne(Filters.empty(), Updates.set("imsi", SubscriberDocument.SUSPENDED + phone.imsi()));
            connectTo(mongo.host(), "wtimeoutMS=100");
            setStatus("suspended");
            assertWaits("no confirmation from a majority");
        } finally {
            run(second, "{fsyncUnlock: 1}");
        }
        connectTo(mongo.host(), "");
        deliver();
        elect(second);
        assertThat(isActiveAt(second)).isFalse();
    }

    @Test
    void eachLossOfServiceEndsThe4gSession() throws Exception {
        acme.set(
                        "",
                        "{'connectivity-service': {'core-4g': {'endpoint': '%s?serverSelectionTryOnce=false'}, 'trimtab-open5gs:open5gs': {'hss-follows-changes': true}}}"
                                .formatted(mongo.endpoint(database)))
                .set("/slice/0", "{'connectivity-service': '4g'}")
                .addCard(2);
        try (var hss = new SimulatedHss(subscribers)) {
            for (String status : List.of("suspended", "suspended", "retired")) {
                setStatus("active");
                deliver();
                assertThat(hss.attach(phone) && hss.attach(Operator.phone(2))).isTrue();

                setStatus(status);
                deliver();

                await().until(() -> !hss.isAttached(phone));
                assertThat(isActiveAt(mongo)).isFalse();
                assertThat(hss.isAttached(Operator.phone(2))).isTrue();
                assertThat(adapter.remarks(ACME))
                        .as("without the MME's state, nothing shows that the HSS still follows changes")
                        .filteredOn(remark -> remark.status() != Remark.Status.NOT_NEEDED)
                        .hasSize(status.equals("retired") ? 0 : 1)
                        .allSatisfy(remark -> assertThat(remark.reason()).contains("after 2.8.0", "open5gs/mme"));
                assertThat(drift()).isEmpty();
            }
        }
        assertThat(importAll()).noneMatch(line -> line.contains("detach request"));

        subscribers.updateMany(Detachments.REQUESTS, Updates.set(Detachments.REQUESTED_AT, Instant.EPOCH));
        acme.addCard(3);
        deliver();
        await().until(() -> subscribers.countDocuments() == 2);
    }

    @Test
    void validatorThatRefusesTheRequestHoldsUpNoSuspension() {
        edit(1, Updates.set("mme_host", "mme.localdomain"));
        mongo.database(database)
                .runCommand(BsonDocument.parse("{collMod: 'subscribers', validator: {security: {$exists: true}}}"));
        deliver();
        setStatus("suspended");
        deliver();

        assertThat(isActiveAt(mongo)).isFalse();
        assertThat(adapter.remarks(ACME)).anyMatch(remark -> remark.reason().contains("its session lasts"));
    }

    @Test
    void hssThatMayHaveLostItsStreamIsNotTrusted() {
        acme.set("/connectivity-service", "{'trimtab-open5gs:open5gs': {'hss-follows-changes': true}}");
        deliver();
        setStatus("suspended");
        deliver();

        assertThat(adapter.remarks(ACME))
                .anyMatch(remark -> remark.awaitsAttach() && remark.reason().contains("serverSelectionTryOnce=false"));
    }

    @Test
    void bulkSuspensionLetsTheChangeStreamGoQuiet() {
        IntStream.rangeClosed(2, 110).forEach(acme::addCard);
        subscribers.insertMany(
                IntStream.rangeClosed(2, 110).mapToObj(Operator::subscriber).toList());
        subscribers.updateMany(Filters.empty(), Updates.set("mme_host", "mme.localdomain"));
        deliver();
        acme.use("all").put("enable", false);
        deliver();

        List<Long> times = subscribers
                .find(Detachments.REQUESTS)
                .sort(Sorts.ascending(Detachments.REQUESTED_AT))
                .map(request -> request.getDateTime(Detachments.REQUESTED_AT).getValue())
                .into(new ArrayList<>());
        assertThat(times.get(100) - times.get(99)).isGreaterThan(1400);
        assertThat(adapter.remarks(ACME)).filteredOn(Remark::awaitsAttach).hasSize(110);
    }

    @Test
    void longChangeTakesTurnsAndCanBeUndoneHalfWay() throws Exception {
        adapter.close();
        Duration hour = Duration.ofHours(1);
        // Without resume, no check goes on in the background. Each turn has one part.
        adapter = new ObjectsBackend(
                new Open5gsTranslation(),
                new Open5gsClient(context),
                new ObjectsSettings(Duration.ZERO, hour, hour),
                context,
                Set.of());
        IntStream.rangeClosed(2, 110).forEach(acme::addCard);
        deliver();
        List<String> before = documents();
        var earlier = acme.json().deepCopy();

        acme.set("/device-group/0/mbr", "{'downlink': '5000'}").set("/sim-card/109", "{'enable': false}");
        assertThatThrownBy(() -> adapter.apply(ACME, acme.configuration(), REPORTING))
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.isUnfinished()).isTrue())
                .hasMessageContaining("10 left");
        assertThat(attach(110).rejection()).as("a suspension goes first").isNotEmpty();

        acme.replace(earlier);
        deliver();
        assertThat(documents()).isEqualTo(before);
    }
}
