package dev.trimtab.core.log;

import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Follows the changes of one target back through the log, past those of others. */
public final class TargetHistory {
    /** An answer ends after this many bytes of payload. */
    private static final long ANSWER_BYTES_MAX = 4 * 1024 * 1024;

    private TargetHistory() {}

    /**
     * See {@link ConfigStore#before}.
     *
     * @param newest transaction that changed {@code target}; 0 when none did
     * @param log the transaction at an index, null for one that is deleted; asked only for such that changed {@code target}, each time
     *     for an earlier one
     */
    public static List<CommittedTransaction> before(
            TargetId target, long newest, long index, int max, LongFunction<@Nullable LoggedTransaction> log) {
        if (max < 1) {
            throw new IllegalArgumentException("max begins at 1, not " + max);
        }
        LoggedTransaction logged = at(newest, log);
        while (logged != null && logged.transaction().index() >= index) {
            logged = at(logged.towards(target, index), log);
        }
        List<CommittedTransaction> found = new ArrayList<>();
        for (long bytes = 0; logged != null && found.size() < max && bytes < ANSWER_BYTES_MAX; ) {
            found.add(logged.transaction());
            bytes += logged.transaction().payload().length;
            long previous = Objects.requireNonNull(logged.earlier().get(target)).previous();
            logged = found.size() < max ? at(previous, log) : null;
        }
        return found;
    }

    /**
     * Finds the newest change that a test accepts, in few steps. The test must accept all earlier changes too.
     *
     * @param log the transaction at an index, null for one that is deleted; asked in any order
     */
    public static Optional<CommittedTransaction> newestWhere(
            TargetId target,
            long newest,
            Predicate<CommittedTransaction> isEarly,
            LongFunction<@Nullable LoggedTransaction> log) {
        LoggedTransaction logged = at(newest, log);
        long early = 0;
        while (logged != null && !isEarly.test(logged.transaction())) {
            Earlier way = Objects.requireNonNull(logged.earlier().get(target));
            LoggedTransaction far = way.jump() > early ? at(way.jump(), log) : null;
            if (far == null || isEarly.test(far.transaction())) {
                early = Math.max(early, way.jump());
                logged = at(way.previous(), log);
            } else {
                logged = far;
            }
        }
        return Optional.ofNullable(logged).map(LoggedTransaction::transaction);
    }

    private static @Nullable LoggedTransaction at(long index, LongFunction<@Nullable LoggedTransaction> log) {
        return index == 0 ? null : log.apply(index);
    }
}
