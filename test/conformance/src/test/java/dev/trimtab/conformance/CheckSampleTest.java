package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.io.Resources;
import dev.trimtab.core.target.ConnectionSettings.Drift.Policy;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.netconf.Ncclient;
import dev.trimtab.fixtures.netconf.Netconfd;
import dev.trimtab.southbound.check.Sample;
import dev.trimtab.southbound.check.Shape;
import dev.trimtab.southbound.check.Values;
import dev.trimtab.testing.Needs;
import dev.trimtab.testing.Seed;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;

/**
 * Repeats sequences of the exhaustive check of delivery through a real server at netconfd. Each preview, status, configuration and
 * device must be the same as there.
 */
@Tag("integration")
@Needs("netconfd")
@SuppressWarnings("NullAway.Init") // repeat sets the fields
class CheckSampleTest {
    private static final String TARGET = "/api/v1/targets/box";
    private static final String BOX = "<box xmlns=\"urn:trimtab:test:shapes\"%s>%s</box>";

    private Clients clients;
    private Ncclient colleague;
    private int port;

    @Test
    void oneSequenceOfEachShape(@TempDir Path folder) throws Exception {
        repeat(folder, 1, new Random(1));
    }

    @Test
    @Tag("thorough")
    void manySequencesOfEachShape(@TempDir Path folder) throws Exception {
        repeat(folder, 20, new Random(Seed.VALUE));
    }

    private void repeat(Path folder, int rounds, Random random) throws Exception {
        String yang = Resources.toString(Resources.getResource("check/shapes.yang"), StandardCharsets.UTF_8);
        Files.writeString(
                Files.createDirectories(folder.resolve("device")).resolve("shapes.yang"),
                yang.replaceAll(".*(tt[:;]|s:openconfig).*", ""));
        try (var device = new Netconfd(Program.HOME, folder.resolve("device"), "--module=shapes");
                Ncclient other = device.client();
                AcmeServer server = AcmeServer.startEmpty(folder.resolve("server"));
                Clients admin = server.clients()) {
            clients = admin;
            colleague = other;
            port = device.port();
            var model = JsonNodeFactory.instance.objectNode();
            model.putArray("source")
                    .addObject()
                    .put("file-name", "shapes.yang")
                    .put("implemented", true)
                    .put("text", yang);
            send("PUT", "/api/v1/models/shapes/1.0.0", model.toString());
            send(
                    "PUT",
                    "/system/v1.0.x/system/system/credentials/credential/lab/files",
                    device.credentials(port).toString());

            // netconfd hashes no password, and joins no ranges.
            for (int round = 0; round < rounds; round++) {
                for (Shape shape : EnumSet.complementOf(EnumSet.of(Shape.UNREADABLE_SECRET, Shape.RANGES))) {
                    repeat(Sample.random(shape, random.nextBoolean() ? Policy.REPORT : Policy.CORRECT, 6, random));
                }
            }
        }
    }

    private void repeat(Sample sample) throws IOException {
        configure(sample.shape().device());
        send("POST", "/api/v1/targets", """
                {"name": "box", "model": "shapes", "version": "1.0.0", "connection": {"address": "127.0.0.1", "port": %d,
                 "protocol": "netconf", "credentials": "lab", "drift": "%s", "drift-interval": 86400, "drift-events": "off"}}""".formatted(port, sample.setting()));
        eventually(
                sample,
                () -> assertThat(send("GET", TARGET, "").at("/state/sync").asText())
                        .isEqualTo("in-sync"));
        List<Long> transactions = new ArrayList<>();
        for (Sample.Outcome expected : sample.outcomes()) {
            String description = expected.step() + " in " + sample;
            JsonNode answer = take(expected, transactions, description);
            if (expected.scene().transactions() > transactions.size()) {
                transactions.add(answer.path("transaction").asLong());
            }
            eventually(description, () -> {
                String sync = expected.scene().state().sync();
                send("GET", TARGET + "/drift", "");
                assertThat(send("GET", TARGET, "").at("/state/sync").asText()).isEqualTo(sync);
                assertThat(device()).isEqualTo(expected.scene().device());
            });
            assertThat(Values.NONE
                            .merged(
                                    "/",
                                    send("GET", TARGET + "/data?path=/&content=config", "")
                                            .toString())
                            .effective())
                    .as(description)
                    .isEqualTo(expected.scene().configuration().effective());
        }
        send("DELETE", TARGET, "");
    }

    private JsonNode take(Sample.Outcome expected, List<Long> transactions, String description) throws IOException {
        return switch (expected.step().kind()) {
            case COLLEAGUE -> {
                configure(expected.scene().device());
                yield MissingNode.getInstance();
            }
            case CHANGE ->
                commit(
                        "/api/v1/transactions",
                        """
                    {"operations": [{"operation": "replace", "target": "box", "path": "/", "value": %s}]}""".formatted(expected.scene().configuration().json()),
                        expected,
                        description);
            case VALUE ->
                commit(
                        "/api/v1/transactions",
                        """
                        {"operations": [{"operation": "%s", "target": "box", "path": "/box/search", "value": "%s"}]}""".formatted(
                                        expected.step().argument().startsWith("-") ? "remove" : "add",
                                        expected.step().argument().replaceAll(".*=|]", "")),
                        expected,
                        description);
            case UNDO ->
                commit(
                        "/api/v1/transactions/"
                                + transactions.get(
                                        Integer.parseInt(expected.step().argument()) - 1) + "/rollback",
                        "",
                        expected,
                        description);
            case IMPORT -> send("POST", TARGET + "/import", "");
            case ADOPT -> send("POST", TARGET + "/drift/adopt", "");
            default -> send("POST", TARGET + "/drift/correct", "");
        };
    }

    private JsonNode commit(String path, String body, Sample.Outcome expected, String description) {
        String preview = String.join(
                "\n",
                send("POST", path + "?dry-run=true", body).path("previews").findValuesAsText("text"));
        assertThat(lines(preview))
                .as(description)
                .isEqualTo(lines(expected.told().preview()));

        JsonNode answer = clients.rest("POST", path + "?allow-effects=overwrite", body, "wait=60")
                .body();
        assertThat(answer.at("/targets/0/status").asText())
                .as("%s: %s", description, answer)
                .isEqualTo(expected.told().status());
        return answer;
    }

    /** Leaves out what only a real device has to say: its validation, and its save. */
    private static List<String> lines(String preview) {
        return preview.lines().filter(line -> line.contains("/box")).sorted().toList();
    }

    private static void eventually(Object description, ThrowingRunnable assertion) {
        await(description.toString())
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .untilAsserted(assertion);
    }

    private JsonNode send(String method, String path, String body) {
        var answer = clients.rest(method, path, body, "");
        assertThat(answer.status()).as("%s", answer).isLessThan(300);
        return answer.body();
    }

    /** It deletes everything first, so that the entries get their order. */
    private void configure(Values values) throws IOException {
        String edit = "<edit-config><target><candidate/></target><config>" + BOX + "</config></edit-config>";
        colleague.run(
                edit.formatted(" xmlns:nc=\"urn:ietf:params:xml:ns:netconf:base:1.0\" nc:operation=\"remove\"", ""),
                        "<commit/>",
                edit.formatted(
                                "",
                                xml(new ObjectMapper().readTree(values.json()).path("shapes:box"))),
                        "<commit/>");
    }

    private static String xml(JsonNode json) {
        return !json.isObject()
                ? json.asText()
                : json.propertyStream()
                        .flatMap(child -> (child.getValue().isArray()
                                        ? child.getValue().valueStream()
                                        : Stream.of(child.getValue()))
                                .map(item -> "<%1$s>%2$s</%1$s>".formatted(child.getKey(), xml(item))))
                        .collect(Collectors.joining());
    }

    private Values device() throws Exception {
        Node box = DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(colleague.read("running"))))
                .getElementsByTagName("box")
                .item(0);
        return Values.of(box == null ? "" : nodes(box, ""));
    }

    /** The children of an element, as {@link Values#of} takes them. */
    private static String nodes(Node parent, String path) {
        var words = new StringBuilder();
        for (Node next = parent.getFirstChild(); next != null; next = next.getNextSibling()) {
            if (next instanceof Element child) {
                String node = path + child.getTagName();
                words.append(
                                switch (child.getTagName()) {
                                    case "name" -> "";
                                    case "clock", "utc", "access" -> nodes(child, node + "/");
                                    case "ntp" -> node + " " + nodes(child, node + "/");
                                    case "search", "admin" -> node + "[.=" + child.getTextContent() + "]";
                                    case "port", "link", "rule" -> {
                                        String entry = node + "["
                                                + child.getElementsByTagName("name")
                                                        .item(0)
                                                        .getTextContent() + "]";
                                        yield entry + " " + nodes(child, entry + "/");
                                    }
                                    default -> node + "=" + child.getTextContent();
                                })
                        .append(' ');
            }
        }
        return words.toString();
    }
}
