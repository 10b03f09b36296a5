package dev.trimtab.cli.common;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.text.ChangeText;
import dev.trimtab.client.Answer;
import java.util.List;
import picocli.CommandLine.Mixin;

/** Prints what a change led to. */
public final class ChangeOutput {
    private final Terminal terminal;
    private final ChangePrinter printer;

    @Mixin
    private final OutputOptions output;

    public ChangeOutput(Terminal terminal) {
        this.terminal = terminal;
        printer = new ChangePrinter(terminal.ansi());
        output = new OutputOptions(terminal);
    }

    boolean forPeople() {
        return output.forPeople();
    }

    /** Prints what a change would lead to, and gives the exit code. */
    int printPlan(JsonNode plan) {
        output.print(plan, () -> printer.wouldChange(plan));
        return ExitCode.OK;
    }

    /** Prints a sentence in the place of a difference that nobody would read, and gives the exit code. */
    public int print(Answer answer, String sentence) {
        output.print(answer.body(), () -> List.of(sentence));
        return ExitCode.OK;
    }

    /** Prints the answer and gives the exit code. */
    public int print(Answer answer, ChangeOptions options) {
        JsonNode change = answer.body();
        output.print(change, () -> options.dryRun() ? printer.wouldChange(change) : ChangeText.committed(change));
        if (options.waits() && answer.pending()) {
            if (output.forPeople()) {
                terminal.err()
                        .println(
                                "trimtab: the change is committed; not every backend has answered yet. 'targets NAME' says why");
            }
            return ExitCode.NO_VERDICT;
        }
        return ExitCode.OK;
    }
}
