package dev.trimtab.feature.sims;

import dev.trimtab.connections.Backoff;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.feature.sims.LostReports.Resumed;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Suspends a lost SIM card again when an automatic undo has given it service. Such an undo cannot be refused. Only that of a confirmed commit
 * keeps the card suspended by itself, unless Git or a service owns the status. Source: ADR 178.
 */
final class LostCardKeeper {
    private static final Logger log = LoggerFactory.getLogger(LostCardKeeper.class);
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));
    /** How often a suspension is made anew at once because somebody else has changed the enterprise meanwhile. */
    private static final int ATTEMPTS = 10;

    private final Kernel kernel;
    private final LostReports lost;
    /** By the ids of the rows. Only the controller's thread uses it. */
    private final Map<String, Retry> retries = new HashMap<>();

    private record Retry(int failures, Instant due) {}

    LostCardKeeper(Kernel kernel, LostReports lost) {
        this.kernel = kernel;
        this.lost = lost;
    }

    Controller controller() {
        return Periodic.onLeader("lost-cards", Duration.ofSeconds(1), this::keepAll)
                .idleWhile(() -> lost.resumed().isEmpty(), kernel.targets().changes()::watchConfigurations);
    }

    private void keepAll() {
        List<Table.Row<Resumed>> rows = lost.resumed();
        retries.keySet().retainAll(rows.stream().map(Table.Row::id).collect(Collectors.toSet()));
        for (Table.Row<Resumed> row : rows) {
            Retry retry = retries.getOrDefault(row.id(), new Retry(0, Instant.MIN));
            Resumed card = row.value();
            Instant now = kernel.clock().instant();
            try {
                if (suspension(card).isEmpty() || (!now.isBefore(retry.due()) && suspend(card))) {
                    var _ = kernel.store().change(List.of(row.removal()));
                    retries.remove(row.id());
                }
            } catch (FailureException e) {
                if (!now.isBefore(retry.due())) {
                    int failures = retry.failures() + 1;
                    retries.put(row.id(), new Retry(failures, now.plus(BACKOFF.after(failures))));
                    logRefusal(card, e, failures);
                }
            }
        }
    }

    /** Returns whether the card is suspended now. */
    private boolean suspend(Resumed card) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                var _ = suspension(card).map(kernel.transactions()::commit);
                return true;
            } catch (FailureException e) {
                if (!(e.failure() instanceof Failure.Conflict)) {
                    throw e;
                }
            }
        }
        return false;
    }

    private void logRefusal(Resumed card, FailureException refusal, int failures) {
        if (Backoff.isLogged(failures)) {
            log.atWarn()
                    .addKeyValue("target", card.target())
                    .addKeyValue("reason", refusal.failure().message())
                    .log("a lost SIM card is not suspended again yet");
        }
    }

    /** Empty if the card is gone or has no service, or if somebody has ended its report. */
    private Optional<Command> suspension(Resumed resumed) {
        var target = new TargetId(resumed.target());
        Path path = Path.parse(resumed.card());
        return kernel.targets()
                .find(target)
                .filter(view -> {
                    DataNode card = card(view, path);
                    return card.exists() && !CardSuspensions.isSuspended(card) && lost.isOpen(target, card);
                })
                .map(view -> new Command(
                        new Principal(resumed.owner(), Set.of("administrator"), "server"),
                        List.of(Operation.Replace.ofJson(target, path.child("status"), "\"suspended\"")),
                        "An automatic undo has resumed this SIM card, which its owner has reported lost",
                        "",
                        Map.of(target, view.snapshot().revision()),
                        false));
    }

    private static DataNode card(TargetView view, Path path) {
        return DataNode.root(view, Content.CONFIG)
                .entry(
                        "site",
                        "site-id",
                        Objects.requireNonNull(path.elements().getFirst().keys().get("site-id")))
                .entry(
                        "sim-card",
                        "sim-id",
                        Objects.requireNonNull(path.elements().getLast().keys().get("sim-id")));
    }
}
