package dev.trimtab.cli.grammar;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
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
    /** The nouns, each with its other spellings. */
    private static final Map<String, List<String>> NOUNS = Map.ofEntries(
            entry("alarms", List.of("alarm")),
            entry("approvals", List.of("approval")),
            entry("credentials", List.of("credential")),
            entry("dials", List.of("dial")),
            entry("git", List.of("repositories", "repository")),
            entry("loops", List.of("loop")),
            entry("models", List.of("model")),
            entry("pending", List.of("pending-commits", "pending-commit")),
            entry("requests", List.of("request")),
            entry("rollouts", List.of("rollout")),
            entry("service-accounts", List.of("service-account")),
            entry("services", List.of("service")),
            entry("sims", List.of("sim")),
            entry("targets", List.of("target")),
            entry("transactions", List.of("transaction")),
            entry("users", List.of("user")),
            entry("workflows", List.of("workflow")));

    private Grammar() {}

    /** The name of the command that a word spells; any other word stays as it is. */
    public static String nameOf(String word) {
        return NOUNS.entrySet().stream()
                .filter(noun -> noun.getValue().contains(word))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(word);
    }

    /**
     * Builds a command with all its spellings.
     *
     * @param maker makes a new one at each call, as an annotated object, a spec or a command line
     */
    public static CommandLine build(String name, Supplier<Object> maker) {
        CommandLine command = commandLine(maker.get());
        List<String> spellings = NOUNS.get(name);
        if (spellings != null) {
            command.getCommandSpec().aliases(spellings.toArray(String[]::new));
            if (!command.getSubcommands().containsKey("list")) {
                command.addSubcommand(list(bare(maker)));
            }
            if (!command.getSubcommands().containsKey("show")) {
                command.addSubcommand(show(bare(maker)));
            }
        } else if (name.equals("audit")) { // a log: it has no plural, and its events have no names to show them by
            command.addSubcommand(list(bare(maker)));
        }
        addTargetFlags(command);
        return command.setDefaultValueProvider(Grammar::givenBeforeTheVerb);
    }

    private static CommandLine commandLine(Object command) {
        return command instanceof CommandLine line ? line : new CommandLine(command);
    }

    /** Another instance of the noun, without its subcommands. */
    private static CommandSpec bare(Supplier<Object> maker) {
        Object command = maker.get();
        return CommandSpec.forAnnotatedObject(command instanceof CommandLine line ? line.getCommand() : command);
    }

    private static CommandSpec list(CommandSpec noun) {
        List.copyOf(noun.positionalParameters()).forEach(noun::remove);
        noun.usageMessage()
                .description("Lists them, as the command does without a verb.")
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
        noun.usageMessage().description("Shows one, as the command does with " + argument.paramLabel() + ".");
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
