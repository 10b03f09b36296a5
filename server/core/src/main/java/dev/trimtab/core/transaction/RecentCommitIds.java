package dev.trimtab.core.transaction;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The ids of the confirmed commits that the newest transactions have begun or undone. They are kept in memory only: the log has no such id,
 * and the record of a commit may be gone before a subscriber gets its change. Thread-safe.
 */
final class RecentCommitIds {
    /** A commit counts once, and once more for each of its targets. */
    private static final int WEIGHT_MAX = 40_000;

    private final Cache<Long, Commit> byTransaction = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(WEIGHT_MAX)
            .<Long, Commit>weigher((_, commit) -> 1 + commit.targets().size())
            .build();

    private record Commit(String id, List<TargetId> targets) {}

    /** Notes the id of a transaction, before any reader sees that transaction. */
    void add(long transaction, String id, Set<TargetId> targets) {
        byTransaction.put(transaction, new Commit(id, List.copyOf(targets)));
    }

    /** Returns the id of a transaction's commit, if one of the commit's targets is visible. */
    Optional<String> find(long transaction, Predicate<TargetId> isVisible) {
        return Optional.ofNullable(byTransaction.getIfPresent(transaction))
                .filter(commit -> commit.targets().stream().anyMatch(isVisible))
                .map(Commit::id);
    }
}
