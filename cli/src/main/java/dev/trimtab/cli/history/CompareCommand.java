package dev.trimtab.cli.history;

import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.UserTime;
import dev.trimtab.cli.grammar.Declaration;
import dev.trimtab.cli.text.Lines;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.transactions.DifferenceDto;
import dev.trimtab.contract.transactions.ModelRevisionDto;
import dev.trimtab.contract.transactions.TransactionsApi;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import picocli.CommandLine.TypeConversionException;

/** {@code compare}. */
public final class CompareCommand {
    private static final Duration READ_TIME = Duration.ofMinutes(1);

    private CompareCommand() {}

    public static void declare(Declaration compare) {
        compare.describe(
                "Shows what differs between two revisions of a target, two times, or two targets.",
                "For a device with an archive, all that the device has is compared, and a revision stands for the time at which the device got it.",
                "'trimtab history --target T' shows when a target changed, and why.");
        var target = compare.target();
        var from = compare.optionalArgument(
                "FROM",
                "a revision of the target, or a time " + UserTime.EXAMPLES + ". A day stands for its start",
                "");
        var to = compare.optionalArgument(
                "TO", "a second revision or time. A day stands for its end. The default is the present", "");
        var other = compare.option("--with TARGET", "the target to compare with; FROM is then the time of both");
        var configured = compare.flag("--configured", "compares the stored configurations instead of the devices");
        compare.prints(
                _ -> call(target.get(), from.get(), to.get(), other.get(), configured.get())
                        .query("read", true)
                        .longerBy(READ_TIME)
                        .query("configured", configured.get() ? true : null),
                difference -> new Lines()
                        .addAll(List.of(heading(difference)))
                        .addAll(compare.printer().edits(difference.edits()))
                        .addEach("{}", difference.notesOrEmpty())
                        .toList(),
                difference ->
                        difference.from().problem() == null && difference.to().problem() == null
                                ? ExitCode.OK
                                : ExitCode.NO_VERDICT);
    }

    private static Call<?, DifferenceDto> call(
            String target, String from, String to, String other, boolean isConfigured) {
        var call = Call.of(TransactionsApi.GET_DIFFERENCE, target).aboutThePast();
        if (from.isEmpty() && other.isEmpty()) {
            throw new WrongInputException("give a revision or a time to compare with, or another target with --with");
        }
        if (isRevision(from) || isRevision(to)) {
            if (!other.isEmpty() || !isRevision(from) || !(to.isEmpty() || isRevision(to))) {
                throw new WrongInputException(
                        "a revision can only be compared with another revision of the same target");
            }
            return call.query("from", from).filter("to", to).query("device", isConfigured ? null : true);
        }
        Instant start = from.isEmpty() ? null : time(from).start();
        Instant end = to.isEmpty() ? null : time(to).end();
        return call.filter("other", other)
                .query("from-time", start)
                .query("to-time", end == null && !other.isEmpty() ? start : end);
    }

    private static boolean isRevision(String text) {
        return text.matches("\\d+");
    }

    private static UserTime time(String text) {
        try {
            return UserTime.parse(text, Instant.now(), ZoneId.systemDefault());
        } catch (TypeConversionException e) {
            throw new WrongInputException(e.getMessage() + ", and no revision");
        }
    }

    private static String heading(DifferenceDto difference) {
        ModelRevisionDto from = difference.from();
        ModelRevisionDto to = difference.to();
        return from.target() == null
                ? Plain.line("{}: revision {} to {}", difference.target(), revision(from), revision(to))
                : "from " + side(from) + " to " + side(to) + verdict(difference);
    }

    /** The notes name what is left out of a comparison. */
    private static String verdict(DifferenceDto difference) {
        if (!difference.edits().isEmpty()) {
            return "";
        }
        if (difference.from().problem() != null || difference.to().problem() != null) {
            return ": the archived versions are the same, but the device may differ by now";
        }
        return difference.notesOrEmpty().isEmpty() ? ": no difference" : ": the compared values are the same";
    }

    private static String revision(ModelRevisionDto side) {
        return Plain.line("{} ({} {})", side.revision(), side.model(), side.version());
    }

    private static String side(ModelRevisionDto side) {
        if (side.time() == null) {
            return Plain.line("the stored configuration of {} (revision {})", side.target(), side.revision());
        }
        return side.checked() == null
                ? Plain.line("the device {} (version of {})", side.target(), side.time())
                : Plain.line(
                        "the device {} (read at {}{})",
                        side.target(),
                        side.checked(),
                        side.problem() == null ? "" : "; " + side.problem());
    }
}
