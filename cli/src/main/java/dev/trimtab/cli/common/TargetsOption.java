package dev.trimtab.cli.common;

import dev.trimtab.client.WrongInputException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** One target by {@code -t}, or many by {@code -l}. A command whose target is an argument uses {@link SelectorOption} alone. */
public final class TargetsOption {
    @Option(
            names = {"-t", "--target"},
            paramLabel = "TARGET",
            description = "name of the target; the server itself is 'system'")
    private String name = "";

    @Mixin
    private final SelectorOption selector = new SelectorOption();

    /** Whether it is {@code -l}. Refuses both options together, and neither. */
    public boolean isSelector() {
        if (selector.isGiven() != name.isEmpty()) {
            throw new WrongInputException(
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
