package dev.trimtab.cli.common;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.text.ChangeText;
import dev.trimtab.cli.text.Lines;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.Answer;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.RefusedException;
import dev.trimtab.contract.common.ApiChangeDto;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends a change, and prints what it led to. */
public final class ChangeOutput extends Arguments {
    private static final int WARNINGS_SHOWN = 20;

    private final Terminal terminal;
    private final ChangePrinter printer;
    private final Function<JsonNode, List<String>> summary;

    private final OutputOptions output;

    public ChangeOutput(Terminal terminal) {
        this(terminal, _ -> List.of());
    }

    /** Creates the output of a command whose answer has a summary, which is printed first. */
    public ChangeOutput(Terminal terminal, Function<JsonNode, List<String>> summary) {
        this.summary = summary;
        this.terminal = terminal;
        printer = new ChangePrinter(terminal.ansi());
        output = options(new OutputOptions(terminal));
    }

    public OutputOptions format() {
        return output;
    }

    public boolean forPeople() {
        return output.forPeople();
    }

    /** Prints what a change would lead to, and gives the exit code. */
    int printPlan(JsonNode plan) {
        output.print(plan, () -> printer.wouldChange(ApiChangeDto.of(plan)));
        return exitCodeOfPlan(plan);
    }

    public static int exitCodeOfPlan(JsonNode plan) {
        boolean isRefused = plan.path("previews")
                        .valueStream()
                        .anyMatch(preview -> preview.path("outcome").asText().equals("refused"))
                || plan.path("targets").valueStream().anyMatch(target -> target.has("problem"));
        return isRefused ? ExitCode.REFUSED : ExitCode.OK;
    }

    /** Prints a sentence in the place of a difference that nobody would read, and gives the exit code. */
    public int print(Answer answer, String sentence) {
        output.print(answer.body(), () -> List.of(sentence));
        return ExitCode.OK;
    }

    /** Makes a change and gives the exit code. A person at a terminal is asked first if it overwrites or destroys something. */
    public int make(ApiClient api, ApiRequest request, ChangeOptions options) throws IOException {
        ApiChangeDto preview = (terminal.isInteractive() || options.yes()) && !options.dryRun()
                ? preview(api, request, options)
                : null;
        if (preview != null && (options.yes() || !options.allows(preview))) {
            show(options.yes() ? List.of() : printer.harm(preview));
            if (!options.confirms(terminal, preview)) {
                return ExitCode.REFUSED;
            }
        }
        return print(options.send(api, request), options);
    }

    /** Prints what a person has to see before a question. Standard output stays one document for {@code -o json}. */
    void show(List<String> lines) {
        lines.forEach((forPeople() ? terminal.out() : terminal.err())::println);
    }

    /** Returns null if the request is wrong. The real request says why: it may repeat an earlier one, or ask for an approval. */
    private @Nullable ApiChangeDto preview(ApiClient api, ApiRequest request, ChangeOptions options) {
        try {
            return ApiChangeDto.of(api.send(options.forPlan(request)).body());
        } catch (RefusedException e) {
            if (e.problem().status() >= 500 || e.problem().status() == 429) {
                throw e;
            }
            return null;
        }
    }

    /** Prints the answer and gives the exit code. */
    public int print(Answer answer, ChangeOptions options) {
        if (options.dryRun()) {
            warn(terminal, answer); // a preview begins with what people will notice
        }
        output.print(answer.body(), () -> {
            var change = ApiChangeDto.of(answer.body());
            return new Lines()
                    .addAll(summary.apply(answer.body()))
                    .addAll(options.dryRun() ? printer.wouldChange(change) : ChangeText.committed(change))
                    .toList();
        });
        if (!options.dryRun()) {
            warn(terminal, answer);
        }
        if (options.waits() && answer.pending()) {
            if (output.forPeople()) {
                terminal.err()
                        .println(
                                "trimtab: the change is committed; not every backend has answered yet. Run 'trimtab targets NAME' to see why");
            }
            return ExitCode.NO_VERDICT;
        }
        boolean differs = answer.body()
                .path("targets")
                .valueStream()
                .anyMatch(target -> target.path("status").asText().equals("differs"));
        return differs ? ExitCode.DIFFERENT : exitCodeOfPlan(answer.body());
    }

    /** Prints the first warnings of an answer. */
    public static void warn(Terminal terminal, Answer answer) {
        warn(terminal, answer.body());
    }

    public static void warn(Terminal terminal, JsonNode answer) {
        List<String> warnings =
                answer.path("warnings").valueStream().map(JsonNode::asText).toList();
        warnings.stream().limit(WARNINGS_SHOWN).map(Plain::of).forEach(terminal::warn);
        if (warnings.size() > WARNINGS_SHOWN) {
            terminal.warn((warnings.size() - WARNINGS_SHOWN) + " more; -o json lists all");
        }
    }

    public Terminal terminal() {
        return terminal;
    }
}
