package dev.trimtab.southbound.records;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.collect.Streams;
import com.google.common.util.concurrent.UncheckedExecutionException;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.EarlierTargets;
import dev.trimtab.core.log.history.TargetLog;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.log.history.TransactionCodec;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the changes of single targets from the log. Thread-safe; calls block. */
public final class ChangeLog {
    /** How far a search goes back that has no revision to stop at. */
    private static final int SEARCHED_MAX = 10_000;

    private final ConfigStore store;
    private final EarlierTargets earlierTargets;

    /** The decoded transactions. They are cached, since thousands of backends may ask for the same one. */
    private final LoadingCache<Long, Optional<Transaction>> decoded;

    public ChangeLog(ConfigStore store, EarlierTargets earlierTargets) {
        this.store = store;
        this.earlierTargets = earlierTargets;
        this.decoded = CacheBuilder.newBuilder()
                .softValues()
                .maximumSize(16)
                .expireAfterWrite(Duration.ofSeconds(30))
                .build(CacheLoader.from(index -> store.transaction(index).map(TransactionCodec::decode)));
    }

    public Optional<Transaction> transaction(long index) {
        try {
            return decoded.getUnchecked(index);
        } catch (UncheckedExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Whether the undo of its removal has added the target, with a configuration. */
    public boolean isAddedByUndo(TargetId target) {
        return transaction(earlierTargets.addedBy(target))
                .map(one -> one.targets().get(target))
                .filter(change -> change.lineage().isUndo())
                .isPresent();
    }

    /** The transaction with which a target's archive begins; see {@link EarlierTargets#lives}. */
    public long addedBy(TargetId target) {
        return earlierTargets.lives(target).addedBy();
    }

    public Revision previous(TargetId target, Revision revision) {
        return store.jumps().revisions(target).previous(revision);
    }

    /**
     * The changes that lead from a revision to a configuration, the oldest first. Retention may have deleted the first ones.
     *
     * @param from empty for a backend that has confirmed nothing
     * @param known the transactions of some revisions, which need no search
     */
    public List<LoggedChange> between(Optional<Revision> from, TargetSnapshot to, Map<Revision, Long> known) {
        TargetId target = to.target();
        Revision last = from.orElse(Revision.NONE);
        List<LoggedChange> changes = new ArrayList<>();
        long below = to.transaction() + 1;
        for (Revision next = to.revision(); next.compareTo(last) > 0; next = previous(target, next)) {
            long index = changes.isEmpty() ? to.transaction() : known.getOrDefault(next, 0L);
            TargetChange change =
                    transaction(index).map(one -> one.targets().get(target)).orElse(null);
            if (change == null) {
                (from.isEmpty() ? before(target, below) : all(target, below))
                        .takeWhile(one -> one.revision().compareTo(last) > 0)
                        .forEach(changes::add);
                break;
            }
            changes.add(new LoggedChange(index, change));
            below = index;
        }
        changes.removeIf(one -> from.isEmpty() && one.transaction() < earlierTargets.addedBy(target));
        return changes.reversed();
    }

    /** The changes before a transaction, the newest first. */
    public Stream<LoggedChange> before(TargetId target, long transaction) {
        return all(target, transaction).limit(SEARCHED_MAX);
    }

    private Stream<LoggedChange> all(TargetId target, long below) {
        var log = new TargetLog(store, target, below);
        return Streams.stream(log).map(part -> new LoggedChange(part.index(), log.change(part)));
    }
}
