package dev.trimtab.api.sequence;

import dev.trimtab.core.log.history.Transaction;
import java.util.List;

/** The steps and invariants of one part of the product. A module registers its class as a service. Each world gets a new instance. */
public interface Steps {
    /** Tells NullAway that a method sets the fields. */
    @interface Initializer {}

    /** Adds its verbs, and the patterns from which steps are drawn. */
    void addTo(World world, Verbs verbs);

    /** Finishes background work that the last step has caused. Called until no more is committed. */
    default void settle() {}

    /** Checks its invariants after a step, and throws {@link BrokenInvariant}. */
    default void check(Step step, List<Transaction> committed) {}
}
