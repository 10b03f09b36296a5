package dev.trimtab.cli.grammar;

import dev.trimtab.cli.common.Seconds;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;

/**
 * Declares a command's help, arguments, options and verbs. A client of the server is a {@link Declaration}.
 *
 * <p>The methods for arguments and options return their values, which are known when the command runs. An option is spelled as in the
 * reference, such as {@code -t, --target TARGET}.
 */
public sealed class Syntax permits Declaration {
    private final CommandSpec spec;
    private final List<Object> verbs = new ArrayList<>();
    private @Nullable Callable<Integer> body;

    public Syntax(String name) {
        Callable<Integer> command = this::execute;
        spec = CommandSpec.wrapWithoutInspection(command).name(name);
    }

    /** Without the verbs. */
    public CommandSpec spec() {
        return spec;
    }

    /** With the verbs. */
    CommandLine commandLine() {
        var command = new CommandLine(spec);
        verbs.forEach(verb -> command.addSubcommand(verb instanceof Syntax declared ? declared.commandLine() : verb));
        return command;
    }

    /**
     * Sets the help.
     *
     * @param description may have several lines
     * @param footer the lines at the end
     */
    public void describe(String description, String... footer) {
        spec.usageMessage().description(description.split("\n", -1));
        if (footer.length > 0) {
            spec.usageMessage()
                    .footer(Stream.concat(Stream.of(""), Stream.of(footer)).toArray(String[]::new));
        }
    }

    /** Adds a verb that is a {@code Syntax}, an annotated object or a spec. */
    public void verb(Object command) {
        verbs.add(command);
    }

    /** Sets what the command does; that returns the exit code. A command without it needs a verb. */
    public void executes(Callable<Integer> newBody) {
        body = newBody;
    }

    /** Adds the arguments and options of an annotated object, and returns it. */
    public <T> T options(T annotated) {
        spec.addMixin(annotated.getClass().getName(), CommandSpec.forAnnotatedObject(annotated));
        return annotated;
    }

    public Supplier<String> argument(String label, String description) {
        return argument(label, description, String.class);
    }

    public <T> Supplier<T> argument(String label, String description, Class<T> type) {
        return positional(label, description, type, true)::getValue;
    }

    public <T> Supplier<T> optionalArgument(String label, String description, T fallback) {
        return orElse(positional(label, description, fallback.getClass(), false), fallback);
    }

    /** An argument that has no fallback. */
    public <T> Supplier<Optional<T>> optionalArgumentOf(String label, String description, Class<T> type) {
        return optional(positional(label, description, type, false));
    }

    /** All the remaining arguments; {@code arity} is how the help shows them, such as {@code 1..*}. */
    public <T> Supplier<List<T>> arguments(String label, String arity, String description, Class<T> type) {
        PositionalParamSpec all = PositionalParamSpec.builder()
                .arity(arity)
                .required(arity.startsWith("1"))
                .type(List.class)
                .auxiliaryTypes(type)
                .paramLabel(label)
                .description(description)
                .build();
        spec.addPositional(all);
        return orElse(all, List.of());
    }

    /** Empty if it is left out. */
    public Supplier<String> option(String spelling, String description) {
        return option(spelling, description, "");
    }

    public <T> Supplier<T> option(String spelling, String description, T fallback) {
        return orElse(add(named(spelling, description, fallback.getClass())), fallback);
    }

    /** An option that has no fallback. */
    public <T> Supplier<Optional<T>> optionOf(String spelling, String description, Class<T> type) {
        return optional(add(named(spelling, description, type)));
    }

    /** An option that may be repeated. */
    public Supplier<List<String>> repeatedOption(String spelling, String description) {
        return orElse(add(named(spelling, description, List.class).auxiliaryTypes(String.class)), List.of());
    }

    public Supplier<String> requiredOption(String spelling, String description) {
        return add(named(spelling, description, String.class).required(true))::getValue;
    }

    /** A required time such as {@code 10m}, in seconds. */
    public Supplier<Long> requiredSeconds(String spelling, String description) {
        return add(named(spelling, description, long.class).required(true).converters(new Seconds()))::getValue;
    }

    public Supplier<Boolean> flag(String names, String description) {
        return orElse(add(flagOf(names, description)), false);
    }

    public Supplier<Boolean> requiredFlag(String names, String description) {
        return orElse(add(flagOf(names, description).required(true)), false);
    }

    /** Two flags that exclude each other. The value is the name of the one that is given, or empty. */
    public Supplier<String> oneOf(String first, String firstDescription, String second, String secondDescription) {
        OptionSpec one = flagOf(first, firstDescription).build();
        OptionSpec other = flagOf(second, secondDescription).build();
        spec.addArgGroup(ArgGroupSpec.builder().addArg(one).addArg(other).build());
        return () -> orElse(one, false).get() ? first : orElse(other, false).get() ? second : "";
    }

    /** Gives an option of {@link #options} another description. */
    public void reword(String name, String description) {
        OptionSpec option = Objects.requireNonNull(spec.findOption(name), name);
        spec.remove(option)
                .addOption(option.toBuilder().description(description).build());
    }

    private int execute() throws Exception {
        if (body == null) {
            throw new ParameterException(spec.commandLine(), "Missing required subcommand");
        }
        return body.call();
    }

    private ArgSpec positional(String label, String description, Class<?> type, boolean isRequired) {
        PositionalParamSpec argument = PositionalParamSpec.builder()
                .index(Integer.toString(spec.positionalParameters().size()))
                .arity(isRequired ? "1" : "0..1")
                .required(isRequired)
                .type(type)
                .paramLabel(label)
                .description(description)
                .build();
        spec.addPositional(argument);
        return argument;
    }

    private static OptionSpec.Builder named(String spelling, String description, Class<?> type) {
        int blank = spelling.lastIndexOf(' ');
        return OptionSpec.builder(spelling.substring(0, blank).split(", ", -1))
                .paramLabel(spelling.substring(blank + 1))
                .type(type)
                .description(description);
    }

    private static OptionSpec.Builder flagOf(String names, String description) {
        return OptionSpec.builder(names.split(", ", -1)).type(boolean.class).description(description);
    }

    private ArgSpec add(OptionSpec.Builder builder) {
        OptionSpec option = builder.build();
        spec.addOption(option);
        return option;
    }

    private static <T> Supplier<Optional<T>> optional(ArgSpec argument) {
        return () -> Optional.ofNullable(argument.getValue());
    }

    private static <T> Supplier<T> orElse(ArgSpec argument, T fallback) {
        return () -> Objects.requireNonNullElse(argument.getValue(), fallback);
    }
}
