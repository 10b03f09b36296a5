package dev.trimtab.queries.past;

import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.model.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The author, time and comment of the last change to each leaf of a configuration.
 *
 * @param leaves in the order of the configuration; defaults in use are not among them, since nobody set them
 * @param transactions those that set one of the leaves, the newest first
 * @param before time before which the leaves without a transaction were set; empty if there are none
 */
public record Blame(VisibleTarget target, List<Leaf> leaves, List<Transaction> transactions, Optional<Instant> before) {
    public Blame {
        leaves = List.copyOf(leaves);
        transactions = List.copyOf(transactions);
    }

    /**
     * One leaf or leaf-list.
     *
     * @param json its value
     * @param transaction index of the one that set it last; 0 if that is older than the search went
     * @param isOfService whether a service made it in that transaction
     */
    public record Leaf(Path path, String json, long transaction, boolean isOfService) {}
}
