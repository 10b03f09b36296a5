package dev.trimtab.core.transaction;

import dev.trimtab.core.admission.AdmissionChain;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the settings that go with the targets which a command deletes. Their removal needs no rights of its own. */
final class RemovedTargets {
    private RemovedTargets() {}

    /** Files state all settings themselves, and an undo takes back only what its transaction did. */
    static List<Operation> dependents(Command command, Targets targets, AdmissionChain admission) {
        if (command.is(Trait.FROM_FILES)
                || command.is(Trait.UNDO)
                || command.operations().stream().noneMatch(RemovedTargets::isOfSystem)) {
            return List.of();
        }
        List<Operation> own =
                command.operations().stream().filter(RemovedTargets::isOfSystem).toList();
        if (own.stream().noneMatch(RemovedTargets::mayDeleteTarget)) {
            return List.of();
        }
        Set<TargetId> known =
                targets.all().stream().map(view -> view.snapshot().target()).collect(Collectors.toSet());
        Set<TargetId> removed = new HashSet<>();
        for (Operation operation : own) {
            if (mayDeleteTarget(operation)) {
                removed.addAll(TargetCatalog.named(operation.path(), known));
            } else if (!(operation instanceof Operation.Delete)) {
                removed.removeAll(TargetCatalog.named(operation.path(), known)); // the command writes the entry anew
            }
        }
        return removed.isEmpty()
                ? List.of()
                : admission.goingWith(removed).stream()
                        .filter(dependent ->
                                own.stream().noneMatch(operation -> overlap(operation.path(), dependent.path())))
                        .toList();
    }

    private static boolean mayDeleteTarget(Operation operation) {
        return operation instanceof Operation.Delete
                && operation.path().elements().size()
                        <= TargetCatalog.TARGETS.elements().size();
    }

    private static boolean isOfSystem(Operation operation) {
        return operation.target().equals(TargetId.SYSTEM) && !(operation instanceof Operation.Require);
    }

    private static boolean overlap(Path one, Path other) {
        return one.contains(other) || other.contains(one);
    }
}
