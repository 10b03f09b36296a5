package dev.trimtab.changes;

import dev.trimtab.changes.view.OtherVersions;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Commits changes that are written for other versions of their targets' models. Source: ADR 74. */
record OtherVersionWrites(ReadService reads, OtherVersions versions, Resolver resolver, Commits commits) {
    /** A translation is for one revision. If another change comes between, it is made again. */
    private static final int ATTEMPTS_MAX = 10;

    CommitResult commit(Change change, What.InVersions request) {
        if (request.versions().isEmpty()) {
            return commits.commit(change, change.command(request.operations(), request.expected()));
        }
        for (int attempt = 1; ; attempt++) {
            try {
                return attempt(change, request);
            } catch (FailureException e) {
                if (attempt == ATTEMPTS_MAX
                        || !(e.failure() instanceof Failure.Conflict conflict)
                        || request.expected().containsKey(conflict.target())) {
                    throw e;
                }
            }
        }
    }

    private CommitResult attempt(Change change, What.InVersions request) {
        Optional<CommitResult> earlier = resolver.earlier(change);
        Map<TargetId, Revision> expected = new HashMap<>(request.expected());
        List<Operation> operations = new ArrayList<>(request.operations());
        operations.removeIf(operation -> request.versions().containsKey(operation.target()));
        boolean isInEffect = true;
        for (Map.Entry<TargetId, ModelId> version : request.versions().entrySet()) {
            TargetId target = version.getKey();
            VisibleTarget present = reads.read(change.principal(), Action.READ, target);
            List<Operation> written = request.operations().stream()
                    .filter(operation -> operation.target().equals(target))
                    .toList();
            var command = new Command(change.principal(), earlier.isPresent() ? repeatable(written) : written);
            List<Operation> translated = versions.translate(command, present, version.getValue());
            isInEffect &= translated.isEmpty();
            operations.addAll(translated);
            expected.putIfAbsent(target, present.revision());
        }
        return earlier.isPresent() && isInEffect
                ? earlier.get()
                : commits.commit(change, change.command(operations, expected));
    }

    /** A request that is sent again translates to nothing, once its conditions are left out. Any other is refused for its idempotency key. */
    private static List<Operation> repeatable(List<Operation> operations) {
        return operations.stream()
                .filter(operation -> !(operation instanceof Operation.Require))
                .map(operation -> operation instanceof Operation.Create(var target, var path, var value)
                        ? new Operation.Replace(target, path, value)
                        : operation)
                .toList();
    }
}
