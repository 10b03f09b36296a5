package dev.trimtab.feature.services.status;

import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Outcomes;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Remark;
import dev.trimtab.southbound.control.Backends;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** Finds the transactions of one target that its adapters have not put into effect. Not thread-safe. Source: ADR 219. */
final class OpenChanges {
    /** With more transactions than this since an adapter accepted one, they are not told apart. */
    private static final int READ_MAX = 1000;

    private final ConfigStore store;
    private final Outcomes outcomes;
    private final Targets targets;
    private final Backends backends;
    private final TargetId target;
    private Map<Long, Optional<Edited>> known = Map.of();

    /** A transaction that is pending or refused. */
    record Open(Status status, long revision, List<Path> paths) {}

    private record Edited(Revision revision, List<Path> paths) {}

    OpenChanges(ConfigStore store, Targets targets, Backends backends, TargetId target) {
        this.backends = backends;
        this.store = store;
        this.outcomes = new Outcomes(store, targets::backends);
        this.targets = targets;
        this.target = target;
    }

    /** Returns none if that cannot be told: a device has one status for all its values. */
    List<Open> upTo(TargetSnapshot snapshot) {
        NavigableSet<Long> candidates = new TreeSet<>();
        Optional<List<Remark>> remarks = backends.notInEffect(target);
        boolean isOneAdapter = remarks.isPresent() && targets.backends(target).size() == 1;
        for (String name : targets.backends(target)) {
            var backend = new BackendId(target, name);
            List<TargetResult> undelivered = store.undelivered(backend);
            long accepted = store.applied(backend).map(TargetResult::index).orElse(0L);
            if ((undelivered.isEmpty() && !isOneAdapter && !isEmbedded(name))
                    || accepted == 0
                    || snapshot.transaction() - accepted > READ_MAX) {
                return List.of();
            }
            undelivered.forEach(result -> candidates.add(result.index()));
            LongStream.rangeClosed(accepted + 1, snapshot.transaction()).forEach(candidates::add);
        }
        Map<Long, Optional<Edited>> before = known;
        known = new HashMap<>();
        List<Open> open = new ArrayList<>();
        for (long index : candidates) {
            Optional<Edited> edited =
                    before.containsKey(index) ? before.getOrDefault(index, Optional.empty()) : read(index);
            known.put(index, edited);
            edited.ifPresent(one -> status(index, one.revision())
                    .ifPresentOrElse(
                            status -> open.add(new Open(status, one.revision().value(), one.paths())),
                            () -> open.removeIf(earlier -> isMended(earlier, remarks.orElse(List.of())))));
        }
        return open;
    }

    /** A refused transaction stays refused while any other one does. After a later one has arrived, the adapter tells which nodes still are. */
    private static boolean isMended(Open change, List<Remark> remarks) {
        List<Remark> refusals = remarks.stream()
                .filter(remark -> remark.status() == Remark.Status.REFUSED)
                .toList();
        return change.status() == Status.REFUSED
                && !refusals.isEmpty()
                && refusals.stream().noneMatch(remark -> change.paths().stream().anyMatch(remark::concerns));
    }

    private boolean isEmbedded(String backend) {
        return targets.settings(target)
                .map(settings -> settings.backends().get(backend))
                .filter(connection -> connection.adapter() != null)
                .isPresent();
    }

    /** Returns empty for a transaction of other targets. One that is no longer in the history may have changed anything. */
    private Optional<Edited> read(long index) {
        Optional<CommittedTransaction> committed = store.transaction(index);
        if (committed.isEmpty()) {
            return Optional.of(new Edited(new Revision(Long.MAX_VALUE), List.of(Path.ROOT)));
        }
        return committed
                .filter(one -> one.revisions().containsKey(target))
                .map(_ -> History.find(index, store).targets().get(target))
                .map(change -> new Edited(
                        change.revision(),
                        change.edits().stream().map(Edit::path).toList()));
    }

    private Optional<Status> status(long index, Revision revision) {
        List<TargetResult> results = outcomes.of(index, Map.of(target, revision));
        if (results.isEmpty()) {
            return Optional.of(Status.PENDING);
        }
        return Optional.of(Status.REFUSED).filter(_ -> results.getFirst().status() == TargetResult.Status.REFUSED);
    }
}
