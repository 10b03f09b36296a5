package dev.trimtab.feature.gitops.repository;

import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the import of a commit would lead to. Locks and approvals do not stop a dry run.
 *
 * @param effects by the target whose files cause them; that is {@code system} where a target is removed
 * @param faults of the targets that would be left out
 * @param guarded those of them that would lose something protected
 */
record Trial(
        Map<TargetId, List<DestructiveEffect>> effects,
        Map<TargetId, List<FileException.Fault>> faults,
        Set<TargetId> guarded) {
    List<DestructiveEffect> effectsOf(TargetId target) {
        return effects.getOrDefault(target, List.of());
    }

    List<FileException.Fault> faultsOf(TargetId target) {
        return faults.getOrDefault(target, List.of());
    }
}
