package dev.trimtab.cli.target;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.client.ResourceUrls;
import dev.trimtab.cli.common.ApprovalOption;
import dev.trimtab.cli.common.DeviceAddress;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.ChangeText;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.RefusedException;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code import}. */
@Command(
        name = "import",
        description =
                "Makes what a device has configured the configuration of its target. With --address and --model the"
                        + " target is added first.")
public final class ImportCommand implements Callable<Integer> {
    private static final int TRIES = 15;
    private static final String WAITING = "pending|unreachable";
    /** An import takes as long as the backend is large. {@link ImportProgress} finds a server that has stopped answering. */
    private static final Duration UNLIMITED = Duration.ofDays(365);

    private final Terminal terminal;

    @Parameters(index = "0", paramLabel = "TARGET", description = "the target's name")
    private String target = "";

    @Option(names = "--address", paramLabel = "HOST", description = "where the device is, for a new target")
    private String address = "";

    @Option(names = "--port", paramLabel = "PORT", description = "its port; 9339 when left out, or 830 with --netconf")
    private int port;

    @Option(names = "--model", paramLabel = "NAME/VERSION", description = "the model of a new target")
    private String model = "";

    @Option(names = "--credentials", paramLabel = "FOLDER", description = "the server's credentials for the device")
    private String credentials = "";

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "its dialect: ios-xe, ios-xr, sr-linux or sonic; netconf-1.0 or netconf-minimal")
    private String profile = "";

    @Option(names = "--netconf", description = "the device speaks NETCONF, not gNMI")
    private boolean netconf;

    @Option(names = "--no-tls", description = "the device does not speak TLS")
    private boolean plain;

    @Option(names = "--backend", paramLabel = "NAME", description = "the backend to read, where the target has several")
    private String backend = "";

    @Option(names = "--dry-run", description = "only shows what would be imported")
    private boolean dryRun;

    @Mixin
    private final ApprovalOption approval = new ApprovalOption();

    @Option(names = "--wait", description = "waits until the backends have the import, however long that takes")
    private boolean waits;

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    public ImportCommand(Terminal terminal) {
        this.terminal = terminal;
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (netconf && address.isEmpty()) {
            throw new WrongInputException("--netconf is for a new target, and needs --address");
        }
        String query = backend.isEmpty() ? "" : "?backend=" + URLEncoder.encode(backend, StandardCharsets.UTF_8);
        String url = ResourceUrls.target(target) + "/import" + query;
        try (ApiClient api = server.connect()) {
            if (!address.isEmpty()) {
                api.send(new ApiRequest("POST", "/api/v1/targets").body(settings()));
            }
            var progress =
                    new ImportProgress(api, ResourceUrls.target(target) + "/import/progress" + query, terminal.err());
            JsonNode found = progress.during(() -> preview(api, url));
            if (dryRun) {
                output.print(found, () -> lines(found));
                return ExitCode.OK;
            }
            var request = new ApiRequest("POST", url).longerBy(UNLIMITED);
            JsonNode answer =
                    progress.during(() -> api.send(approval.addTo(request)).body());
            output.print(answer, () -> {
                List<String> lines = new ArrayList<>(ChangeText.committed(answer));
                lines.addAll(left(found));
                return lines;
            });
            return waits
                    ? awaitBackends(api, progress, answer.path("transaction").asLong())
                    : ExitCode.OK;
        }
    }

    /** @param transaction 0 if the import has changed nothing */
    private int awaitBackends(ApiClient api, ImportProgress progress, long transaction) throws InterruptedException {
        JsonNode targets =
                transaction == 0 ? MissingNode.getInstance() : progress.during(() -> results(api, transaction));
        JsonNode state = progress.during(() -> settledState(api));
        if (state.path("sync").asText().equals("refused")) {
            terminal.err().println(target + ": refused: " + Plain.of(state.path("last-error")));
            return ExitCode.REFUSED;
        }
        targets.forEach(one -> terminal.err().println(ChangeText.target(one)));
        return targets.valueStream().anyMatch(one -> one.path("status").asText().equals("refused"))
                ? ExitCode.REFUSED
                : ExitCode.OK;
    }

    private static JsonNode results(ApiClient api, long transaction) throws InterruptedException {
        while (true) {
            JsonNode now = api.send(ApiRequest.get("/api/v1/transactions/" + transaction))
                    .body()
                    .path("targets");
            if (now.valueStream().noneMatch(one -> one.path("status").asText().matches(WAITING))) {
                return now;
            }
            TimeUnit.SECONDS.sleep(1);
        }
    }

    /** After an import, a backend is sent again what it has refused. A refusal counts at the second poll, since states are published with a delay. */
    private JsonNode settledState(ApiClient api) throws InterruptedException {
        String last = "";
        while (true) {
            JsonNode state =
                    api.send(ApiRequest.get(ResourceUrls.target(target))).body().path("state");
            String sync = state.path("sync").asText();
            if (sync.equals("refused") ? sync.equals(last) : !sync.matches(WAITING)) {
                return state;
            }
            last = sync;
            TimeUnit.SECONDS.sleep(1);
        }
    }

    private ObjectNode settings() {
        String[] parts = model.split("/", 2);
        if (parts.length != 2) {
            throw new WrongInputException("--model is the name and the version, such as openconfig/1.0.0");
        }
        ObjectNode settings = JsonNodeFactory.instance.objectNode();
        settings.put("name", target).put("model", parts[0]).put("version", parts[1]);
        ObjectNode connection = settings.putObject("connection").put("address", address);
        if (netconf) {
            connection.put("protocol", "netconf").put("port", DeviceAddress.PORT);
        }
        if (port != 0) {
            connection.put("port", port);
        }
        if (plain) {
            connection.put("tls", false);
        }
        if (!profile.isEmpty()) {
            connection.put("profile", profile);
        }
        if (!credentials.isEmpty()) {
            connection.put("credentials", credentials);
        }
        return settings;
    }

    /** The connection to a new device takes a moment. */
    private static JsonNode preview(ApiClient api, String url) throws InterruptedException {
        for (int i = 1; ; i++) {
            try {
                return api.send(ApiRequest.get(url).longerBy(UNLIMITED)).body();
            } catch (RefusedException e) {
                if (i == TRIES || e.problem().status() != 503) {
                    throw e;
                }
                TimeUnit.SECONDS.sleep(1);
            }
        }
    }

    private static List<String> lines(JsonNode found) {
        List<String> lines = new ArrayList<>(found.path("configuration")
                .toPrettyString()
                .lines()
                .map(Plain::safe)
                .toList());
        lines.addAll(left(found));
        return lines;
    }

    private static List<String> left(JsonNode found) {
        List<String> lines = new ArrayList<>();
        for (JsonNode one : found.path("foreign")) {
            lines.add("left on the device: " + Plain.of(one.path("path")) + ": " + Plain.of(one.path("message")) + " ("
                    + Plain.of(one.path("rule")) + ")");
        }
        return lines;
    }
}
