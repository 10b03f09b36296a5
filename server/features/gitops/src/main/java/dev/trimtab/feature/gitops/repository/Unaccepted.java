package dev.trimtab.feature.gitops.repository;

import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;

/**
 * What waits until a person accepts it. Source: ADR 179.
 *
 * @param commit stays the same while later commits leave the files of these targets alone
 * @param byTarget the effects, by the target whose files cause them
 */
public record Unaccepted(String commit, Map<TargetId, List<DestructiveEffect>> byTarget) {
    public List<DestructiveEffect> effects() {
        return byTarget.values().stream().flatMap(List::stream).distinct().toList();
    }
}
