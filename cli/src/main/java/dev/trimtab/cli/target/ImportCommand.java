package dev.trimtab.cli.target;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.common.ApprovalOption;
import dev.trimtab.cli.common.ChangeOutput;
import dev.trimtab.cli.common.DeviceAddress;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.SelectorOption;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.ChangeText;
import dev.trimtab.cli.text.Lines;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.Json;
import dev.trimtab.client.RefusedException;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.common.ApiChangeDto;
import dev.trimtab.contract.common.ApiTargetChangeDto;
import dev.trimtab.contract.targets.ImportPreviewDto;
import dev.trimtab.contract.targets.TargetSettingsDto;
import dev.trimtab.contract.targets.TargetStateDto;
import dev.trimtab.contract.targets.TargetsApi;
import dev.trimtab.contract.transactions.TransactionsApi;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code import}. */
@Command(
        name = "import",
        description =
                "Imports a device's current configuration into its target. With --address and --model, it adds the target first.")
public final class ImportCommand implements Callable<Integer> {
    private static final int TRIES = 15;
    private static final String WAITING = "pending|unreachable";
    /** An import takes as long as the backend is large. {@link ImportProgress} finds a server that has stopped answering. */
    private static final Duration UNLIMITED = Duration.ofDays(365);

    private final Terminal terminal;

    @Parameters(index = "0", arity = "0..1", paramLabel = "TARGET", description = "the target's name")
    private String target = "";

    private final SelectorOption selector = new SelectorOption();

    private final WaveOptions waves = new WaveOptions();

    @Option(names = "--address", paramLabel = "HOST", description = "the device's address, for a new target")
    private String address = "";

    @Option(names = "--port", paramLabel = "PORT", description = "its port; 9339 when left out, or 830 with --netconf")
    private int port;

    @Option(
            names = "--call-home",
            paramLabel = "SHA256:...",
            description =
                    "instead of --address: the fingerprint of a NETCONF device that calls home; see 'targets callers'")
    private String caller = "";

    @Option(names = "--proxy", paramLabel = "NAME", description = "the proxy that the new target's device is behind")
    private String proxy = "";

    @Option(names = "--model", paramLabel = "NAME/VERSION", description = "the model of a new target")
    private String model = "";

    @Option(names = "--credentials", paramLabel = "FOLDER", description = "the server's credentials for the device")
    private String credentials = "";

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description =
                    "the device profile, such as ios-xe, sr-linux, sonic, junos or netconf-sha1. With NETCONF, the default comes from the device's hello message")
    private String profile = "";

    @Option(names = "--netconf", description = "the device speaks NETCONF, not gNMI")
    private boolean netconf;

    @Option(names = "--observe-only", description = "never writes to the new target, and imports it periodically")
    private boolean observes;

    @Option(names = "--no-tls", description = "the device does not speak TLS")
    private boolean plain;

    @Option(names = "--backend", paramLabel = "NAME", description = "the backend to read, if the target has several")
    private String backend = "";

    @Option(
            names = "--path",
            paramLabel = "PATH",
            description = "imports only this path, such as /system/ntp; can be repeated")
    private List<String> paths = new ArrayList<>();

    @Option(names = "--dry-run", description = "only shows what would be imported")
    private boolean dryRun;

    private final ApprovalOption approval = new ApprovalOption();

    @Option(names = "--wait", description = "waits until the backends have the import, however long that takes")
    private boolean waits;

    private final ServerOptions server;

    private final OutputOptions output;

    public ImportCommand(Terminal terminal) {
        this.terminal = terminal;
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!caller.isEmpty() && !address.isEmpty()) {
            throw new WrongInputException("give one of --address and --call-home");
        }
        if (observes && !addsTarget()) {
            throw new WrongInputException(
                    "--observe-only is for a new target, and needs --address; 'targets observe' switches an existing one");
        }
        if (netconf && !addsTarget()) {
            throw new WrongInputException("--netconf is for a new target, and needs --address");
        }
        if (!proxy.isEmpty() && address.isEmpty()) {
            throw new WrongInputException("--proxy is for a new target, and needs --address");
        }
        selector.requireThisOr(target);
        waves.check(selector);
        if (selector.isGiven()
                && (waits || !(address + caller + model + credentials + profile).isEmpty() || port != 0 || plain)) {
            throw new WrongInputException("--selector takes neither --wait nor the settings of a new target");
        }
        try (ApiClient api = server.connect()) {
            if (selector.isGiven()) {
                var call = Call.of(TargetsApi.IMPORT_SELECTED)
                        .query("paths", chosenPaths())
                        .filter("backend", backend)
                        .filter("dry-run", dryRun ? "true" : "");
                return new SelectedBackends(terminal, output, waves).run(api, selector.addTo(approval.addTo(call)));
            }
            if (addsTarget()) {
                Call.of(TargetsApi.ADD_TARGET).body(settings()).json(api);
                if (output.forPeople() && !dryRun) {
                    terminal.out().println(Plain.line("target {} added", target));
                }
            }
            var progress = new ImportProgress(
                    api, Call.of(TargetsApi.GET_IMPORT_PROGRESS, target).filter("backend", backend), terminal.err());
            JsonNode preview = progress.during(() -> preview(api));
            var found = ImportPreviewDto.of(preview);
            if (dryRun) {
                List<String> configuration =
                        found.configuration().toPrettyString().lines().toList();
                output.print(
                        preview,
                        () -> new Lines()
                                .addEach("{}", configuration)
                                .addAll(left(found))
                                .addAll(found.violationsOrEmpty().stream()
                                        .map(one -> Plain.line(
                                                "breaks a rule: {}: {} ({})", one.path(), one.message(), one.rule()))
                                        .toList())
                                .addEach("warning: {}", found.warningsOrEmpty())
                                .toList());
                String refusal = found.refusalOr("");
                if (!refusal.isEmpty()) {
                    terminal.err().println(Plain.line("the import would be refused: {}", refusal));
                }
                return refusal.isEmpty() ? ExitCode.OK : ExitCode.REFUSED;
            }
            var call = Call.of(TargetsApi.IMPORT_CONFIGURATION, target)
                    .query("paths", chosenPaths())
                    .filter("backend", backend)
                    .longerBy(UNLIMITED);
            JsonNode answer = progress.during(() -> approval.addTo(call).json(api));
            var change = ApiChangeDto.of(answer);
            output.print(
                    answer,
                    () -> new Lines()
                            .addAll(
                                    observes && !change.changed()
                                            ? List.of(
                                                    "its configuration is stored, and is imported again at each drift check")
                                            : ChangeText.committed(change))
                            .addAll(left(found))
                            .toList());
            ChangeOutput.warn(terminal, answer);
            return waits ? awaitBackends(api, progress, change.transactionOr(0L)) : ExitCode.OK;
        }
    }

    /** @param transaction 0 if the import has changed nothing */
    private int awaitBackends(ApiClient api, ImportProgress progress, long transaction) throws InterruptedException {
        TargetStateDto first = state(api);
        if ("unrestored".equals(first.cause())) { // only a person ends that wait
            terminal.err().println(target + ": " + Plain.of(first.lastError()));
            return ExitCode.NO_VERDICT;
        }
        List<ApiTargetChangeDto> targets =
                transaction == 0 ? List.of() : progress.during(() -> results(api, transaction));
        TargetStateDto state = progress.during(() -> settledState(api));
        if ("refused".equals(state.sync())) {
            terminal.err().println(target + ": refused: " + Plain.of(state.lastError()));
            return ExitCode.REFUSED;
        }
        targets.forEach(one -> terminal.err().println(ChangeText.target(one)));
        return targets.stream().anyMatch(one -> "refused".equals(one.status())) ? ExitCode.REFUSED : ExitCode.OK;
    }

    private static List<ApiTargetChangeDto> results(ApiClient api, long transaction) throws InterruptedException {
        while (true) {
            List<ApiTargetChangeDto> now = ChangeText.targets(
                    Call.of(TransactionsApi.GET_TRANSACTION, transaction).send(api));
            if (now.stream().noneMatch(one -> one.statusOr("").matches(WAITING))) {
                return now;
            }
            TimeUnit.SECONDS.sleep(1);
        }
    }

    /** After an import, a backend is sent again what it has refused. A refusal counts at the second poll, since states are published with a delay. */
    private TargetStateDto settledState(ApiClient api) throws InterruptedException {
        String last = "";
        while (true) {
            TargetStateDto state = state(api);
            String sync = state.syncOr("");
            if (sync.equals("refused") ? sync.equals(last) : !sync.matches(WAITING)) {
                return state;
            }
            last = sync;
            TimeUnit.SECONDS.sleep(1);
        }
    }

    private TargetStateDto state(ApiClient api) {
        return Call.of(TargetsApi.GET_TARGET, target).send(api).stateOr(new TargetStateDto());
    }

    private boolean addsTarget() {
        return !address.isEmpty() || !caller.isEmpty();
    }

    private @Nullable String chosenPaths() {
        return paths.isEmpty() ? null : String.join(",", paths);
    }

    private TargetSettingsDto settings() {
        String[] parts = model.split("/", 2);
        if (parts.length != 2) {
            throw new WrongInputException("--model is the name and the version, such as openconfig/1.0.0");
        }
        ObjectNode connection = caller.isEmpty()
                ? Json.object().put("address", address)
                : Json.object().put("call-home", caller).put("protocol", "netconf");
        if (terminal.isInteractive()) {
            connection.put("drift", "report");
        }
        if (netconf && caller.isEmpty()) {
            connection.put("protocol", "netconf").put("port", DeviceAddress.PORT);
        }
        if (!proxy.isEmpty()) {
            connection.put("proxy", proxy);
        }
        if (port != 0) {
            connection.put("port", port);
        }
        if (observes) {
            connection.put("observe-only", true);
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
        return new TargetSettingsDto()
                .withName(target)
                .withModel(parts[0])
                .withVersion(parts[1])
                .withConnection(connection);
    }

    /** The connection to a new device takes a moment. */
    private JsonNode preview(ApiClient api) throws InterruptedException {
        for (int i = 1; ; i++) {
            try {
                return Call.of(TargetsApi.PREVIEW_IMPORT, target)
                        .query("paths", chosenPaths())
                        .filter("backend", backend)
                        .longerBy(UNLIMITED)
                        .json(api);
            } catch (RefusedException e) {
                if (i == TRIES || e.problem().status() != 503) {
                    throw e;
                }
                TimeUnit.SECONDS.sleep(1);
            }
        }
    }

    private static List<String> left(ImportPreviewDto found) {
        return Stream.concat(
                        found.deletedOrEmpty().stream()
                                .map(path -> hasAttribute(found, path)
                                        ? Plain.line("no longer managed: {}", path)
                                        : Plain.line("deleted, since the backend does not have it: {}", path)),
                        found.foreign().stream()
                                .map(one ->
                                        Plain.line("not imported: {}: {} ({})", one.path(), one.message(), one.rule())))
                .toList();
    }

    private static boolean hasAttribute(ImportPreviewDto found, String path) {
        return found.foreign().stream()
                .anyMatch(one -> one.rule().equals("attribute")
                        && ((path + "/").startsWith(one.path() + "/") || path.startsWith(one.path() + "[")));
    }
}
