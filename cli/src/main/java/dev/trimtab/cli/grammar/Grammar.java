package dev.trimtab.cli.grammar;

import dev.trimtab.cli.common.Arguments;
import dev.trimtab.cli.common.Terminal;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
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

    /**
     * Builds a command with all its spellings.
     *
     * @param isNamed whether the command line has a word; other verbs get no arguments and options
     */
    public static CommandLine build(TopCommand top, Terminal terminal, Predicate<String> isNamed) {
        Supplier<Object> maker = () -> top.maker().apply(terminal);
        Object made = maker.get();
        CommandLine command = made instanceof Syntax declared
                ? declared.commandLine(isNamed)
                : new CommandLine(Arguments.specOf(made));
        command.getCommandSpec().aliases(top.aliases().toArray(String[]::new));
        boolean isLog = top.name().equals("audit"); // it has no plural, and its events have no names to show them by
        if ((top.isNoun() || isLog) && !command.getSubcommands().containsKey("list")) {
            command.addSubcommand(list(isNamed.test("list") ? bare(maker) : CommandSpec.create()));
        }
        if (top.isNoun() && !command.getSubcommands().containsKey("show")) {
            String label =
                    command.getCommandSpec().positionalParameters().getFirst().paramLabel();
            CommandSpec show = isNamed.test("show") ? withRequiredArgument(bare(maker)) : CommandSpec.create();
            show.usageMessage().description("Shows the details for " + label + ". You can leave out the word 'show'.");
            command.addSubcommand(show.name("show"));
        }
        addTargetFlags(command);
        return command.setDefaultValueProvider(Grammar::givenBeforeTheVerb);
    }

    /** Another instance of the noun, without its subcommands. */
    private static CommandSpec bare(Supplier<Object> maker) {
        return Arguments.specOf(maker.get());
    }

    private static CommandSpec list(CommandSpec noun) {
        List.copyOf(noun.positionalParameters()).forEach(noun::remove);
        noun.usageMessage()
                .description("Lists the entries. You can leave out the word 'list'.")
                .footer();
        return noun.name("list");
    }

    /** Requires the argument of a noun that shows one thing when it gets one. */
    private static CommandSpec withRequiredArgument(CommandSpec noun) {
        PositionalParamSpec argument = noun.positionalParameters().getFirst();
        return noun.remove(argument)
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
