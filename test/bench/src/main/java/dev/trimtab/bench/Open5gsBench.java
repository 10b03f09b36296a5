package dev.trimtab.bench;

import com.google.common.base.Preconditions;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.IndexOptions;
import com.mongodb.client.model.Indexes;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.open5gs.Operator;
import dev.trimtab.fixtures.open5gs.RealMongoDb;
import dev.trimtab.fixtures.server.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.bson.BsonDocument;

/** How long changes take from the request until a real MongoDB has them. */
final class Open5gsBench {
    private static final int CARDS = 10_000;
    private static final int CHANGES = 15;

    private final Path folder;

    Open5gsBench(Path folder) {
        this.folder = folder;
    }

    void run(Consumer<Row> show) {
        if (!RealMongoDb.isInstalled()) {
            System.err.println("the rows open5gs. need MongoDB: test/tools/install.sh mongod");
            return;
        }
        try (var mongo = new RealMongoDb(folder.resolve("mongodb"));
                ServerProcess server = Processes.server(folder.resolve("open5gs"), "-Xmx4g");
                var rest = new Clients(server)) {
            var _ = send(rest, mongo, "warm-up", CARDS);
            var _ = plainWrite(mongo, "plain-warm-up");
            double sent = send(rest, mongo, "medium", CARDS);
            double ratio = sent / plainWrite(mongo, "plain");
            show.accept(new Row(
                    "open5gs.send",
                    CARDS + " cards",
                    sent,
                    "s",
                    null,
                    "one bulk write",
                    ratio,
                    "at most 3",
                    ratio <= 3));
            double rate = applied(rest, "PUT", site("medium") + "/device-group/all/mbr/uplink", "\"2000000\"");
            show.accept(TelemetryBench.row("open5gs.rate", "a group of " + CARDS, rate, "s", null, 5));

            var _ = send(rest, mongo, "small", 100);
            double small = changeOneCard(rest, "small"); // first: the checks of a large target would slow it down
            var _ = send(rest, mongo, "large", 10 * CARDS);
            double large = changeOneCard(rest, "large");
            double growth = large / small;
            show.accept(new Row(
                    "open5gs.change",
                    "one card of " + 10 * CARDS,
                    large * 1000,
                    "ms",
                    null,
                    "one of 100",
                    growth,
                    "at most 2",
                    growth <= 2));
        }
    }

    private static String site(String target) {
        return "/aether/v2.1.x/" + target + "/site/lab";
    }

    /** The cards are stored already; the change that is timed puts their group into the slice. */
    private static double send(Clients rest, RealMongoDb mongo, String target, int cards) {
        index(mongo.subscribers(target));
        var _ = SimBench.importInto(rest, target, cards);
        SimBench.write(rest, "DELETE", site(target) + "/slice/all/device-group/all", "");
        SimBench.write(
                rest,
                "PATCH",
                SimBench.TARGET + target,
                "{\"connection\":{\"adapter\":\"open5gs\"},\"adapter-access\":{\"host\":[\"" + mongo.host() + "\"]}}");
        var _ = applied(
                rest,
                "PUT",
                site(target) + "/connectivity-service/core-5g",
                "{\"endpoint\":\"" + mongo.endpoint(target) + "\"}");
        double seconds = applied(rest, "PUT", site(target) + "/slice/all/device-group/all", "{}");
        Preconditions.checkState(mongo.subscribers(target).countDocuments() == cards, "the database lacks cards");
        return seconds;
    }

    /** As the WebUI of Open5GS makes it. */
    private static void index(MongoCollection<BsonDocument> subscribers) {
        subscribers.createIndex(Indexes.ascending("imsi"), new IndexOptions().unique(true));
    }

    private static double plainWrite(RealMongoDb mongo, String database) {
        List<BsonDocument> documents =
                IntStream.range(0, CARDS).mapToObj(Operator::subscriber).toList();
        MongoCollection<BsonDocument> subscribers =
                mongo.subscribers(database).withWriteConcern(WriteConcern.JOURNALED);
        index(subscribers);
        long start = System.nanoTime();
        subscribers.insertMany(documents);
        return (System.nanoTime() - start) / 1e9;
    }

    /** The median of suspending and resuming a card. */
    private static double changeOneCard(Clients rest, String target) {
        String card = rest.rest("GET", site(target) + "/sim-card?limit=1", "", "")
                .body()
                .findPath("sim-id")
                .asText();
        return IntStream.range(0, CHANGES)
                .mapToDouble(i -> applied(
                        rest, "PUT", site(target) + "/sim-card/" + card + "/enable", Boolean.toString(i % 2 == 1)))
                .sorted()
                .toArray()[CHANGES / 2];
    }

    private static double applied(Clients rest, String method, String path, String body) {
        long start = System.nanoTime();
        Clients.Answer answer = rest.rest(method, path, body, "wait=300");
        Preconditions.checkState(
                answer.body().findValuesAsText("status").contains("applied"), "%s %s: %s", method, path, answer);
        return (System.nanoTime() - start) / 1e9;
    }
}
