package dev.trimtab.southbound.records;

import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Revision;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The {@link BackendHistory} in the server's store. Calls block. */
record StoredHistory(BackendContext context) implements BackendHistory {
    @Override
    public Stream<LoggedChange> before(long transaction) {
        return context.log().before(context.id().target(), transaction);
    }

    @Override
    public List<LoggedChange> after(TargetSnapshot configuration) {
        TargetSnapshot now = context.targets()
                .find(configuration.target())
                .map(TargetView::snapshot)
                .orElse(configuration);
        return context.log().between(Optional.of(configuration.revision()), now, Map.of());
    }

    @Override
    public Optional<List<Overwritten.Node>> overwritten(Revision revision) {
        return context.overwritten()
                .by(context.id(), revision)
                .filter(nodes ->
                        !(nodes.isEmpty() && context.overwritten().since().areUnsaved() && mayBeUnsaved(revision)));
    }

    @Override
    public boolean mayBeUnsaved(Revision revision) {
        return before(context.overwritten().since().last() + 1)
                        .limit(1)
                        .anyMatch(last -> last.revision().compareTo(revision) >= 0)
                && context.overwritten().by(context.id(), revision).equals(Optional.of(List.of()));
    }

    @Override
    public boolean wasApplied(long transaction) {
        return hasStatus(transaction, TargetResult.Status.APPLIED);
    }

    @Override
    public boolean hasDiffered(long transaction) {
        return hasStatus(transaction, TargetResult.Status.DIFFERS);
    }

    private boolean hasStatus(long transaction, TargetResult.Status status) {
        return context.results()
                .noted(transaction, context.id())
                .filter(result -> result.status() == status)
                .isPresent();
    }

    @Override
    public boolean hasForgottenUndo(Revision from, List<LoggedChange> changes, TargetSnapshot to) {
        Revision last = changes.isEmpty()
                ? to.revision()
                : context.log().previous(to.target(), changes.getFirst().revision());
        return context.marks().hasUndo(to.target(), from, last);
    }
}
