package dev.trimtab.adapter.open5gs;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.fixtures.open5gs.Attach;
import dev.trimtab.fixtures.open5gs.Operator;
import dev.trimtab.fixtures.open5gs.RealMongoDb;
import dev.trimtab.fixtures.open5gs.SimulatedOpen5gs;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import dev.trimtab.testing.Needs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bson.BsonDocument;
import org.bson.conversions.Bson;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One MongoDB for a test class. Each test has a database, an adapter, a core and an enterprise of its own. */
@Needs("mongod")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DatabaseFixture {
    static final TargetId ACME = new TargetId("acme");

    RealMongoDb mongo;
    String database;
    MongoCollection<BsonDocument> subscribers;
    SimulatedOpen5gs core;
    FakeContext context;
    Backend adapter;
    Enterprise acme;
    Path folder;
    private int tests;

    @BeforeAll
    void startMongoDb(@TempDir Path data) {
        mongo = newMongoDb(data);
    }

    RealMongoDb newMongoDb(Path data) {
        return new RealMongoDb(data);
    }

    @AfterAll
    void stopMongoDb() {
        mongo.close();
    }

    @BeforeEach
    void start(@TempDir Path own) throws IOException {
        folder = own;
        database = "open5gs" + ++tests;
        subscribers = mongo.subscribers(database);
        core = new SimulatedOpen5gs(subscribers);
        context = new FakeContext(Enterprise.MODEL, folder);
        acme = new Enterprise(mongo.endpoint(database));
        adapter = startAdapter();
    }

    Backend startAdapter() throws IOException {
        Backend started = new Open5gsAdapter().start(context);
        started.resume(Map.of());
        return started;
    }

    @AfterEach
    void stop() {
        adapter.close();
        core.close();
    }

    void apply() throws BackendException {
        adapter.apply(ACME, acme.configuration());
    }

    void undoTo(Configuration before) throws BackendException {
        adapter.apply(ACME, before, new ChangeInfo(Optional.empty(), true, false));
    }

    void correct() throws BackendException {
        adapter.prepareCorrection(ACME);
        apply();
    }

    List<String> drift() throws BackendException {
        return adapter.inspector().orElseThrow().drift(ACME, acme.configuration()).stream()
                .map(one -> String.valueOf(one.found()))
                .toList();
    }

    /** Answers what was left out. */
    List<String> importAll() throws BackendException {
        Inspector.Discovery found = adapter.inspector().orElseThrow().discover(ACME, acme.json());
        acme.replace(found.configuration());
        adapter.inspector().orElseThrow().prepareImport(ACME, acme.configuration());
        apply();
        return found.leftOut().stream().map(Violation::message).toList();
    }

    Attach attach(int number) {
        return core.attach(Operator.phone(number));
    }

    void edit(int number, Bson update) {
        assertThat(subscribers
                        .updateOne(Filters.eq("imsi", Operator.imsi(number)), update)
                        .getMatchedCount())
                .isOne();
    }

    /** With the types and the order of all fields. */
    List<String> documents() {
        return subscribers
                .find()
                .map(document -> document.toJson(JsonWriterSettings.builder()
                        .outputMode(JsonMode.EXTENDED)
                        .build()))
                .into(new ArrayList<>());
    }
}
