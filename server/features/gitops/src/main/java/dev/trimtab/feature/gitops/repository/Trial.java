package dev.trimtab.feature.gitops.repository;

import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;

/**
 * What the import of a commit would lead to. Locks and approvals do not stop a dry run.
 *
 * @param effects by the target whose files cause them; that is {@code system} where a target is removed
 */
record Trial(Map<TargetId, List<DestructiveEffect>> effects, LeftOut leftOut) {
    List<DestructiveEffect> effectsOf(TargetId target) {
        return effects.getOrDefault(target, List.of());
    }

    List<FileException.Fault> faultsOf(TargetId target) {
        return leftOut.faultsOf(target);
    }

    /** Whether the target would lose something protected. */
    boolean isGuarded(TargetId target) {
        return leftOut.has(target, LeftOut.Cause.PROTECTION);
    }
}
