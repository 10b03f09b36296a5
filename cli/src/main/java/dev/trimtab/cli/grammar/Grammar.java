package dev.trimtab.cli.grammar;

import dev.trimtab.cli.common.Terminal;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Gives every command the spellings that all have. A noun is a command for things of one kind: it has a singular and a plural, lists
 * them when it stands alone or with {@code list}, and shows one with {@code show}.
 */
public final class Grammar {

    private Grammar() {}

    /** Builds a command with all its spellings. */
    public static CommandLine build(TopCommand top, Terminal terminal) {
        Supplier<Object> maker = () -> top.maker().apply(terminal);
        CommandLine command = commandLine(maker.get());
        command.getCommandSpec().aliases(top.aliases().toArray(String[]::new));
        if (top.isNoun()) {
            if (!command.getSubcommands().containsKey("list")) {
                command.addSubcommand(list(bare(maker)));
            }
            if (!command.getSubcommands().containsKey("show")) {
                command.addSubcommand(show(bare(maker)));
            }
        } else if (top.name()
                .equals("audit")) { // a log: it has no plural, and its events have no names to show them by
            command.addSubcommand(list(bare(maker)));
        }
        addTargetFlags(command);
        return command.setDefaultValueProvider(Grammar::givenBeforeTheVerb);
    }

    private static CommandLine commandLine(Object command) {
        return command instanceof Syntax declared ? declared.commandLine() : new CommandLine(command);
    }

    /** Another instance of the noun, without its subcommands. */
    private static CommandSpec bare(Supplier<Object> maker) {
        Object command = maker.get();
        return command instanceof Syntax declared ? declared.spec() : CommandSpec.forAnnotatedObject(command);
    }

    private static CommandSpec list(CommandSpec noun) {
        List.copyOf(noun.positionalParameters()).forEach(noun::remove);
        noun.usageMessage()
                .description("Lists the entries. You can leave out the word 'list'.")
                .footer();
        return noun.name("list");
    }

    /** For a noun that shows one thing when it gets an argument. */
    private static CommandSpec show(CommandSpec noun) {
        PositionalParamSpec argument = noun.positionalParameters().getFirst();
        noun.remove(argument)
                .addPositional(PositionalParamSpec.builder()
                        .index("0")
                        .arity("1")
                        .required(true)
                        .type(argument.type())
                        .paramLabel(argument.paramLabel())
                        .description(argument.description())
                        .getter(argument.getter())
                        .setter(argument.setter())
                        .build());
        noun.usageMessage()
                .description("Shows the details for " + argument.paramLabel() + ". You can leave out the word 'show'.");
        return noun.name("show");
    }

    private static void addTargetFlags(CommandLine command) {
        TargetFlag.addTo(command.getCommandSpec());
        Set.copyOf(command.getSubcommands().values()).forEach(Grammar::addTargetFlags);
    }

    /** An option may stand before the verb too, as in {@code users --server URL list}. */
    private static @Nullable String givenBeforeTheVerb(ArgSpec argument) {
        CommandSpec noun =
                argument.command() == null ? null : argument.command().parent();
        OptionSpec same =
                noun != null && argument instanceof OptionSpec option ? noun.findOption(option.longestName()) : null;
        return same == null || same.originalStringValues().isEmpty()
                ? null
                : same.originalStringValues().getLast();
    }
}
