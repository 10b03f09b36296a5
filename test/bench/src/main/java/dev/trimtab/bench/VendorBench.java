package dev.trimtab.bench;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.fixtures.server.ServerProcess;
import dev.trimtab.proto.gnmi.CapabilityRequest;
import dev.trimtab.proto.gnmi.CapabilityResponse;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.GetResponse;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The first import of a recorded SR Linux beside the loading of its YANG, the import of a second one beside the first, and its test. */
final class VendorBench extends gNMIGrpc.gNMIImplBase {
    static final String NAME = "south.vendor";

    private static final Path RECORDED =
            Path.of(System.getProperty("trimtab.corpora", "../shared/corpora"), "devices", "sr-linux");
    private static final int TEST_RUNS = 30;

    private final List<Path> yang;
    private final String configuration;
    private final String features;

    private VendorBench() throws IOException {
        try (Stream<Path> all = Files.walk(RECORDED.resolve("yang"))) {
            yang = all.filter(file -> file.toString().endsWith(".yang")).toList();
        }
        JsonNode running = JSON.readTree(
                        RECORDED.resolve("recorded/running.json").toFile())
                .get(0);
        running.findParents("_annotate").forEach(node -> ((ObjectNode) node).remove("_annotate"));
        configuration = running.toString();
        Path definitions = yang.stream()
                .filter(file -> file.endsWith("srl_nokia-features.yang"))
                .findFirst()
                .orElseThrow();
        features = JSON.writeValueAsString(Pattern.compile("(?m)^ *feature ([\\w.-]+)")
                .matcher(Files.readString(definitions))
                .results()
                .map(one -> one.group(1))
                .filter(name -> !name.matches("fpcx|platform-imgmt|platform-vsrl|system-fips-mode"))
                .toList());
    }

    /** None where the corpus is not there. */
    static List<Row> rows(Path folder) {
        if (!Files.isDirectory(RECORDED)) {
            return List.of();
        }
        try (ServerProcess server = Processes.server(folder);
                var admin = new AdminClient(server)) {
            return new VendorBench().measure(admin);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Row> measure(AdminClient admin) throws IOException {
        Server device = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(this)
                .build()
                .start();
        try {
            long start = System.nanoTime();
            JsonNode advice = advice(admin, "first", device.getPort());
            ObjectNode build =
                    JSON.createObjectNode().put("profile", "sr-linux").put("zip", zip());
            build.set("modules", advice.path("modules"));
            JsonNode built = JSON.readTree(admin.send("POST", "/api/v1/gnmi/model", build.toString()));
            long loading = System.nanoTime();
            admin.send("PUT", "/api/v1/models/srl/1.0.0", built.path("model").toString());
            long loaded = System.nanoTime();
            imports(admin, "first", device.getPort(), advice);
            long first = System.nanoTime();
            imports(admin, "second", device.getPort(), advice(admin, "second", device.getPort()));
            long second = System.nanoTime();
            return List.of(
                    row("first", first - start, "loading its YANG", loaded - loading, 2),
                    row("second", second - first, "the first", first - start, 0.1),
                    test(admin));
        } finally {
            device.shutdownNow();
        }
    }

    /** The test without writes, beside a drift check of the same device. */
    private static Row test(AdminClient admin) {
        long test = Long.MAX_VALUE;
        long drift = Long.MAX_VALUE;
        for (int run = 0; run < TEST_RUNS; run++) {
            long start = System.nanoTime();
            admin.send("GET", "/api/v1/targets/first/drift", "");
            long compared = System.nanoTime();
            admin.send("POST", "/system/v1.0.x/system/system/targets/target/first/test", "{}");
            test = Math.min(test, System.nanoTime() - compared);
            drift = Math.min(drift, compared - start);
        }
        return row("test", test, "a drift check", drift, 3);
    }

    private static Row row(String name, long nanos, String baseline, long baselineNanos, double max) {
        double ratio = (double) nanos / baselineNanos;
        return new Row(
                NAME + "." + name,
                "a recorded SR Linux",
                nanos / 1e6,
                "ms",
                null,
                baseline + " " + baselineNanos / 1_000_000 + " ms",
                ratio,
                "at most " + max,
                ratio <= max);
    }

    private static JsonNode advice(AdminClient admin, String name, int port) throws IOException {
        String trial = """
                {"operations": [{"operation": "create", "target": "system", "path": "/system/targets/target[name=%s]",
                 "value": {"model": "aether", "version": "2.1.0", "connection": {"address": "127.0.0.1", "port": %d, "tls": false}}}]}""".formatted(name, port);
        return JSON.readTree(admin.send("POST", "/api/v1/targets/" + name + "/connection-test?protocol=gnmi", trial))
                .path("advice");
    }

    private static void imports(AdminClient admin, String name, int port, JsonNode advice) {
        ObjectNode target =
                JSON.createObjectNode().put("name", name).put("model", "srl").put("version", "1.0.0");
        target.putObject("connection")
                .put("address", "127.0.0.1")
                .put("port", port)
                .put("tls", false)
                .put("observe-only", true)
                .setAll((ObjectNode) advice.path("connection"));
        admin.send("POST", "/api/v1/targets", target.toString());
        String place = "/api/v1/targets/" + name;
        ImportBench.awaitComparison(admin, place);
        admin.send("GET", place + "/import", "");
        admin.send("POST", place + "/import", "");
    }

    private String zip() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (Path file : yang) {
                zip.putNextEntry(new ZipEntry(RECORDED.relativize(file).toString()));
                Files.copy(file, zip);
            }
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    @Override
    public void capabilities(CapabilityRequest request, StreamObserver<CapabilityResponse> answer) {
        var all = CapabilityResponse.newBuilder();
        yang.forEach(file -> all.addSupportedModelsBuilder()
                .setName(file.getFileName().toString().replace(".yang", "")));
        answer.onNext(all.build());
        answer.onCompleted();
    }

    /** Its only state is its features. */
    @Override
    public void get(GetRequest request, StreamObserver<GetResponse> answer) {
        var all = GetResponse.newBuilder();
        if (request.getType() == GetRequest.DataType.CONFIG) {
            all.addNotificationBuilder()
                    .addAllUpdate(Client.update("", "/", configuration).getUpdateList());
        } else if (request.getPathList().stream()
                .anyMatch(path -> path.getElemList().stream()
                        .anyMatch(one -> one.getName().equals("features")))) {
            all.addNotificationBuilder()
                    .addAllUpdate(
                            Client.update("", "/system/features", features).getUpdateList());
        }
        answer.onNext(all.build());
        answer.onCompleted();
    }
}
