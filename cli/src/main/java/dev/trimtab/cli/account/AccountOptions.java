package dev.trimtab.cli.account;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
                "the groups that it is in, such as operator, or operator@acme for one target;",
                "they take the place of all others"
            })
    private @Nullable List<String> groups;

    @Option(names = "--description", paramLabel = "TEXT", description = "what people should know of it")
    private @Nullable String description;

    /** Writes what was said into a request's body. */
    ObjectNode addTo(ObjectNode body) {
        if (groups != null) {
            ArrayNode array = body.putArray("groups");
            groups.stream().filter(group -> !group.isEmpty()).forEach(array::add);
        }
        if (description != null) {
            body.put("description", description);
        }
        return body;
    }
}
