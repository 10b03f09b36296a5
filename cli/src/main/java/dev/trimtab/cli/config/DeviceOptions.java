package dev.trimtab.cli.config;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.common.Arguments;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.TargetsOption;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.common.UserTime;
import dev.trimtab.cli.text.Lines;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.Json;
import dev.trimtab.client.RefusedException;
import dev.trimtab.contract.targets.DeviceDto;
import dev.trimtab.contract.targets.DeviceLineDto;
import dev.trimtab.contract.targets.TargetsApi;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** {@code get --device} and {@code get --at}: all that a device has, and not only what Trimtab manages. */
final class DeviceOptions extends Arguments {
    private static final Duration READ_TIME = Duration.ofSeconds(30);

    private final Supplier<Boolean> device =
            flag("--device", "reads all that the device has configured, and marks with * what Trimtab manages");
    private final Supplier<Optional<UserTime>> at = optionOf(
            "--at TIME",
            "shows everything that the device had at this time, or at the end of this day, " + UserTime.EXAMPLES,
            UserTime.class);

    private final Supplier<Boolean> removed =
            flag("--removed", "shows the archived device of a target that was removed; only for administrators");

    boolean areGiven() {
        return device.get() || removed.get() || at.get().isPresent();
    }

    /** The exit code says whether each device could be read. One that cannot is shown as it was last read. */
    int print(ApiClient api, TargetsOption targets, ConfigPath path, Terminal terminal, OutputOptions output) {
        int exitCode = ExitCode.OK;
        ObjectNode values = Json.object();
        List<String> lines = new ArrayList<>();
        for (String target : targets.isSelector() ? targets.selector().names(api) : Set.of(targets.name())) {
            DeviceDto found;
            try {
                found = read(api, target, path, output.forPeople());
            } catch (RefusedException e) {
                if (!targets.isSelector()) {
                    throw e;
                }
                terminal.warn(Plain.line("{}: {}", target, e.problem().detail()));
                exitCode = ExitCode.NO_VERDICT;
                continue;
            }
            found.skippedOrEmpty()
                    .forEach(node ->
                            terminal.warn(Plain.line("{}: {} is skipped: {}", target, node.path(), node.reason())));
            if (found.problem() != null || found.cutOr(false)) {
                terminal.warn(Plain.line(
                        "{}: {}",
                        target,
                        found.problem() == null
                                ? "the output is cut off. Give a path to see the rest"
                                : "this is its last version, since " + found.problem()));
                exitCode = ExitCode.NO_VERDICT;
            }
            values.set(target, found.value());
            lines.addAll(lines(found));
        }
        output.print(targets.isSelector() ? values : values.path(targets.name()), () -> lines);
        return exitCode;
    }

    private DeviceDto read(ApiClient api, String target, ConfigPath path, boolean isOutline) {
        var call = Call.at(TargetsApi.GET_DEVICE, target, path)
                .query("outline", isOutline ? true : null)
                .query("removed", removed.get() ? true : null);
        return at.get()
                .map(time -> call.query("at", time.end()).aboutThePast())
                .orElseGet(() -> call.query("read", true).longerBy(READ_TIME))
                .send(api);
    }

    private static List<String> lines(DeviceDto found) {
        var lines = new Lines();
        if (found.time() == null) {
            lines.add("{} has no device, so this is its stored configuration", found.target());
        } else if (found.checked() == null) {
            lines.add("{}, in its version of {}; * marks what Trimtab manages", found.target(), found.time());
        } else {
            lines.add("{}, read at {}; * marks what Trimtab manages", found.target(), found.checked());
        }
        for (DeviceLineDto line : found.linesOrEmpty()) {
            lines.addAll(List.of((line.managed() ? "* " : "  ")
                    + "  ".repeat(line.depth())
                    + Plain.safe(line.name())
                    + (line.value() == null ? "" : " " + Plain.of(line.value()))
                    + (line.configured() == null ? "" : Plain.line("   (Trimtab has {})", line.configured()))));
        }
        return lines.addIf(found.linesOrEmpty().isEmpty(), "nothing is configured there")
                .toList();
    }
}
