package dev.trimtab.bench;

import dev.trimtab.access.policy.PolicyAuthorizer;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.fixtures.server.ServerProcess;
import dev.trimtab.model.TargetId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** What it takes to decide who may do something: for the first time, again, and as a part of a Get. */
final class PolicyBench {
    private static final Duration WARM_UP = Duration.ofSeconds(3);
    private static final Duration MEASURED = Duration.ofSeconds(3);
    private static final Duration DECISION_MAX = Duration.ofNanos(50_000);
    private static final Duration KEPT_MAX = Duration.ofNanos(5_000);
    private static final double SHARE_MAX = 0.1;
    private static final int CLIENTS = 64;
    private static final int ENTRIES = 1_000;
    private static final String TARGET = "flat";

    private final Path folder;

    PolicyBench(Path folder) {
        this.folder = folder;
    }

    List<Row> run() {
        Authorizer authorizer = PolicyAuthorizer.inProcess(new Targets(new ChangeFeed(16)));
        var operator = new Principal("olga", Set.of("operator", "staff"), "token");
        Sample decisions = Load.run(
                1,
                WARM_UP,
                MEASURED,
                (_, number) ->
                        authorizer.decide(operator, Action.READ, new TargetId("t" + System.nanoTime() + "-" + number)));
        var target = new TargetId(TARGET);
        Sample kept = Load.run(1, WARM_UP, MEASURED, (_, _) -> authorizer.decide(operator, Action.READ, target));
        double share = kept.p50().toNanos() / nanosOfGet();
        return List.of(
                row("policy.decision", "a question never asked before", decisions, DECISION_MAX),
                row("policy.kept", "the same question again", kept, KEPT_MAX),
                new Row(
                        "policy.share",
                        "authorise a Get of one leaf",
                        share * 100,
                        "%",
                        null,
                        "the Get's processor time",
                        share,
                        "at most " + SHARE_MAX,
                        share <= SHARE_MAX));
    }

    private static Row row(String name, String workload, Sample times, Duration max) {
        double ratio = (double) times.p50().toNanos() / max.toNanos();
        return new Row(
                name,
                workload,
                times.perSecond(),
                "/s",
                times,
                max.toNanos() / 1000 + " us",
                ratio,
                "p50 at most " + max.toNanos() / 1000 + " us",
                ratio <= 1);
    }

    /** Processor time of one Get when all cores are busy with them. */
    private double nanosOfGet() {
        try (ServerProcess server = Processes.server(folder.resolve("policy"));
                var client = new Client(server)) {
            client.addTarget(TARGET, ENTRIES);
            Sample gets = Load.run(
                    CLIENTS, WARM_UP, MEASURED, (_, number) -> client.get(Client.getLeaf(TARGET, number % ENTRIES)));
            return 1e9 * Runtime.getRuntime().availableProcessors() / gets.perSecond();
        }
    }
}
