package dev.trimtab.cli.common;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.OutputOptions.Form;
import dev.trimtab.cli.text.ChangeText;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.Json;
import dev.trimtab.client.NoAnswerException;
import dev.trimtab.client.Problem;
import dev.trimtab.client.Problem.Violation;
import dev.trimtab.client.RefusedException;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.common.ApiEffectDto;
import dev.trimtab.contract.common.ApiTargetChangeDto;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Says on standard error why a command failed, and chooses the exit code. People get a sentence and a line for each broken rule, programs the
 * document that they asked for with {@code -o}.
 */
public final class Failures implements IExecutionExceptionHandler, IParameterExceptionHandler {
    /** The name of the one command that needs no login. */
    public static final String LOGIN = "login";

    /** At most so many violations of several targets are shown, since they are often all alike. */
    private static final int SHOWN_MAX = 20;

    private static final String BUNDLE_OF_NODE = "trimtab doctor --bundle FILE --config SETTINGS";

    private static final List<String> VERBS = List.of("show", "list", "add", "remove");

    /** What users type when they look for change requests. Up to 0.8.0, {@code approvals} was a command. */
    private static final List<String> FOR_REQUESTS = List.of("approvals", "approval", "proposals", "change-requests");

    @Override
    public int handleParseException(ParameterException wrong, String[] words) {
        CommandLine command = wrong.getCommandLine();
        say(command.getErr(), OutputOptions.of(List.of(words)), "wrong use", text(wrong));
        if (OutputOptions.of(List.of(words)) == Form.table) {
            if (command.getParent() == null && words.length > 0 && VERBS.contains(words[0])) {
                command.getErr().println("The noun comes first, as in: trimtab targets " + words[0]);
            } else if (command.getParent() == null && words.length > 0 && FOR_REQUESTS.contains(words[0])) {
                command.getErr().println("To list, approve and commit change requests, run: trimtab requests");
            } else {
                CommandLine.UnmatchedArgumentException.printSuggestions(wrong, command.getErr());
            }
            command.getErr()
                    .println("'" + command.getCommandSpec().qualifiedName()
                            + " --help' shows its options and examples.");
        }
        return ExitCode.USAGE;
    }

    @Override
    public int handleExecutionException(Exception failure, CommandLine command, ParseResult words) throws Exception {
        PrintWriter err = command.getErr();
        Form form = OutputOptions.of(words.originalArgs());
        switch (failure) {
            case RefusedException refused -> {
                return refused(command, form, refused.problem());
            }
            case NoAnswerException none -> {
                say(err, form, "no answer", text(none));
                return ExitCode.NO_VERDICT;
            }
            case WrongInputException wrong -> say(err, form, "wrong input", text(wrong));
            case FileSystemException file -> say(err, form, "wrong input", unusable(file));
            default -> throw failure;
        }
        return ExitCode.USAGE;
    }

    /** Says to a person why something failed that they may try again. */
    public static void explain(PrintWriter err, RuntimeException failure) {
        if (failure instanceof RefusedException refused) {
            lines(refused.problem()).forEach(err::println);
        } else {
            err.println("trimtab: " + text(failure));
        }
    }

    private static int refused(CommandLine command, Form form, Problem problem) {
        JsonNode document = problem.document().isMissingNode()
                ? document("refused", sentence(problem)).put("status", problem.status())
                : problem.document();
        OutputOptions.print(command.getErr(), form, document, () -> lines(problem));
        if (form == Form.table
                && problem.unauthenticated()
                && !command.getCommandName().equals(LOGIN)) {
            command.getErr().println("To log in, run: trimtab login --user NAME");
        }
        if (form == Form.table
                && problem.status() == HttpURLConnection.HTTP_GATEWAY_TIMEOUT
                && !command.getCommandName().equals("call")) {
            command.getErr().println("To see whether the change was committed, run: trimtab history --by USER");
        }
        if (form == Form.table
                && problem.status() == HttpURLConnection.HTTP_UNAVAILABLE
                && command.getCommandName().equals("doctor")) {
            command.getErr()
                    .println("On a node of a cluster, you can collect a report without a leader: " + BUNDLE_OF_NODE);
        }
        return problem.undecided() ? ExitCode.NO_VERDICT : ExitCode.REFUSED;
    }

    /** Programs get an object of the same kind as the server's. */
    private static void say(PrintWriter err, Form form, String title, String sentence) {
        OutputOptions.print(err, form, document(title, sentence), () -> List.of("trimtab: " + sentence));
    }

    private static ObjectNode document(String title, String detail) {
        return Json.object().put("title", title).put("detail", detail);
    }

    private static String text(Exception failure) {
        return Plain.safe(String.valueOf(failure.getMessage()));
    }

    private static String unusable(FileSystemException failure) {
        if (failure instanceof NoSuchFileException) {
            return "there is no file " + failure.getFile();
        }
        String reason = failure.getReason() == null ? failure.getClass().getSimpleName() : failure.getReason();
        return "file " + failure.getFile() + " cannot be used: " + reason;
    }

    private static List<String> lines(Problem problem) {
        if (!ConsentOption.needed(problem).isEmpty()) {
            return withoutConsent(problem);
        }
        List<String> lines = new ArrayList<>();
        lines.add("trimtab: " + sentence(problem));
        boolean ofOneTarget =
                problem.violations().stream().map(Violation::target).distinct().count() == 1;
        int shown = ofOneTarget ? problem.violations().size() : SHOWN_MAX;
        problem.violations().stream().limit(shown).forEach(violation -> lines.add(line(violation, ofOneTarget)));
        if (problem.violations().size() > shown) {
            lines.add("  and " + (problem.violations().size() - shown) + " more; -o json lists all");
        }
        if (problem.document().has("importable") && !problem.violations().isEmpty()) {
            lines.add(Plain.safe(problem.detail()));
        }
        if (problem.document().path("faults").size() > 1) {
            problem.document().path("faults").forEach(fault -> lines.add("  " + fault(fault)));
        }
        JsonNode targets = problem.document().path("targets");
        if (!problem.refusals().isEmpty() && targets.size() > 1) {
            ChangeText.outcomes(
                            targets.valueStream().map(ApiTargetChangeDto::of).toList())
                    .forEach(line -> lines.add("  " + line));
        }
        if (problem.conflicts().size() > 1) {
            problem.conflicts()
                    .forEach(conflict -> lines.add(Plain.safe("  " + conflict.target() + ": " + conflict.path())));
        }
        return lines;
    }

    private static List<String> withoutConsent(Problem problem) {
        List<ApiEffectDto> effects = ConsentOption.effects(problem);
        List<String> lines = new ArrayList<>(List.of(
                "trimtab: refused, nothing was changed: the change has destructive effects that you have not allowed"));
        ChangeText.effects(effects).stream().skip(1).limit(SHOWN_MAX).forEach(line -> lines.add(line.text()));
        if (effects.size() > SHOWN_MAX) {
            lines.add("and " + (effects.size() - SHOWN_MAX) + " more; --dry-run lists all");
        }
        lines.add(Plain.safe("To accept these effects, add: --" + ConsentOption.NAME + " "
                + String.join(",", ConsentOption.needed(problem))));
        return lines;
    }

    /** What is wrong with a file, and where. */
    public static String fault(JsonNode fault) {
        return Plain.safe(fault.path("file").asText() + (fault.has("line") ? ", line " + fault.path("line") : "") + ": "
                + fault.path("reason").asText());
    }

    private static String sentence(Problem problem) {
        if (problem.document().path("faults").size() > 1) {
            return "refused, nothing was changed: the files have faults";
        }
        int broken = problem.violations().size();
        if (broken > 0) {
            return "refused, nothing was changed: " + (broken == 1 ? "a rule is" : broken + " rules are") + " broken";
        }
        String why = !problem.detail().isEmpty() ? problem.detail() : problem.title();
        return why.isEmpty() ? "the server refused the request with HTTP status " + problem.status() : Plain.safe(why);
    }

    private static String line(Violation violation, boolean ofOneTarget) {
        String target = ofOneTarget ? "" : violation.target() + ": ";
        String value = violation.value().isEmpty() ? "" : " = " + violation.value();
        return Plain.safe(
                "  " + target + violation.path() + value + ": " + violation.message() + " (" + violation.rule() + ")");
    }
}
