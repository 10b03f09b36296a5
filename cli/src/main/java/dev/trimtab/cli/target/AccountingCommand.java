package dev.trimtab.cli.target;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.ResourceUrls;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code accounting}. */
@Command(name = "accounting", description = "Shows what a target's adapter does not send as it is configured, and why.")
public final class AccountingCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "TARGET", description = "the target's name")
    private String target = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "PATH", description = "only what concerns this node")
    private String path = "/";

    @Option(names = "--all", description = "also labels, and what is disabled or unused; implied by a PATH")
    private boolean all;

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    public AccountingCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            JsonNode answer = api.send(ApiRequest.get(ResourceUrls.target(target) + "/accounting")
                            .query("path", path))
                    .body();
            output.print(answer, () -> lines(answer));
            return answer.path("known").asBoolean() ? ExitCode.OK : ExitCode.NO_VERDICT;
        }
    }

    private List<String> lines(JsonNode answer) {
        if (!answer.path("known").asBoolean()) {
            return List.of("not known: the target has no adapter, or it has not answered; see 'targets "
                    + Plain.safe(target) + "'");
        }
        List<JsonNode> remarks = answer.path("remarks")
                .valueStream()
                .filter(remark -> all
                        || !path.equals("/")
                        || !remark.path("status").asText().equals("not-needed"))
                .toList();
        return remarks.isEmpty()
                ? List.of("the adapter sends everything that needs sending")
                : BackendState.remarks(remarks);
    }
}
