package dev.trimtab.api.rest.data;

import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.api.rest.transaction.Changes;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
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
public record OtherVersionWrites(Configurations configurations, Changes changes) {
    /** A translation is for one revision. If another change comes between, it is made again. */
    private static final int ATTEMPTS_MAX = 10;

    /** Commits a request whose operations on some targets are written for other {@code versions}. */
    public CommitResult commit(Changes.Request request, Map<TargetId, ModelId> versions) {
        if (versions.isEmpty()) {
            return changes.commit(request);
        }
        for (int attempt = 1; ; attempt++) {
            try {
                return attempt(request, versions);
            } catch (FailureException e) {
                if (attempt == ATTEMPTS_MAX
                        || !(e.failure() instanceof Failure.Conflict conflict)
                        || request.expected().containsKey(conflict.target())) {
                    throw e;
                }
            }
        }
    }

    private CommitResult attempt(Changes.Request request, Map<TargetId, ModelId> versions) {
        Optional<CommitResult> earlier = changes.earlier(request.principal(), request.options());
        Map<TargetId, Revision> expected = new HashMap<>(request.expected());
        List<Operation> operations = new ArrayList<>(request.operations());
        operations.removeIf(operation -> versions.containsKey(operation.target()));
        boolean isInEffect = true;
        for (Map.Entry<TargetId, ModelId> version : versions.entrySet()) {
            TargetId target = version.getKey();
            VisibleTarget present = configurations.present(request.principal(), target);
            List<Operation> written = request.operations().stream()
                    .filter(operation -> operation.target().equals(target))
                    .toList();
            var command = new Command(request.principal(), earlier.isPresent() ? repeatable(written) : written);
            List<Operation> translated = configurations.versions().translate(command, present, version.getValue());
            isInEffect &= translated.isEmpty();
            operations.addAll(translated);
            expected.putIfAbsent(target, present.revision());
        }
        return earlier.isPresent() && isInEffect
                ? earlier.get()
                : changes.commit(new Changes.Request(request.principal(), operations, expected, request.options()));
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
