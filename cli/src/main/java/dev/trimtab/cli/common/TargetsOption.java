package dev.trimtab.cli.common;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** One target by {@code -t}, or many by {@code -l}. A command whose target is an argument uses {@link SelectorOption} alone. */
public final class TargetsOption {
    @Option(
            names = {"-t", "--target"},
            paramLabel = "TARGET",
            description = "name of the target; the server itself is 'system'")
    private String name = "";

    @Mixin
    private final SelectorOption selector = new SelectorOption();

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandSpec command;

    /** Whether it is {@code -l}. Refuses both options together, and neither. */
    public boolean isSelector() {
        if (selector.isGiven() != name.isEmpty()) {
            throw new ParameterException(
                    command.commandLine(),
                    name.isEmpty()
                            ? "Missing required option: '--target=TARGET' or '--selector=SELECTOR'"
                            : "--target and --selector exclude each other");
        }
        return selector.isGiven();
    }

    /** Empty with a selector. */
    public String name() {
        return name;
    }

    public SelectorOption selector() {
        return selector;
    }
}
