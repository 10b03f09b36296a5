package dev.trimtab.cli.grammar;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.common.ChangeOptions;
import dev.trimtab.cli.common.ChangeOutput;
import dev.trimtab.cli.common.ChangePrinter;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.Seconds;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.TargetOption;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Declares a client command: its help, its arguments, its verbs, and which of the usual things it does. Every one has the options of the
 * connection. A command with much logic is an annotated class instead.
 *
 * <p>The methods for arguments and options return their values, which are known when the command runs. An option is spelled as in the
 * reference, such as {@code -t, --target TARGET}.
 */
public final class Declaration {
    /** What a command does; returns the exit code. */
    public interface Action {
        int run(ApiClient api) throws IOException;
    }

    /** Makes something from the arguments, and may ask the server for it. */
    public interface Step<T> {
        T get(ApiClient api) throws IOException;
    }

    private final Terminal terminal;
    private final ServerOptions server;
    private final CommandSpec spec;
    private final List<Object> verbs = new ArrayList<>();
    private @Nullable Action action;

    public Declaration(Terminal terminal, String name) {
        this.terminal = terminal;
        Callable<Integer> command = this::run;
        spec = CommandSpec.wrapWithoutInspection(command).name(name);
        server = new ServerOptions(terminal);
        options(server);
    }

    public Terminal terminal() {
        return terminal;
    }

    public ChangePrinter printer() {
        return new ChangePrinter(terminal.ansi());
    }

    /** Without the verbs. */
    public CommandSpec spec() {
        return spec;
    }

    /** With the verbs. */
    public CommandLine commandLine() {
        var command = new CommandLine(spec);
        verbs.forEach(
                verb -> command.addSubcommand(verb instanceof Declaration declared ? declared.commandLine() : verb));
        return command;
    }

    /** @param footer the lines at the end of its help */
    public Declaration describe(String description, String... footer) {
        spec.usageMessage().description(description);
        if (footer.length > 0) {
            spec.usageMessage()
                    .footer(Stream.concat(Stream.of(""), Stream.of(footer)).toArray(String[]::new));
        }
        return this;
    }

    /** Adds a verb and returns it. */
    public Declaration verb(String name, String description, String... footer) {
        Declaration verb = new Declaration(terminal, name).describe(description, footer);
        verbs.add(verb);
        return verb;
    }

    /** Adds a verb that is an annotated object or a spec. */
    public void verb(Object command) {
        verbs.add(command);
    }

    /** Declares the same for this noun and for its verb {@code list}, if that has a description of its own. */
    public void lists(String description, Consumer<Declaration> listing) {
        listing.accept(this);
        listing.accept(verb("list", description));
    }

    /** Adds the arguments and options of an annotated object, and returns it. */
    public <T> T options(T annotated) {
        spec.addMixin(annotated.getClass().getName(), CommandSpec.forAnnotatedObject(annotated));
        return annotated;
    }

    /** Adds {@code -o}. */
    public OutputOptions output() {
        return options(new OutputOptions(terminal));
    }

    /** Adds the required {@code -t}. */
    public Supplier<String> target() {
        return options(new TargetOption())::name;
    }

    /** Adds a {@code -t} that may be left out. */
    public Supplier<String> optionalTarget(String description) {
        return option("-t, --target TARGET", description);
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

    /** @param arity {@code 0..*} or {@code 1..*} */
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
        return orElse(
                add(OptionSpec.builder(names.split(", ", -1))
                        .type(boolean.class)
                        .description(description)),
                false);
    }

    /** Two flags that exclude each other. The value is the name of the one that is given, or empty. */
    public Supplier<String> oneOf(String first, String firstDescription, String second, String secondDescription) {
        OptionSpec one = OptionSpec.builder(first)
                .type(boolean.class)
                .description(firstDescription)
                .build();
        OptionSpec other = OptionSpec.builder(second)
                .type(boolean.class)
                .description(secondDescription)
                .build();
        spec.addArgGroup(ArgGroupSpec.builder().addArg(one).addArg(other).build());
        return () -> orElse(one, false).get() ? first : orElse(other, false).get() ? second : "";
    }

    /** Gives an option of {@link #options} another description. */
    public void reword(String name, String description) {
        OptionSpec option = Objects.requireNonNull(spec.findOption(name), name);
        spec.remove(option)
                .addOption(option.toBuilder().description(description).build());
    }

    /** Does anything. */
    public void runs(Action newAction) {
        action = newAction;
    }

    /** Sends a request and prints the answer: whole for programs, and as {@code lines} for people. */
    public <A> void prints(Step<Call<?, A>> request, Function<A, List<String>> lines) {
        prints(request, lines, _ -> ExitCode.OK);
    }

    public <A> void prints(Step<Call<?, A>> request, Function<A, List<String>> lines, ToIntFunction<A> exitCode) {
        OutputOptions output = output();
        runs(api -> exitCode.applyAsInt(output.print(api, request.get(api), lines)));
    }

    /** The same for a document that is not the answer to one request, or has members that its record lacks. */
    public void printsJson(Step<JsonNode> reading, Function<JsonNode, List<String>> lines) {
        OutputOptions output = output();
        runs(api -> {
            JsonNode document = reading.get(api);
            output.print(document, () -> lines.apply(document));
            return ExitCode.OK;
        });
    }

    /** Sends a request, and prints a sentence instead of the answer. It has no {@code -o}. */
    public void tells(Step<Call<?, ?>> request, Supplier<String> sentence) {
        runs(api -> {
            request.get(api).json(api);
            terminal.out().println(Plain.safe(sentence.get()));
            return ExitCode.OK;
        });
    }

    /** Makes a transaction, with the options of a change. A person at a terminal is asked first if it destroys something. */
    public void changes(Step<Call<?, ?>> request) {
        ChangeOptions change = options(new ChangeOptions());
        ChangeOutput output = options(new ChangeOutput(terminal));
        runs(api -> output.make(api, request.get(api).request(), change));
    }

    public void changesWithoutAsking(Step<Call<?, ?>> request) {
        ChangeOptions change = options(new ChangeOptions());
        ChangeOutput output = options(new ChangeOutput(terminal));
        runs(api -> output.print(api.send(change.apply(request.get(api).request())), change));
    }

    private int run() throws IOException {
        try (ApiClient api = server.connect()) {
            return Objects.requireNonNull(action, spec.name()).run(api);
        }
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
