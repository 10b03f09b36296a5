package dev.trimtab.cli.common;

import java.util.function.Supplier;

/** What is configured. */
public final class TargetOption extends Arguments {
    private final Supplier<String> name =
            requiredOption("-t, --target TARGET", "name of the target; the server itself is 'system'");

    public String name() {
        return name.get();
    }
}
