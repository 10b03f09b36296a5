package dev.trimtab.changes;

import dev.trimtab.core.command.ListPosition;
import dev.trimtab.core.command.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One operation as its author has written it.
 *
 * @param number its place in the request, from 1
 * @param operation its target is a stand-in if it has a selector
 * @param position where the written entry or values are moved afterwards; null for nowhere
 * @param imports whether it first imports what only a device has
 * @param onlyExisting whether it is left out where a wildcard would not lead to it
 */
public record Written(
        int number,
        Operation operation,
        @Nullable ListPosition position,
        @Nullable String selector,
        boolean imports,
        boolean onlyExisting) {
    /** Creates an operation without options. */
    Written(int number, Operation operation) {
        this(number, operation, null, null, false, false);
    }

    /** Returns the operation, and then its move if it has a position. */
    public List<Operation> operations() {
        return position == null
                ? List.of(operation)
                : List.of(operation, new Operation.Move(operation.target(), operation.path(), position));
    }
}
