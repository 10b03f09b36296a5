package dev.trimtab.cli.feature.services;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.client.ResourceUrls;
import dev.trimtab.cli.common.ChangeOptions;
import dev.trimtab.cli.common.ChangeOutput;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.TargetOption;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.Json;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code services VERB -t TARGET PATH}: sets one leaf of an instance's container {@code service}. */
abstract class InstanceAction implements Callable<Integer> {
    @Mixin
    private final TargetOption target = new TargetOption();

    @Parameters(paramLabel = "PATH", description = "the instance, as 'services instances' shows it")
    private ConfigPath path = ConfigPath.ROOT;

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final ChangeOptions options = new ChangeOptions();

    @Mixin
    private final ChangeOutput output;

    private final ObjectNode controls;

    private InstanceAction(Terminal terminal, ObjectNode controls) {
        this.server = new ServerOptions(terminal);
        this.output = new ChangeOutput(terminal);
        this.controls = controls;
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            var container = new ConfigPath(existing(api) + "/service");
            return output.make(
                    api, ResourceUrls.data("PATCH", target.name(), container).body(controls), options);
        }
    }

    /** A mistyped key must not make a new instance. */
    private String existing(ApiClient api) {
        return ServiceList.read(api).requireOn(target.name()).stream()
                .map(service -> ServiceList.instances(service)
                        .query("target", target.name())
                        .query("path", path.text()))
                .flatMap(request -> api.send(request).body().path("instances").valueStream())
                .map(instance -> instance.path("path").asText())
                .findFirst()
                .orElseThrow(
                        () -> new WrongInputException("target " + target.name() + " has no instance " + path.text()));
    }

    @Command(
            name = "adopt",
            description =
                    "Lets an instance take over the equal values that people have set. They are then deleted with it.")
    static final class Adopt extends InstanceAction {
        Adopt(Terminal terminal) {
            super(terminal, Json.object().put("adopt", true));
        }
    }

    @Command(name = "suspend", description = "Removes the values of an instance. It stays, with what was allocated.")
    static final class Suspend extends InstanceAction {
        Suspend(Terminal terminal) {
            super(terminal, Json.object().put("mode", "suspended"));
        }
    }

    @Command(name = "resume", description = "Makes a suspended or detached instance active again.")
    static final class Resume extends InstanceAction {
        Resume(Terminal terminal) {
            super(terminal, Json.object().putNull("mode")); // "active" would be a person's value
        }
    }

    @Command(name = "detach", description = "Leaves the values of an instance to people.")
    static final class Detach extends InstanceAction {
        Detach(Terminal terminal) {
            super(terminal, Json.object().put("mode", "detached"));
        }
    }
}
