package dev.trimtab.cli.grammar;

import dev.trimtab.cli.common.Arguments;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Declares a command's help, arguments, options and verbs. A client of the server is a {@link Declaration}. */
public sealed class Syntax extends Arguments permits Declaration {
    private final List<Object> verbs = new ArrayList<>();
    private final Body body;

    /** What picocli calls. */
    private static final class Body implements Callable<Integer> {
        private Callable<Integer> action = () -> 0;

        @Override
        public Integer call() throws Exception {
            return action.call();
        }
    }

    public Syntax(String name) {
        this(name, new Body());
    }

    private Syntax(String name, Body body) {
        super(CommandSpec.wrapWithoutInspection(body).name(name));
        this.body = body;
        CommandSpec spec = unbuiltSpec();
        body.action = () -> {
            throw new ParameterException(spec.commandLine(), "Missing required subcommand");
        };
    }

    /** Builds the command with its verbs. A verb that is not named gets only its name and description. */
    public CommandLine commandLine(Predicate<String> isNamed) {
        var command = new CommandLine(spec());
        verbs.forEach(verb ->
                command.addSubcommand(verb instanceof Syntax declared ? declared.asVerb(isNamed) : specOf(verb)));
        return command;
    }

    private CommandLine asVerb(Predicate<String> isNamed) {
        CommandSpec spec = unbuiltSpec();
        return spec.names().stream().anyMatch(isNamed) ? commandLine(isNamed) : new CommandLine(spec);
    }

    /**
     * Sets the help.
     *
     * @param description may have several lines
     * @param footer the lines at the end
     */
    public void describe(String description, String... footer) {
        unbuiltSpec().usageMessage().description(description.split("\n", -1));
        if (footer.length > 0) {
            unbuiltSpec()
                    .usageMessage()
                    .footer(Stream.concat(Stream.of(""), Stream.of(footer)).toArray(String[]::new));
        }
    }

    /** Adds a verb that is a {@code Syntax}, an annotated object or a spec. */
    public void verb(Object command) {
        verbs.add(command);
    }

    /** Sets what the command does; that returns the exit code. A command without it needs a verb. */
    public void executes(Callable<Integer> newBody) {
        body.action = newBody;
    }
}
