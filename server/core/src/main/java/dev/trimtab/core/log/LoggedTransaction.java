package dev.trimtab.core.log;

import dev.trimtab.model.TargetId;
import java.util.Map;
import java.util.Objects;

/**
 * A transaction with the way back through the history of each target that it changed.
 *
 * @param earlier one for each target in the transaction's revisions
 */
public record LoggedTransaction(CommittedTransaction transaction, Map<TargetId, Earlier> earlier) {
    public LoggedTransaction {
        earlier = Map.copyOf(earlier);
    }

    /** The transaction to look at next for the newest change of {@code target} below {@code index}; 0 when there is none. */
    public long towards(TargetId target, long index) {
        Earlier way = Objects.requireNonNull(earlier.get(target));
        return way.jump() >= index ? way.jump() : way.previous();
    }
}
