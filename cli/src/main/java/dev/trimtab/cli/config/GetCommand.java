package dev.trimtab.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.client.ResourceUrls;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.TargetOption;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Outline;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code get --target T [PATH]}. */
@Command(
        name = "get",
        description = "Reads what stands at a path of a target.",
        footer = {"", "Example: trimtab get --target acme '/traffic-class[traffic-class-id=gold]' -o json"})
public final class GetCommand implements Callable<Integer> {
    /** Parts of a tree, as they are typed. */
    enum Content {
        config,
        state,
        all
    }

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final TargetOption target = new TargetOption();

    @Parameters(index = "0", arity = "0..1", defaultValue = "/", paramLabel = "PATH", description = "all when left out")
    private ConfigPath path = ConfigPath.ROOT;

    @Option(
            names = "--content",
            paramLabel = "PART",
            defaultValue = "all",
            description = "config is what clients write, state what the target reports, all is both")
    private Content content = Content.all;

    @Option(names = "--depth", paramLabel = "N", description = "shows N levels; all when left out")
    private int depth;

    @Option(names = "--no-defaults", description = "leaves out values that nobody has set")
    private boolean noDefaults;

    @Option(names = "--revision", paramLabel = "N", description = "the configuration as it was at this revision")
    private @Nullable Long revision;

    @Mixin
    private final OutputOptions output;

    public GetCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            JsonNode found = api.send(request()).body();
            output.print(found, () -> Outline.lines(found));
            return ExitCode.OK;
        }
    }

    private ApiRequest request() {
        ApiRequest request = ResourceUrls.data("GET", target.name(), path).query("content", content.name());
        request = depth > 0 ? request.query("depth", String.valueOf(depth)) : request;
        request = noDefaults ? request.query("defaults", "false") : request;
        return revision == null
                ? request
                : request.query("revision", String.valueOf(revision)).aboutThePast();
    }
}
