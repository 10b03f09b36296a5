package dev.trimtab.engine.validation;

import dev.trimtab.engine.xpath.XSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What has to be done again for an instance of {@link #context} when something that it reads has changed. Equal only to itself. */
abstract sealed class Task permits Rule, KeyIndex {
    private final XSchema context;
    private final List<Reading> readings;
    private final boolean orderMatters;
    private final @Nullable RuleName name;

    Task(XSchema context, List<Reading> readings, boolean orderMatters, @Nullable RuleName name) {
        this.name = name;
        this.context = context;
        this.readings = List.copyOf(readings);
        this.orderMatters = orderMatters;
    }

    /** Null for a rule that cannot be waived, and for an index that is no rule. */
    final @Nullable RuleName name() {
        return name;
    }

    /** The node whose instances it is done for: every one that exists, stored or not. */
    final XSchema context() {
        return context;
    }

    /** What its outcome for an instance depends on, apart from the instance itself. */
    final List<Reading> readings() {
        return readings;
    }

    /** Whether the outcome depends on the order of siblings too. */
    final boolean orderMatters() {
        return orderMatters;
    }
}
