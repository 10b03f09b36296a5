package dev.trimtab.cli.config;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.common.ChangeOptions;
import dev.trimtab.cli.common.ChangeOutput;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.TargetOption;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code allocate --target T PATH...}. */
@Command(
        name = "allocate",
        description = "Gives leaves the next free address, prefix or VLAN ID.",
        footer = {
            "",
            "Example: trimtab allocate --target sites '/site[name=berlin]/prefix[name=lab]/cidr' --length 25",
            "A leaf that has a value from the pool keeps it. Several leaves are one transaction."
        })
public final class AllocateCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Mixin
    private final TargetOption target = new TargetOption();

    @Parameters(
            arity = "1..*",
            paramLabel = "PATH",
            description = "a leaf, such as /site[name=berlin]/vlan[name=LAB]/id")
    private List<ConfigPath> paths = List.of();

    @Option(
            names = "--pool",
            paramLabel = "POOL",
            description = "a part of the leaf's pool: a prefix, or a range such as 800..899")
    private @Nullable String pool;

    @Option(names = "--length", paramLabel = "BITS", description = "of the prefix that is wanted")
    private @Nullable Integer length;

    @Mixin
    private final ChangeOptions options = new ChangeOptions();

    @Mixin
    private final ChangeOutput output;

    public AllocateCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new ChangeOutput(terminal);
    }

    @Override
    public Integer call() throws IOException {
        ObjectNode wanted = Json.object();
        if (pool != null) {
            wanted.put("pool", pool);
        }
        if (length != null) {
            wanted.put("length", length);
        }
        ObjectNode body = Json.object();
        ArrayNode operations = body.putArray("operations");
        for (ConfigPath path : paths) {
            operations
                    .addObject()
                    .put("operation", "allocate")
                    .put("target", target.name())
                    .put("path", path.text())
                    .set("value", wanted);
        }
        try (ApiClient api = server.connect()) {
            return output.print(
                    api.send(options.apply(new ApiRequest("POST", "/api/v1/transactions").body(body))), options);
        }
    }
}
