package dev.trimtab.cli;

import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.complete.Candidate;
import dev.trimtab.cli.complete.Completion;
import dev.trimtab.cli.complete.TypedLine;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.NoAnswerException;
import dev.trimtab.client.RefusedException;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code complete LINE}, which the script of {@code completion} calls: prints what the word at the cursor may become, one a line. */
@Command(name = CompleteCommand.NAME, hidden = true, description = "Prints what a command line may go on with.")
final class CompleteCommand implements Callable<Integer> {
    static final String NAME = "complete";

    private final Terminal terminal;
    private final Supplier<CommandLine> all;

    private final ServerOptions server;

    @Option(names = "--bash", description = "quotes them, and leaves out what bash does not replace")
    private boolean bash;

    @Parameters(paramLabel = "LINE", description = "up to the cursor")
    private String line = "";

    /** @param all the whole command line, which exists when this command runs */
    CompleteCommand(Terminal terminal, Supplier<CommandLine> all) {
        this.terminal = terminal;
        this.all = all;
        server = new ServerOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        TypedLine typed = TypedLine.of(line);
        try (ApiClient api = server.connect()) {
            List<Candidate> found = Completion.of(api, all.get(), typed);
            found.forEach(each -> terminal.out().println(bash ? forBash(typed, each) : each.word()));
            if (bash
                    && typed.quote() != 0
                    && found.size() == 1
                    && !found.getFirst().whole()) {
                // Of a single one bash would close the quote, and more of the word is to come.
                terminal.out().println(found.getFirst().word() + "...");
            }
        } catch (RefusedException | NoAnswerException | WrongInputException _) {
            // Who is typing a command wants no message in the middle of it.
        }
        return ExitCode.OK;
    }

    /** Within quotes bash replaces the whole word and closes the quote itself; else what comes after the last '=' or ':'. */
    private static String forBash(TypedLine typed, Candidate candidate) {
        if (typed.quote() != 0) {
            return candidate.word();
        }
        int kept = Math.max(typed.current().lastIndexOf('='), typed.current().lastIndexOf(':')) + 1;
        String rest = candidate.word().substring(kept).replaceAll("[^A-Za-z0-9_./:=@%+,-]", "\\\\$0");
        return candidate.whole() ? rest + " " : rest;
    }
}
