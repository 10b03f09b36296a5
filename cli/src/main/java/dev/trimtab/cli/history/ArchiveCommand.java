package dev.trimtab.cli.history;

import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.client.SessionFile;
import dev.trimtab.cli.common.RangeOptions;
import dev.trimtab.cli.common.UserTime;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.cli.text.Lines;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.common.ApiEditDto;
import dev.trimtab.contract.targets.DeviceTextDto;
import dev.trimtab.contract.targets.DeviceVersionDto;
import dev.trimtab.contract.targets.DeviceVersionsDto;
import dev.trimtab.contract.targets.TargetsApi;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** {@code archive}. */
public final class ArchiveCommand {
    private static final int PLACES_MAX = 3;

    private ArchiveCommand() {}

    public static void declare(Declaration archive) {
        archive.describe(
                "Lists the archived versions of a device, with what was edited and by whom.",
                "'trimtab get --at TIME' shows a version, and 'trimtab go-back' restores it.");
        var target = archive.argument("TARGET", "the device's target");
        var range = archive.options(new RangeOptions());
        var limit =
                archive.option("--limit COUNT", "the maximum number of versions, up to 1000. The default is 20", 20);
        var accepts = archive.flag("--accept", "accepts the newest version, which is doubted");
        var showsText = archive.flag("--text", "prints the device's own text, with its secrets");
        var at = archive.optionOf(
                "--at TIME", "with --text: the text of this time, " + UserTime.EXAMPLES, UserTime.class);
        var from =
                archive.optionOf("--from TIME", "with --text: prints the difference since this time", UserTime.class);
        var file = archive.optionOf(
                "--file FILE", "with --text: saves the exact text in a new file that only you can read", Path.class);
        var removed =
                archive.flag("--removed", "reads the archive of a target that was removed; only for administrators");
        var output = archive.output();
        archive.runs(api -> {
            if (showsText.get()
                    ? accepts.get()
                    : (at.get().isPresent()
                            || from.get().isPresent()
                            || file.get().isPresent())) {
                throw new WrongInputException("--at, --from and --file need --text, and --accept goes without it");
            }
            if (from.get().isPresent() && file.get().isPresent()) {
                throw new WrongInputException("give either --from or --file");
            }
            if (range.isGiven() && (showsText.get() || accepts.get())) {
                throw new WrongInputException("--since and --until are only for the list of versions");
            }
            if (accepts.get() && removed.get()) {
                throw new WrongInputException("give either --accept or --removed");
            }
            if (accepts.get()) {
                output.print(
                        api,
                        Call.of(TargetsApi.ACCEPT_DEVICE_VERSION, target.get()),
                        accepted -> List.of("accepted the version of " + accepted.time()));
            } else if (showsText.get()) {
                var call = Call.of(TargetsApi.GET_DEVICE_TEXT, target.get())
                        .query("removed", removed.get() ? true : null)
                        .query("at", at.get().map(UserTime::end).orElse(null))
                        .query("from", from.get().map(UserTime::end).orElse(null));
                if (file.get().isPresent()) {
                    String text = call.json(api).path("text").asText();
                    Files.writeString(Files.createFile(file.get().orElseThrow(), SessionFile.ownerOnly()), text);
                } else {
                    output.print(api, call, ArchiveCommand::text);
                }
            } else {
                output.print(
                        api,
                        range.addTo(Call.of(TargetsApi.LIST_DEVICE_VERSIONS, target.get()))
                                .query("removed", removed.get() ? true : null)
                                .query("limit", limit.get()),
                        ArchiveCommand::table);
            }
            return 0;
        });
    }

    private static List<String> text(DeviceTextDto found) {
        String difference = found.difference();
        if (difference == null) {
            return lines(Objects.requireNonNullElse(found.text(), ""));
        }
        return difference.isEmpty()
                ? List.of("no difference")
                : lines("--- " + found.from() + "\n+++ " + found.time() + "\n" + difference);
    }

    private static List<String> lines(String text) {
        return text.lines().map(line -> Plain.safe(line.replace("\t", "    "))).toList();
    }

    private static List<String> table(DeviceVersionsDto all) {
        var table = new Table("time", "who", "changed");
        for (DeviceVersionDto version : all.versions()) {
            // A time without its fraction would name the version before.
            String time = version.time().toString();
            if (Boolean.TRUE.equals(version.doubted())) {
                table.row(time, "", "doubted: most of the device is gone");
            }
            if (!version.deviceEdits().isEmpty()) {
                table.row(time, authors(version), places(version.deviceEdits()));
            }
            if (!version.ownEdits().isEmpty()) {
                table.row(time, "Trimtab", places(version.ownEdits()));
            }
            if (version.deviceEdits().isEmpty() && version.ownEdits().isEmpty()) {
                boolean isOldest =
                        all.next() == null && version.equals(all.versions().getLast());
                String first = isOldest ? "first read" : "read with another model, and not compared";
                table.row(
                        time,
                        "",
                        version.previous() == null ? first : "only values that are skipped, hidden or undone");
            }
        }
        return new Lines()
                .addAll(table.hasRows() ? table.lines() : List.of("no versions"))
                .addIf(all.next() != null, "To see more versions, use --until or --limit.")
                .addPresent("no new versions are made: {}", all.problem())
                .toList();
    }

    private static String authors(DeviceVersionDto version) {
        String named = version.authors().stream()
                .map(one -> one.user() + (one.source() == null ? "" : " from " + one.source()))
                .collect(Collectors.joining(", "));
        return named.isEmpty() ? "at the device" : named + ", at the device";
    }

    private static String places(List<ApiEditDto> edits) {
        return edits.stream().limit(PLACES_MAX).map(ApiEditDto::path).collect(Collectors.joining(", "))
                + (edits.size() > PLACES_MAX ? " and " + (edits.size() - PLACES_MAX) + " more" : "");
    }
}
