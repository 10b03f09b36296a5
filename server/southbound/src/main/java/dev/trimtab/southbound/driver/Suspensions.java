package dev.trimtab.southbound.driver;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.LoggedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Sends the suspensions of SIM cards ahead of the changes that have to wait, and records their results. Source: ADR 241. */
public record Suspensions(BackendContext context, Backend backend) {

    /** Sends the waiting suspensions that lead to a configuration, and returns those that the systems have now. Blocks. */
    List<LoggedChange> send(TargetSnapshot intended) throws BackendUnavailableException {
        return send(waiting(intended), intended, List.of());
    }

    /**
     * Sends the suspensions that were committed since a restore, and nothing else of those changes. Blocks.
     *
     * @param restored the configuration in the backup
     * @return that configuration with the suspensions that the systems have now
     */
    public TargetSnapshot sendAfterRestore(TargetSnapshot restored, long restoredAt, TargetSnapshot intended)
            throws BackendUnavailableException {
        List<LoggedChange> changes = waiting(intended).stream()
                .filter(one -> one.transaction() >= restoredAt
                        && one.change().model().equals(restored.model().id()))
                .toList();
        List<Edit> edits = edits(changes, restored).stream()
                .filter(edit -> edit instanceof Edit.Put put
                        && Nodes.json(intended, put.path()).equals(Optional.of(put.json())))
                .toList();
        List<Path> cards = edits.stream().map(edit -> edit.path().parent()).toList();
        List<LoggedChange> arrived = cards.isEmpty()
                ? changes.stream().filter(this::hasArrived).toList()
                : send(changes, Nodes.edited(restored, edits), cards);
        return Nodes.edited(restored, edits(arrived, restored));
    }

    /** Returns the edits of the cards that a configuration has. */
    private static List<Edit> edits(List<LoggedChange> changes, TargetSnapshot configuration) {
        return changes.stream()
                .flatMap(change -> change.edits().stream())
                .filter(edit -> !Nodes.at(configuration, edit.path().parent()).isEmpty())
                .toList();
    }

    private List<LoggedChange> waiting(TargetSnapshot intended) {
        return backend.systems().isEmpty() || !context.lease().isOurs()
                ? List.of()
                : context
                        .log()
                        .between(context.sent().confirmed().map(TargetSnapshot::revision), intended, Map.of())
                        .stream()
                        .filter(one -> context.isSuspension().test(one.change()))
                        .toList();
    }

    private List<LoggedChange> send(List<LoggedChange> changes, TargetSnapshot configuration, List<Path> only)
            throws BackendUnavailableException {
        if (changes.stream().allMatch(this::hasArrived)) {
            return changes;
        }
        Set<Path> cards = Set.copyOf(backend.systems()
                .orElseThrow()
                .suspend(JsonWriter.text(configuration.model().root(), configuration.root()), only));
        List<LoggedChange> arrived = new ArrayList<>();
        for (LoggedChange change : changes) {
            if (hasArrived(change)) {
                arrived.add(change);
            } else if (change.edits().stream()
                    .allMatch(edit -> cards.contains(edit.path().parent()))) {
                AdapterResults.suspended(context, change);
                arrived.add(change);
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
}
