package dev.trimtab.cli.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.Pages;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code audit}. */
@Command(
        name = "audit",
        description = "Lists who did or tried what, the newest first; for auditors and administrators.")
public final class AuditCommand implements Callable<Integer> {
    /** Events have no field for targets. These are the places where their text names one. */
    private static final String BEFORE_TARGET = String.join(
            "|",
            "^(?:create|update|replace|delete|allocate|require|read|call) ",
            "^(?:destructive effect|\\w+ commit '.*') of ",
            "^[A-Z]+ /api/v1/(?:\\S+/)?targets/",
            "^[A-Z]+ /[^/]+/v\\d+\\.[^/]+/",
            " /system/targets/target\\[name=");

    @Mixin
    private final ServerOptions server;

    @Option(names = "--limit", paramLabel = "COUNT", defaultValue = "20", description = "how many at most; default 20")
    private int limit;

    @Option(
            names = {"-t", "--target"},
            paramLabel = "TARGET",
            description = "only events that name this target")
    private String target = "";

    @Option(names = "--by", paramLabel = "USER", description = "only what this user did")
    private String user = "";

    @Option(
            names = "--action",
            paramLabel = "ACTION",
            description = "only this: sign-in, read, change, rollback, administer or call")
    private String action = "";

    @Option(
            names = "--outcome",
            paramLabel = "OUTCOME",
            description = "only what ended so: done, denied, failed or unknown")
    private String outcome = "";

    @Option(names = "--text", paramLabel = "TEXT", description = "only what has this in it, such as a path")
    private String text = "";

    @Option(names = "--since", paramLabel = "TIME", description = "only later; such as 2026-11-21T10:00:00Z")
    private String since = "";

    @Option(names = "--until", paramLabel = "TIME", description = "only earlier")
    private String until = "";

    @Mixin
    private final OutputOptions output;

    private final Terminal terminal;

    public AuditCommand(Terminal terminal) {
        this.terminal = terminal;
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            String search = text.isEmpty() ? target : text;
            Map<String, String> filters = Map.of(
                    "user", user, "action", action, "outcome", outcome, "text", search, "since", since, "until", until);
            var pages = new Pages(api, "/api/v1/audit", "events");
            JsonNode list = (target.isEmpty() ? pages : pages.where(namesTarget())).newest(limit, filters);
            list.path("unreachable")
                    .forEach(node -> terminal.warn(
                            "node " + Plain.of(node) + " does not answer: its newest events may be missing"));
            list.path("missing")
                    .forEach(gap -> terminal.warn("events from " + Plain.time(gap.path("since")) + " to "
                            + Plain.time(gap.path("until")) + " may be missing"
                            + (gap.path("node").asText().isEmpty() ? "" : ", of node " + Plain.of(gap.path("node")))));
            output.print(list, () -> table(list));
            return ExitCode.OK;
        }
    }

    private Predicate<JsonNode> namesTarget() {
        Pattern pattern = Pattern.compile("(?:" + BEFORE_TARGET + ")" + Pattern.quote(target) + "(?![a-z0-9.-])");
        return event -> event.path("what").valueStream().map(JsonNode::asText).anyMatch(pattern.asPredicate());
    }

    private static List<String> table(JsonNode list) {
        var table = new Table(List.of("time", "who", "from", "outcome", "transaction", "what"));
        for (JsonNode event : list.path("events")) {
            int more = event.path("count").asInt() - 1;
            table.row(List.of(
                    Plain.time(event.path("time")),
                    Plain.of(event.path("user")),
                    Plain.of(event.path("edge")) + " " + Plain.of(event.path("address")),
                    Plain.of(event.path("outcome")),
                    Plain.of(event.path("transaction")),
                    Plain.of(event.path("what").path(0)) + (more > 0 ? " and " + more + " more" : "")));
        }
        return table.lines();
    }
}
