package dev.trimtab.core.command;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import java.util.function.IntUnaryOperator;

/**
 * Something that is wrong with a command.
 *
 * @param operation number of the operation that is to blame, from 1; 0 where none is alone
 * @param failure of an {@code Invalid}, the violations that this operation is to blame for
 */
public record Mistake(int operation, TargetId target, Failure failure) {
    /** The same where the operations have other numbers. */
    public Mistake numbered(IntUnaryOperator numbers) {
        return operation == 0 ? this : new Mistake(numbers.applyAsInt(operation), target, failure);
    }
}
