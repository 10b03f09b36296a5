package dev.trimtab.cli.feature.sims;

import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.common.ChangeOptions;
import dev.trimtab.cli.common.ChangeOutput;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.sims.SimsApi;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sims import}. */
@Command(
        name = "import",
        description =
                "Stores the cards of a file with their keys, in one transaction. It reads CSV, XLSX, batches with var_Out,"
                        + " srsRAN's user_db.csv and subscribers of Open5GS.",
        footer = {"", "Example: trimtab sims import -t acme --site berlin --group cameras --dry-run vendor.csv"})
final class SimsImportCommand implements Callable<Integer> {

    /** As the server's. */
    private static final int BYTES_MAX = 32 << 20;

    private final Terminal terminal;

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final SiteOptions site = new SiteOptions();

    @Parameters(index = "0", paramLabel = "FILE", description = "the file, or - for standard input")
    private Path file = Path.of("-");

    @Option(names = "--devices", description = "makes a device for each card that has none")
    private boolean devices;

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "makes the devices, and puts them into this device group")
    private @Nullable String group;

    @Option(
            names = "--status",
            paramLabel = "STATUS",
            description = "in-stock or active: for new cards, and for those in stock")
    private @Nullable String status;

    @Option(
            names = "--op-file",
            paramLabel = "FILE",
            description = "a file with the operator's code OP, for cards that come without OPc; - for standard input")
    private @Nullable Path op;

    @Mixin
    private final ChangeOptions options = new ChangeOptions();

    @Mixin
    private final ChangeOutput output;

    SimsImportCommand(Terminal terminal) {
        this.terminal = terminal;
        server = new ServerOptions(terminal);
        output = new ChangeOutput(terminal, answer -> ImportText.lines(answer, options.dryRun()));
    }

    @Override
    public Integer call() throws IOException {
        ApiRequest request = Call.of(SimsApi.IMPORT_SIM_CARDS, site.target())
                .query("site", site.name())
                .query("devices", devices)
                .query("group", group)
                .query("status", status)
                .longerBy(Duration.ofMinutes(5))
                .request();
        request = op == null ? request : request.header("Trimtab-Sim-Op", op(op));
        request = request.file(terminal.bytes(file, BYTES_MAX));
        try (ApiClient api = server.connect()) {
            return output.make(api, request, options);
        }
    }

    private String op(Path from) throws IOException {
        if (from.equals(file)) {
            throw new WrongInputException("the OP and the cards cannot both come from " + from);
        }
        String code = terminal.text(from).replaceAll("\\s", "");
        if (!code.matches("[0-9a-fA-F]{32}")) {
            throw new WrongInputException("the file of --op-file must have 32 hexadecimal digits and nothing else");
        }
        return code;
    }
}
