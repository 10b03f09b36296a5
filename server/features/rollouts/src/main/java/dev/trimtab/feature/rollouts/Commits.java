package dev.trimtab.feature.rollouts;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The transactions of a {@link Rollout}.
 *
 * @param transaction that the last step has made; 0 for none
 * @param transactions those of the steps before it; none for a bundle
 * @param lastForward the last transaction before it began to go back; 0 until then
 * @param undone the transactions that it has taken back
 */
public record Commits(long transaction, List<Long> transactions, long lastForward, List<Long> undone) {
    public Commits { // an instance of release 0.4.0 has neither
        transactions = Objects.requireNonNullElse(transactions, List.of());
        undone = Objects.requireNonNullElse(undone, List.of());
    }

    /** Returns all transactions of the rollout, the oldest first. */
    List<Long> made() {
        return Stream.concat(transactions.stream(), Stream.of(transaction))
                .filter(index -> index > 0)
                .distinct()
                .toList();
    }

    /** Returns the transactions that have brought the change, and that the rollout has not taken back; the oldest first. */
    List<Long> inEffect() {
        return made().stream()
                .filter(index -> (lastForward == 0 || index <= lastForward) && !undone.contains(index))
                .toList();
    }

    /** Returns the transactions since the rollout began to go back, the oldest first. */
    List<Long> backward() {
        return made().stream()
                .filter(index -> lastForward > 0 && index > lastForward)
                .toList();
    }
}
