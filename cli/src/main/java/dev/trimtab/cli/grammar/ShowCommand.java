package dev.trimtab.cli.grammar;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Outline;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** {@code NOUN show NAME} for things that have no view of their own: prints what the server's list has of one. */
@Command(name = "show")
public final class ShowCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    private final BiFunction<ApiClient, String, List<JsonNode>> finder;
    private final String thing;
    private final PositionalParamSpec name;

    private ShowCommand(
            Terminal terminal, BiFunction<ApiClient, String, List<JsonNode>> finder, String thing, String label) {
        this.server = new ServerOptions(terminal);
        this.output = new OutputOptions(terminal);
        this.finder = finder;
        this.thing = thing;
        this.name = PositionalParamSpec.builder()
                .index("0")
                .arity("1")
                .required(true)
                .type(String.class)
                .paramLabel(label)
                .description("as the list shows it")
                .build();
    }

    /**
     * Makes the command.
     *
     * @param thing what one is called, such as {@code service account}
     * @param label of the argument in the help
     */
    public static CommandLine of(Terminal terminal, Names names, String thing, String label) {
        return of(terminal, names::find, thing, label);
    }

    public static CommandLine of(
            Terminal terminal, BiFunction<ApiClient, String, List<JsonNode>> finder, String thing, String label) {
        var command = new ShowCommand(terminal, finder, thing, label);
        CommandSpec spec = CommandSpec.forAnnotatedObject(command).addPositional(command.name);
        spec.usageMessage().description("Shows one " + thing + ".");
        return new CommandLine(spec);
    }

    @Override
    public Integer call() throws IOException {
        String wanted = name.getValue();
        try (ApiClient api = server.connect()) {
            List<JsonNode> found = finder.apply(api, wanted);
            if (found.isEmpty()) {
                throw new WrongInputException("there is no " + thing + " '" + wanted + "', or you may not see it");
            }
            if (found.size() == 1) {
                output.print(found.getFirst(), () -> Outline.lines(found.getFirst()));
            } else { // pending commits of different targets can share an id
                found.forEach(one -> output.printOneOfMany(one, () -> Outline.lines(one)));
            }
            return ExitCode.OK;
        }
    }
}
