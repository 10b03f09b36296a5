package dev.trimtab.cli.feature.services;

import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.cli.grammar.FeatureCommands;
import dev.trimtab.cli.grammar.Job;
import dev.trimtab.cli.grammar.Names;
import dev.trimtab.cli.grammar.ShowVerb;
import dev.trimtab.cli.grammar.Syntax;
import dev.trimtab.cli.grammar.TopCommand;
import dev.trimtab.cli.local.Program;
import dev.trimtab.cli.text.Table;
import dev.trimtab.contract.services.ServiceDto;
import dev.trimtab.contract.services.ServiceOfferDto;
import dev.trimtab.contract.services.ServicesApi;
import dev.trimtab.contract.services.ServicesDto;
import dev.trimtab.contract.targets.TargetsApi;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code services}. */
public final class ServiceCommands implements FeatureCommands {

    @Override
    public List<TopCommand> commands() {
        return List.of(
                Job.AUTOMATE.declare(1, "services", ServiceCommands::services).noun("service"));
    }

    @Override
    public Map<String, List<Names>> names() {
        return Map.of(
                "services NAME",
                List.of(serviceNames()),
                "services --enterprise",
                List.of(Names.TARGETS),
                "services --shared-target",
                List.of(Names.TARGETS));
    }

    private static Names serviceNames() {
        return new Names(ServicesApi.LIST_SERVICES.path(), "services/name");
    }

    private static void services(Declaration services) {
        services.describe("Lists services; adds, offers and tests one, and shows how its instances stand.");
        services.prints(_ -> Call.of(ServicesApi.LIST_SERVICES), ServiceCommands::table);
        ShowVerb.addTo(services, serviceNames(), "service", "NAME");
        services.verb(new ServicesAddCommand(services.terminal()));
        remove(
                services.verb(
                        "remove",
                        "Removes a service that has no instances. Its model, and the targets and bindings of its offers, stay."));
        redeploy(services.verb(
                "redeploy",
                "Writes the values of a service that an earlier release rendered otherwise. --dry-run shows them."));
        services.verb(new ServicesOfferCommand(services.terminal()));
        InstanceCommands.addTo(services);
        services.verb(test());
    }

    private static List<String> table(ServicesDto list) {
        var table = new Table("service", "title", "model", "targets", "instances", "problem");
        for (ServiceDto one : list.services()) {
            long instances =
                    one.offers().stream().mapToLong(ServiceOfferDto::instances).sum();
            table.row(
                    one.name(),
                    one.title(),
                    one.model() + " " + one.version(),
                    ServiceList.targets(one),
                    instances,
                    one.problem());
        }
        return table.lines();
    }

    private static void remove(Declaration remove) {
        var name = remove.argument("NAME", "the service");
        remove.changes(api -> {
            ServiceList.read(api).require(name.get());
            return Call.at(TargetsApi.DELETE_DATA, "system", new ConfigPath(SystemChange.entry("service", name.get())));
        });
    }

    /** It writes the definition as it is. */
    private static void redeploy(Declaration redeploy) {
        var name = redeploy.argument("NAME", "the service");
        redeploy.changes(api -> {
            ServiceList.read(api).require(name.get());
            var change = new SystemChange();
            change.add("update", SystemChange.entry("service", name.get())).put("name", name.get());
            return change.call();
        });
    }

    private static Syntax test() {
        var test = new Syntax("test");
        test.describe("Runs a service's template against the files in its folder tests; needs no server.\n"
                + "The exit code is 1 if a test fails, and 2 if a file is wrong.");
        var folder = test.argument("FOLDER", "with the YANG files, template.yaml and tests/*.yaml");
        var others = test.repeatedOption(
                "--with FOLDER", "a further model (YANG files and model.json), or a further service");
        var prints = test.flag("--print", "prints each test's actual output as its 'expect', in place of comparing");
        test.executes(() -> {
            var arguments =
                    Stream.concat(Stream.of(prints.get() ? "print" : "compare", folder.get()), others.get().stream());
            return new Program("dev.trimtab.app.ServiceTestMain").run(arguments.toList());
        });
        return test;
    }
}
