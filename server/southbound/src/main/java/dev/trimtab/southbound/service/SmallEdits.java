package dev.trimtab.southbound.service;

import dev.trimtab.core.command.Operation;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The operations of one change, with what its request says of them.
 *
 * @param isImporting selects those that import first. Adding, removing and moving always do
 * @param isSelected selects those that a selector has led to
 * @param isMatched selects those that a wildcard has led to
 * @param patterns the edits of leaf-lists with wildcards in their paths, each for one target
 */
public record SmallEdits(
        List<Operation> operations,
        Predicate<Operation> isImporting,
        Predicate<Operation> isSelected,
        Predicate<Operation> isMatched,
        List<Operation> patterns) {
    /** Operations that name their targets and entries. */
    public SmallEdits(List<Operation> operations, Predicate<Operation> isImporting) {
        this(operations, isImporting, _ -> false, _ -> false, List.of());
    }

    /** Whether an operation is about some values or entries among those that a list has. */
    public static boolean isRelative(Operation operation) {
        return operation instanceof Operation.Values || operation instanceof Operation.Move;
    }

    SmallEdits alsoImporting(Predicate<Operation> more) {
        return new SmallEdits(operations, isImporting.or(more), isSelected, isMatched, patterns);
    }

    boolean imports(Operation operation) {
        return isRelative(operation) || isImporting.test(operation);
    }

    /** The part for each target at which something may be imported, in the order of their names. */
    Stream<Map.Entry<TargetId, SmallEdits>> byTarget() {
        Map<TargetId, List<Operation>> own = operations.stream().collect(Collectors.groupingBy(Operation::target));
        Map<TargetId, List<Operation>> wild = patterns.stream().collect(Collectors.groupingBy(Operation::target));
        return Stream.concat(operations.stream().filter(this::imports), patterns.stream())
                .map(Operation::target)
                .distinct()
                .sorted()
                .map(target -> Map.entry(
                        target,
                        new SmallEdits(
                                own.getOrDefault(target, List.of()),
                                isImporting,
                                isSelected,
                                isMatched,
                                wild.getOrDefault(target, List.of()))));
    }
}
