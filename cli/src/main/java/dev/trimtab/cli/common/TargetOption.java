package dev.trimtab.cli.common;

import picocli.CommandLine.Option;

/** What is configured. */
public final class TargetOption {
    @Option(
            names = {"-t", "--target"},
            required = true,
            paramLabel = "TARGET",
            description = "name of the target; the server itself is 'system'")
    private String name = "";

    public String name() {
        return name;
    }
}
