package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class EventsTest {
    private static final String URL = "/api/v1/events";
    private static final String ACME = "/aether/v2.1.x/acme";

    private RestFixture rest;

    @BeforeEach
    void start(@TempDir Path folder) {
        rest = new RestFixture(folder);
    }

    @AfterEach
    void stop() {
        rest.close();
    }

    /** @param id what the client would send back as Last-Event-ID */
    private record Received(String id, String name, JsonNode data) {}

    /** Reads a stream as a browser does. */
    private static final class Stream implements AutoCloseable {
        private final HttpClient client = HttpClient.newHttpClient();
        private final HttpResponse<InputStream> response;
        private final BufferedReader lines;
        private String id = "";

        Stream(RestFixture rest, String authorization, String... headers) throws Exception {
            var request = HttpRequest.newBuilder(rest.uri(URL)).header("Authorization", authorization);
            if (headers.length > 0) {
                request.headers(headers);
            }
            response = client.send(request.build(), BodyHandlers.ofInputStream());
            lines = new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
        }

        /** The next event; throws at the end of the stream. */
        Received next() throws IOException {
            String name = "";
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("id: ")) {
                    id = line.substring(4);
                } else if (line.startsWith("event: ")) {
                    name = line.substring(7);
                } else if (line.startsWith("data: ")) {
                    return new Received(id, name, RestFixture.JSON.readTree(line.substring(6)));
                }
            }
            throw new EOFException("the server has ended the stream");
        }

        List<Received> until(String name) throws IOException {
            List<Received> received = new ArrayList<>();
            do {
                received.add(next());
            } while (!received.getLast().name().equals(name));
            return received;
        }

        @Override
        public void close() {
            client.shutdownNow();
        }
    }

    private Stream open(String user, String... headers) throws Exception {
        return new Stream(rest, RestFixture.basic(user), headers);
    }

    @Test
    void clientWhoseTransactionsAreDeletedIsTold() throws Exception {
        for (int qci = 1; qci <= 5; qci++) {
            rest.put(ACME + "/traffic-class/video", "{'qci': " + qci + "}"); // transactions 3 to 7
        }
        rest.store().deleteBefore(6);

        try (Stream stream = open("admin", "Last-Event-ID", "4")) {
            List<Received> present = stream.until("ready");

            assertThat(present)
                    .filteredOn(event -> event.name().equals("missed"))
                    .extracting(event -> event.data().get("transaction").asInt())
                    .containsExactly(5);
            assertThat(stream.next().data().get("transaction").asInt()).isEqualTo(6);
            assertThat(stream.next().data().get("transaction").asInt()).isEqualTo(7);
        }
        try (Stream stream = open("admin", "Last-Event-ID", "5")) {
            assertThat(stream.until("transaction")).extracting(Received::name).doesNotContain("missed");
        }
    }

    @Test
    void presentStateComesFirstThenWhatHappens() throws Exception {
        rest.hasBackend = true;
        try (Stream stream = open("admin")) {
            List<Received> present = stream.until("ready");
            String made = rest.put(ACME + "/traffic-class/video", "{'qci': 2}").header("trimtab-transaction");
            Received transaction = stream.until("transaction").getLast();
            rest.store()
                    .record(List.of(new TargetResult(
                            new TargetId("acme"),
                            Long.parseLong(made),
                            new Revision(1),
                            TargetResult.Status.REFUSED,
                            Instant.EPOCH,
                            "full")));
            Received answer = stream.until("answer").getLast();

            assertThat(stream.response.headers().firstValue("content-type").orElseThrow())
                    .startsWith("text/event-stream");
            assertThat(present)
                    .filteredOn(event -> event.name().equals("target"))
                    .extracting(event -> event.data().path("name").asText())
                    .containsExactlyInAnyOrder("acme", "probe", "system");
            assertThat(present)
                    .filteredOn(event -> event.name().equals("model"))
                    .hasSize(3);
            assertThat(transaction.id()).isEqualTo(made);
            assertThat(transaction.data().path("principal").asText()).isEqualTo("admin");
            assertThat(transaction.data().at("/targets/0/status").asText()).isEqualTo("pending");
            assertThat(answer.data().path("status").asText()).isEqualTo("refused");
            assertThat(answer.data().path("reason").asText()).isEqualTo("full");
        }
    }

    @Test
    void clientThatComesBackMissesNoTransaction() throws Exception {
        String last;
        try (Stream stream = open("admin")) {
            last = stream.until("ready").getLast().id();
        }
        for (int i = 1; i <= 3; i++) {
            rest.put(ACME + "/traffic-class/video", "{'qci': " + i + "}");
        }

        try (Stream stream = open("admin", "Last-Event-ID", last)) {
            long next = Long.parseLong(last);
            for (int i = 1; i <= 3; i++) {
                assertThat(stream.until("transaction").getLast().id()).isEqualTo(Long.toString(++next));
            }
        }
    }

    @Test
    void whatIsHiddenIsInNoEvent() throws Exception {
        try (Stream stream = open("reader")) {
            List<Received> received = new ArrayList<>(stream.until("ready"));
            rest.put(ACME + "/template/gold", "{'default-behavior': 'ALLOW-ALL'}");
            rest.put("/probe/v1.0.x/probe/things", "{'thing': [{'name': 'a'}]}");
            rest.put("/system/v1.0.x/system/system/targets/target/late", "{'model': 'probe', 'version': '1.0.0'}");
            String seen = rest.put(ACME + "/traffic-class/video", "{'qci': 2}").header("trimtab-transaction");
            received.addAll(stream.until("transaction"));

            assertThat(received.getLast().id()).isEqualTo(seen);
            assertThat(received)
                    .filteredOn(event -> !event.name().equals("model"))
                    .extracting(Received::name)
                    .containsExactly("target", "ready", "transaction");
            assertThat(received.toString()).doesNotContain("probe\",\"model", "late", "template", "gold");
        }
    }

    @Test
    void whoReadsOnePathHearsNothingOfAnother() throws Exception {
        rest.hasBackend = true;
        try (Stream stream = open("berliner")) {
            List<Received> received = new ArrayList<>(stream.until("ready"));
            rest.put(ACME + "/site/rome", "{'display-name': 'colosseum'}");
            String both = rest.patch(
                            ACME,
                            "{'site': [{'site-id': 'rome', 'description': 'forum'}, {'site-id': 'berlin', 'description': 'tower'}]}")
                    .header("trimtab-transaction");
            received.addAll(stream.until("transaction"));
            rest.store()
                    .record(List.of(new TargetResult(
                            new TargetId("acme"),
                            Long.parseLong(both),
                            new Revision(2),
                            TargetResult.Status.REFUSED,
                            Instant.EPOCH,
                            "rome has no forum")));
            received.addAll(stream.until("answer"));

            assertThat(received)
                    .filteredOn(event -> event.name().equals("transaction"))
                    .extracting(Received::id)
                    .containsExactly(both);
            assertThat(received.toString()).doesNotContain("rome", "colosseum", "forum");
            assertThat(rest.sendAs(RestFixture.basic("berliner"), "GET", "/api/v1/transactions/" + both, "")
                            .text())
                    .contains("tower")
                    .doesNotContain("rome", "forum");
        }
    }

    @Test
    void streamEndsWhenItsTokenDoes() throws Exception {
        try (Stream stream = new Stream(rest, "Bearer " + rest.token("reader"))) {
            stream.until("ready");

            rest.changePassword("reader");

            assertThatExceptionOfType(EOFException.class).isThrownBy(stream::next);
        }
    }

    @Test
    void clientsThatLeaveMakeRoomForOthers() throws Exception {
        List<Stream> streams = new ArrayList<>();
        for (String user : List.of("reader", "reader", "admin", "writer")) {
            streams.add(open(user));
        }
        assertThat(streams).hasSize(RestFixture.EVENT_READERS_MAX).allMatch(one -> one.response.statusCode() == 200);

        RestFixture.Answer refused = rest.get(URL);
        streams.forEach(Stream::close);

        assertThat(refused.status()).isEqualTo(429);
        assertThat(refused.header("retry-after")).isNotEmpty();
        await().untilAsserted(() -> {
            try (Stream stream = open("reader")) {
                assertThat(stream.response.statusCode()).isEqualTo(200);
            }
        });
    }

    @Test
    void streamWithoutNewsShowsThatItIsAlive() throws Exception {
        try (Stream stream = open("reader")) {
            String id = stream.until("ready").getLast().id();

            assertThat(stream.lines.readLine()).isEmpty();
            assertThat(stream.lines.readLine()).isEqualTo("id: " + id);
            assertThat(stream.lines.readLine()).isEmpty();
        }
    }

    @Test
    void headHasNoStream() {
        assertThat(rest.send("HEAD", URL, "").status()).isEqualTo(200);
    }

    @Test
    void idThatIsNoTransactionIsMalformed() {
        assertThat(rest.get(URL, "Last-Event-ID", "x").status()).isEqualTo(400);
    }

    @Test
    void instancesOfWorkflowsAreToldToWhoMaySeeThem() throws Exception {
        String definition = "document: {dsl: 1.0.0, namespace: test, name: ask, version: 1.0.0}\\ndo: [{ask: {call:"
                + " trimtab.approve, with: {group: readers, question: now, within: PT1H}}}]";
        RestFixture.Answer defined = rest.put(
                "/api/v1/targets/system/data?path=/system/workflows/workflow[name=ask][version=1.0.0]",
                "{'group': ['administrator'], 'definition': '" + definition + "'}");
        assertThat(defined.status()).as(defined.text()).isBetween(200, 204);
        String first = begin();
        try (Stream admin = open("admin");
                Stream asked = open("reader");
                Stream other = open("berliner")) {
            assertThat(admin.until("ready")).anySatisfy(event -> assertInstance(event, first, "running"));
            assertThat(asked.until("ready")).anySatisfy(event -> assertInstance(event, first, "running"));
            assertThat(other.until("ready")).noneMatch(event -> event.name().startsWith("workflow"));

            rest.sendAs(
                    RestFixture.basic("reader"),
                    "POST",
                    "/api/v1/workflow-instances/" + first + "/approval",
                    "{'approved': true}");

            assertInstance(admin.until("workflow-instance").getLast(), first, "completed");
            assertThat(asked.until("workflow-instance-gone")
                            .getLast()
                            .data()
                            .get("id")
                            .asText())
                    .isEqualTo(first);
            assertThat(rest.get("/api/v1/audit?outcome=done&text=" + first).text())
                    .contains("/ask/instances (instance ", "/approval (approved)");
            String second = begin();
            assertInstance(asked.until("workflow-instance").getLast(), second, "running");
            rest.put(ACME + "/site/berlin", "{}");
            assertThat(other.until("transaction"))
                    .noneMatch(event -> event.name().startsWith("workflow"));
        }
    }

    private String begin() {
        RestFixture.Answer started = rest.post("/api/v1/workflows/ask/instances", "");
        assertThat(started.status()).as(started.text()).isEqualTo(201);
        return started.json().get("id").asText();
    }

    private static void assertInstance(Received event, String id, String status) {
        assertThat(event.name()).isEqualTo("workflow-instance");
        assertThat(event.data().get("id").asText()).isEqualTo(id);
        assertThat(event.data().get("status").asText()).isEqualTo(status);
    }
}
