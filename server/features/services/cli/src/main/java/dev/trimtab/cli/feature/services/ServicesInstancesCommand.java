package dev.trimtab.cli.feature.services;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code services instances [NAME]}. */
@Command(
        name = "instances",
        description = "Lists instances, each with the status of the backends that hold its values.")
final class ServicesInstancesCommand implements Callable<Integer> {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "the service; all when left out")
    private String name = "";

    @Option(
            names = {"-t", "--target"},
            paramLabel = "TARGET",
            description = "lists only those that this target holds")
    private String target = "";

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    private final Terminal terminal;

    ServicesInstancesCommand(Terminal terminal) {
        this.terminal = terminal;
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            ObjectNode document = Json.object();
            ArrayNode instances = document.putArray("instances");
            for (JsonNode service : chosen(ServiceList.read(api))) {
                if (name.isEmpty() && service.has("problem")) {
                    terminal.warn("service " + Plain.of(service.path("name")) + " is left out: "
                            + Plain.of(service.path("problem")));
                } else {
                    read(api, service, instances);
                }
            }
            output.print(document, () -> table(instances));
            return ExitCode.OK;
        }
    }

    private List<JsonNode> chosen(ServiceList services) {
        if (!name.isEmpty()) {
            return List.of(services.require(name));
        }
        return target.isEmpty() ? services.all().toList() : services.requireOn(target);
    }

    private void read(ApiClient api, JsonNode service, ArrayNode into) {
        ApiRequest all = ServiceList.instances(service).query("limit", "1000");
        ApiRequest first = target.isEmpty() ? all : all.query("target", target);
        String next = "";
        do {
            JsonNode page = api.send(next.isEmpty() ? first : first.query("after", next))
                    .body();
            page.path("instances")
                    .forEach(one -> into.addObject()
                            .put("service", service.path("name").asText())
                            .setAll((ObjectNode) one));
            next = page.path("next").asText();
        } while (!next.isEmpty());
    }

    private static List<String> table(JsonNode instances) {
        var table = new Table(List.of("service", "target", "instance", "status", "values", "on"));
        for (JsonNode one : instances) {
            String targets = one.path("targets")
                    .valueStream()
                    .map(on -> Plain.of(on.path("target"))
                            + (on.path("status").equals(one.path("status"))
                                    ? ""
                                    : " (" + Plain.of(on.path("status")) + ")"))
                    .collect(Collectors.joining(", "));
            table.row(List.of(
                    Plain.of(one.path("service")),
                    Plain.of(one.path("target")),
                    Plain.of(one.path("path")),
                    Plain.of(one.path("status")),
                    Plain.of(one.path("values")),
                    targets));
        }
        return table.lines();
    }
}
