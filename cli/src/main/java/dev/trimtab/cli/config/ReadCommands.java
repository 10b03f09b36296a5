package dev.trimtab.cli.config;

import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.client.Schemas;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.cli.text.SchemaText;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.fleet.FleetApi;
import dev.trimtab.contract.targets.PickListDto;
import dev.trimtab.contract.targets.TargetsApi;
import java.util.List;
import java.util.function.UnaryOperator;

/** {@code get}, {@code explain} and {@code pick}. */
public final class ReadCommands {
    /** Parts of a tree, as they are typed. */
    enum Content {
        config,
        state,
        all
    }

    private ReadCommands() {}

    public static void get(Declaration get) {
        get.describe("Reads the configuration and state of targets, or a part of it.");
        var targets = get.targets();
        var path =
                get.optionalArgument("PATH", "a path in the target. The default is the whole target", ConfigPath.ROOT);
        var content = get.option(
                "--content PART",
                "selects what to read: 'config' for what clients write, 'state' for what the target reports, or 'all' for both",
                Content.all);
        var depth = get.option("--depth N", "shows only N levels. By default, all levels are shown", 0);
        var noDefaults = get.flag("--no-defaults", "leaves out values that nobody has set");
        var revision = get.optionOf("--revision N", "shows the configuration as it was at this revision", Long.class);
        var device = get.options(new DeviceOptions());
        var output = get.output();
        UnaryOperator<Call<?, ?>> withOptions = call -> call.query("content", content.get())
                .query("depth", depth.get() > 0 ? depth.get() : null)
                .query("defaults", noDefaults.get() ? false : null)
                .query("ordered", output.forPeople() ? true : null);
        get.runs(api -> {
            if (device.areGiven()) {
                if (revision.get().isPresent() || depth.get() > 0 || content.get() == Content.state) {
                    throw new WrongInputException(
                            "--device, --at and --removed cannot be used with --revision, --depth or --content state");
                }
                return device.print(api, targets, path.get(), get.terminal(), output);
            }
            var reads = new TargetReads(api, get.terminal(), output);
            if (!targets.isSelector()) {
                Call<?, ?> call = withOptions.apply(Call.at(TargetsApi.GET_DATA, targets.name(), path.get()));
                return reads.print(
                        revision.get().isPresent()
                                ? call.query("revision", revision.get().get()).aboutThePast()
                                : call.query("unmanaged", content.get() == Content.state ? null : true));
            }
            if (revision.get().isPresent()) {
                throw new WrongInputException("--revision needs --target, because each target has its own revisions");
            }
            return reads.printAll(withOptions.apply(targets.selector()
                    .addTo(Call.of(FleetApi.GET_SELECTED_DATA))
                    .query("path", path.get().text())));
        });
    }

    public static void explain(Declaration explain) {
        explain.describe(
                "Describes a node of the model: its purpose, type and constraints.",
                "'trimtab pick' lists the values that a leaf can have now.");
        var target = explain.target();
        var path = explain.optionalArgument(
                "PATH",
                "a path such as /site/slice, with or without keys. The default is the root of the model",
                ConfigPath.ROOT);
        explain.printsJson(api -> Schemas.of(api, target.get()).at(path.get()), SchemaText::lines);
    }

    public static void pick(Declaration pick) {
        pick.describe("Lists the allowed values of a leaf.");
        var target = pick.argument("TARGET", "the target that has the leaf");
        var path = pick.argument("PATH", "the leaf, such as /site[site-id=a]/device[device-id=b]/sim-card");
        var prefix = pick.option("--prefix TEXT", "lists only the values that begin with this text");
        var limit = pick.option("--limit COUNT", "the maximum number of values. The default is 100", 100);
        pick.prints(
                _ -> Call.of(TargetsApi.GET_PICK_LIST, target.get())
                        .query("path", path.get())
                        .query("limit", limit.get())
                        .filter("prefix", prefix.get()),
                ReadCommands::choices);
    }

    private static List<String> choices(PickListDto list) {
        var table = new Table("value", "meaning");
        list.values().forEach(value -> table.row(value.value(), value.text()));
        return table.and()
                .addIf(list.more(), "To see more values, use --prefix or --limit.")
                .toList();
    }
}
