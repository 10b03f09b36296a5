package dev.trimtab.cli.feature.services;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.ChangeOptions;
import dev.trimtab.cli.common.ChangeOutput;
import dev.trimtab.cli.common.ConsentOption;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.services.ServiceDto;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code services offer NAME --enterprise ENTERPRISE}. */
@Command(
        name = "offer",
        description = {
            "Offers a service to an enterprise.",
            "Adds the target ENTERPRISE-MODEL for its instances, and a binding of the role operator on it."
        })
final class ServicesOfferCommand implements Callable<Integer> {
    @Parameters(paramLabel = "NAME", description = "the service")
    private String name = "";

    @Option(
            names = "--enterprise",
            required = true,
            paramLabel = "ENTERPRISE",
            description = "the enterprise whose targets the instances may use")
    private String enterprise = "";

    @Option(
            names = "--label",
            paramLabel = "KEY=VALUE",
            description = "a label of the new target, which the template can read")
    private Map<String, String> labels = new LinkedHashMap<>();

    @Option(names = "--user", paramLabel = "USER", description = "a user who may change the instances")
    private List<String> users = List.of();

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description =
                    "a group that may change the instances. Without --user and --group, the enterprise's administrators and operators may change them")
    private List<String> groups = List.of();

    @Option(
            names = "--allow-hidden-effects",
            paramLabel = "KINDS",
            completionCandidates = ConsentOption.Kinds.class,
            split = ",",
            description =
                    "accepts these kinds of destructive effects for the enterprise's users, at the targets that they may not read")
    private List<String> hiddenEffects = List.of();

    private final ServerOptions server;

    private final ChangeOptions options = new ChangeOptions();

    private final ChangeOutput output;

    ServicesOfferCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new ChangeOutput(terminal);
    }

    @Override
    public Integer call() throws IOException {
        if (labels.containsKey("enterprise")) {
            throw new WrongInputException("--enterprise sets the label 'enterprise'");
        }
        try (ApiClient api = server.connect()) {
            return output.make(
                    api, change(ServiceList.read(api).require(name)).call().request(), options);
        }
    }

    /** A new offer must not take over a target or a binding that happens to have its name. */
    private SystemChange change(ServiceDto service) {
        String model = service.model();
        String target = enterprise + "-" + model;
        boolean isNew = !ServiceList.targets(service).contains(target);
        String operation = isNew ? "create" : "update";
        var change = new SystemChange();
        ObjectNode entry = change.add(operation, SystemChange.entry("target", target))
                .put("model", model)
                .put("version", service.version());
        hiddenEffects.forEach(
                kind -> entry.withArrayProperty("allow-hidden-effects").add(kind));
        ArrayNode all = entry.putArray("label");
        all.addObject().put("name", "enterprise").put("value", enterprise);
        labels.forEach((key, value) -> all.addObject().put("name", key).put("value", value));
        boolean namesPeople = !users.isEmpty() || !groups.isEmpty();
        if (isNew || namesPeople) {
            ObjectNode binding =
                    change.add(operation, SystemChange.entry("binding", target)).put("role", "operator");
            binding.putArray("target").add(target);
            users.forEach(user -> binding.withArrayProperty("user").add(user));
            (namesPeople ? groups : List.of("enterprise-administrator@" + enterprise, "operator@" + enterprise))
                    .forEach(group -> binding.withArrayProperty("group").add(group));
        }
        return change;
    }
}
