package dev.trimtab.changes;

import dev.trimtab.core.command.Operation;
import java.util.List;
import java.util.Set;

/**
 * What one written operation stands for.
 *
 * @param operations the plain ones, in their order; empty if all of them are skipped
 * @param isSkipping whether it leaves out some of what it has matched
 */
public record Part(Written written, List<Operation> operations, boolean isSkipping) {
    /** Returns the plain operations of all parts, in their order. */
    static List<Operation> all(List<Part> parts) {
        return parts.stream().flatMap(part -> part.operations().stream()).toList();
    }

    Part without(Set<Operation> skipped) {
        List<Operation> rest =
                operations.stream().filter(one -> !skipped.contains(one)).toList();
        boolean isIdle = rest.stream().allMatch(Operation.Require.class::isInstance);
        return new Part(written, isIdle ? List.of() : rest, rest.size() < operations.size());
    }
}
