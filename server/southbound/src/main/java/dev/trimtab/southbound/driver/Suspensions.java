package dev.trimtab.southbound.driver;

import java.util.stream.Stream;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.apply.ResultRecorder;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Systems;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.LoggedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Sends the suspensions of SIM cards ahead of the changes that have to wait, and records their results. Source: ADR 241. */
public record Suspensions(BackendContext context, Backend backend) {

    /**
     * Sends the waiting suspensions that lead to a configuration. Blocks.
     *
     * @param first the oldest transaction that may be sent
     * @return the edits of the waiting suspensions that the systems have now
     */
    public List<Edit> send(TargetSnapshot intended, long first) throws BackendUnavailableException {
        Systems systems = backend.systems().orElse(null);
        if (systems == null || !context.lease().isOurs()) {
            return List.of();
        }
        List<LoggedChange> waiting = context
                .log()
                .between(context.sent().confirmed().map(TargetSnapshot::revision), intended, Map.of())
                .stream()
                .filter(one -> one.transaction() >= first && context.isSuspension().test(one.change()))
                .toList();
        List<Path> cards = waiting.stream().allMatch(this::hasArrived)
                ? List.of()
                : systems.suspend(JsonWriter.text(intended.model().root(), intended.root()));
        List<Edit> arrived = new ArrayList<>();
        for (LoggedChange change : waiting) {
            if (hasArrived(change)) {
                arrived.addAll(change.edits());
            } else if (change.edits().stream()
                    .allMatch(edit -> cards.contains(edit.path().parent()))) {
                record(change);
                arrived.addAll(change.edits());
            }
        }
        return arrived;
    }

    private boolean hasArrived(LoggedChange change) {
        return context.results()
                .noted(change.transaction(), context.id())
                .filter(result -> result.status().isConfirmation())
                .isPresent();
    }

    private void record(LoggedChange change) {
        var recorder = new ResultRecorder(context);
        try {
            recorder.add(Stream.of(recorder.result(change.transaction(), change.revision(), TargetResult.Status.APPLIED, "")
                    .isolated()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
