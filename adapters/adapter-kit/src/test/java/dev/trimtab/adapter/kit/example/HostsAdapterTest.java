package dev.trimtab.adapter.kit.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.trimtab.adapter.kit.AdapterServer;
import dev.trimtab.adapter.kit.AdapterSettings;
import dev.trimtab.adapter.kit.fake.FakeSystems;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.codec.SetExtension;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.TypedValue;
import dev.trimtab.proto.gnmi.Update;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.proto.v1.Reminder;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostsAdapterTest {
    private static final Path HOME = Path.of(System.getProperty("trimtab.home"));
    private static final URI SERVER = URI.create("http://names.example");

    @TempDir
    private Path folder;

    @Test
    void hostsBecomeRecordsAndDeletedOnesGo() throws Exception {
        var systems = new FakeSystems(HostsTranslation.RECORD);

        set(systems, SERVER, "a", "b");
        assertThat(systems.objects(SERVER, HostsTranslation.RECORD)).containsOnlyKeys("a", "b");

        set(systems, SERVER, "b");
        assertThat(systems.log()).containsExactly("put record 'a'", "put record 'b'", "delete record 'a'");
    }

    @Test
    void aSmallChangeOfManyHostsWritesLittleAndOutlivesARestart() throws IOException {
        var systems = new FakeSystems(HostsTranslation.RECORD);
        String[] names = IntStream.range(0, 50).mapToObj(i -> "h" + i).toArray(String[]::new);

        send(systems, whole(SERVER, names), deletion("h1"));
        for (String file : List.of("targets/office.accepted", "ledgers/office.ledger")) {
            assertThat(Files.readAllLines(folder.resolve(file)).getLast()).hasSizeLessThan(100);
        }
        send(systems, with(Reminder.newBuilder().setDifference(true), deletion("h2")));

        assertThat(systems.log().stream().skip(names.length))
                .containsExactly("delete record 'h1'", "delete record 'h2'");
    }

    @Test
    void anAdapterWithoutItsFilesTakesNoDifferenceAndIsRemindedOfWhatItMade() throws IOException {
        var systems = new FakeSystems(HostsTranslation.RECORD);
        set(systems, SERVER, "a", "b");
        folder = folder.resolve("empty");

        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(() -> send(systems, with(Reminder.newBuilder().setDifference(true), deletion("a"))))
                .withMessageStartingWith("UNAVAILABLE");
        send(systems, with(Reminder.newBuilder().addEarlier(whole(SERVER, "a", "b")), whole(SERVER, "b")));

        assertThat(systems.log()).containsExactly("put record 'a'", "put record 'b'", "delete record 'a'");
    }

    @Test
    void aRefusalReachesTheClientInTheWordsOfTheServer() {
        var systems = new FakeSystems(HostsTranslation.RECORD);
        systems.refuse(SERVER, "the zone is locked");

        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(() -> set(systems, SERVER, "a"))
                .withMessageStartingWith("ABORTED: the zone is locked");
    }

    @Test
    void whatTheNameServerHasNoWordsForIsNamed() {
        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(() -> set(new FakeSystems(HostsTranslation.RECORD), SERVER, "a_b"))
                .withMessageContaining("/host[name=a_b]/name")
                .withMessageContaining("takes no underscores");
    }

    @Test
    void theClientWritesAndDeletesOverHttp() throws Exception {
        Map<String, String> records = new ConcurrentHashMap<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/records/", exchange -> answer(exchange, records));
        server.start();
        try {
            URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());

            set(new HostsClient(), address, "a", "b");
            set(new HostsClient(), address, "b");

            assertThat(records).containsExactly(Map.entry("/records/b", "{\"address\":\"10.0.0.1\"}"));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void theReferenceShowsThisCode() throws IOException {
        Path example = Path.of("adapters/adapter-kit/src/test/java/dev/trimtab/adapter/kit/example");

        assertThat(javaBlocks("docs/reference/adapter-kit.md"))
                .filteredOn(block -> block.contains(" class "))
                .hasSize(3)
                .allSatisfy(block -> assertThat(sources(example)).contains(block));
    }

    @Test
    void theHowToShowsTheCodeOfANewProject() throws IOException {
        assertThat(javaBlocks("docs/how-to/add-an-adapter.md"))
                .hasSize(2)
                .allSatisfy(block ->
                        assertThat(sources(Path.of("examples/adapter/src"))).contains(block));
    }

    private static List<String> javaBlocks(String page) throws IOException {
        return Pattern.compile("```java\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(HOME.resolve(page)))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    private static String sources(Path below) throws IOException {
        var code = new StringBuilder();
        try (Stream<Path> files = Files.walk(HOME.resolve(below))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                code.append(Files.readString(file));
            }
        }
        return code.toString();
    }

    /** Starts the adapter as the last call left it, and replaces the whole configuration. */
    private void set(SystemClient client, URI server, String... names) throws IOException {
        send(client, whole(server, names));
    }

    private static SetRequest whole(URI server, String... names) {
        var hosts = new StringBuilder();
        for (String name : names) {
            hosts.append(hosts.isEmpty() ? "" : ",").append("{\"name\": \"" + name + "\", \"address\": \"10.0.0.1\"}");
        }
        String json = "{\"hosts:name-server\": \"" + server + "\", \"hosts:host\": [" + hosts + "]}";
        return replace(json);
    }

    private static SetRequest deletion(String name) {
        return replace("").toBuilder()
                .clearReplace()
                .addDelete(GnmiPaths.encode(dev.trimtab.model.Path.parse("/host[name=" + name + "]")))
                .build();
    }

    private static SetRequest with(Reminder.Builder reminder, SetRequest request) {
        return request.toBuilder()
                .addExtension(SetExtension.of(reminder.build()))
                .build();
    }

    private void send(SystemClient client, SetRequest... requests) throws IOException {
        try (AdapterServer adapter = HostsProcess.start(AdapterSettings.of("127.0.0.1", 0, folder), client)) {
            ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", adapter.port())
                    .usePlaintext()
                    .build();
            try {
                for (SetRequest request : requests) {
                    gNMIGrpc.newBlockingStub(channel).set(request);
                }
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private static SetRequest replace(String json) {
        return SetRequest.newBuilder()
                .setPrefix(dev.trimtab.proto.gnmi.Path.newBuilder().setTarget("office"))
                .addReplace(Update.newBuilder()
                        .setVal(TypedValue.newBuilder().setJsonIetfVal(ByteString.copyFromUtf8(json))))
                .build();
    }

    private static void answer(HttpExchange exchange, Map<String, String> records) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            byte[] body = exchange.getRequestBody().readAllBytes();
            String record = switch (exchange.getRequestMethod()) {
                case "PATCH" -> {
                    records.put(path, new String(body, StandardCharsets.UTF_8));
                    yield "{}";
                }
                case "DELETE" -> records.remove(path);
                default -> records.get(path);
            };
            exchange.sendResponseHeaders(record == null ? 404 : 200, record == null ? -1 : record.length());
            if (record != null) {
                exchange.getResponseBody().write(record.getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
