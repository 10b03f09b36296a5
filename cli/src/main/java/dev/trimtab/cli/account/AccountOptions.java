package dev.trimtab.cli.account;

import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What can be said of an account. */
final class AccountOptions {
    @Option(
            names = "--groups",
            split = ",",
            paramLabel = "GROUP",
            description = {
                "the account's groups, such as operator, or operator@acme for one target;",
                "they replace its current groups"
            })
    private @Nullable List<String> groups;

    @Option(names = "--description", paramLabel = "TEXT", description = "a description of the account")
    private @Nullable String description;

    @Nullable List<String> groups() {
        return groups == null
                ? null
                : groups.stream().filter(group -> !group.isEmpty()).toList();
    }

    @Nullable String description() {
        return description;
    }
}
