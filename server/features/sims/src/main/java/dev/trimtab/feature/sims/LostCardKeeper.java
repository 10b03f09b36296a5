package dev.trimtab.feature.sims;

import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Suspends a lost SIM card again when an automatic undo has given it service. Such an undo cannot be refused, and it knows nothing of a report
 * that came after the change that it takes back. Source: ADR 178.
 */
record LostCardKeeper(Kernel kernel, LostReports lost) {
    private static final Logger log = LoggerFactory.getLogger(LostCardKeeper.class);

    Controller controller() {
        return Periodic.onLeader(
                        "lost-cards",
                        Duration.ofSeconds(1),
                        () -> lost.resumed().forEach(this::suspend))
                .idleWhile(() -> lost.resumed().isEmpty(), kernel.targets().changes()::watchConfigurations);
    }

    /** A refusal, such as that of a lock, is tried again. */
    private void suspend(Table.Row<LostReports.Resumed> row) {
        LostReports.Resumed card = row.value();
        var target = new TargetId(card.target());
        Path path = Path.parse(card.card());
        try {
            var view = kernel.targets().find(target).orElse(null);
            if (view != null && hasService(view, path)) {
                var _ = kernel.transactions()
                        .commit(new Command(
                                new Principal(card.owner(), Set.of("administrator"), "server"),
                                List.of(Operation.Replace.ofJson(target, path.child("status"), "\"suspended\"")),
                                "An automatic undo has resumed this SIM card, which its owner has reported lost",
                                "",
                                Map.of(target, view.snapshot().revision()),
                                false));
            }
            var _ = kernel.store().commit(List.of(Append.ofRecords(List.of(row.removal()))));
        } catch (FailureException e) {
            log.atWarn()
                    .addKeyValue("target", target)
                    .addKeyValue("reason", e.failure().message())
                    .log("a lost SIM card is not suspended again yet");
        }
    }

    private static boolean hasService(TargetView view, Path path) {
        DataNode card = DataNode.root(view, Content.CONFIG)
                .entry(
                        "site",
                        "site-id",
                        Objects.requireNonNull(path.elements().getFirst().keys().get("site-id")))
                .entry(
                        "sim-card",
                        "sim-id",
                        Objects.requireNonNull(path.elements().getLast().keys().get("sim-id")));
        return card.exists() && !CardSuspensions.isSuspended(card);
    }
}
