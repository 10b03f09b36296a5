package dev.trimtab.feature.services.render;

import com.google.common.collect.Sets;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.ClaimChanges;
import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.candidate.Renderer;
import dev.trimtab.core.candidate.Workspace;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The undo of a redeploy writes the earlier output back. Nothing is rendered over that, so it is outdated again, as after a start. */
record RedeployUndo(Workspace workspace, MarkRecords records) {

    /** @param all the claims on the configurations after the undo */
    Map<TargetId, ClaimChanges> changes(Map<TargetId, Claims> all) {
        Map<TargetId, ClaimChanges> changes = new HashMap<>();
        for (TargetId target : Sets.union(Set.copyOf(workspace.drafted()), all.keySet())) {
            Claims before = ClaimIndex.before(workspace, target);
            Claims after = all.getOrDefault(target, Claims.NONE);
            if (workspace.isDrafted(target)
                    || !before.all().equals(after.all())
                    || !before.outdated().equals(after.outdated())) {
                requireClaimed(target, after);
                changes.put(target, of(target, before, withShares(target, before, after)));
            }
        }
        return changes;
    }

    private void requireClaimed(TargetId target, Claims after) {
        if (workspace.draft(target).edits().stream()
                .anyMatch(edit -> edit instanceof Edit.Put
                        && after.within(edit.path()).findAny().isEmpty())) {
            throw new Failure.FailedPrecondition(
                            "the redeploy cannot be undone: its instances have changed since, and would not own all that returns")
                    .asException();
        }
    }

    /** A leftover that the redeploy has left to people stays theirs too. */
    private Claims withShares(TargetId target, Claims before, Claims after) {
        Renderer.Configuration stored = workspace.before(target).orElseThrow();
        Claims claims = after;
        for (NodeKey node : after.outdated()) {
            if (before.winner(node) == null
                    && Slot.of(stored.served().model(), node)
                            .map(slot -> slot.valueIn(stored.root()))
                            .isPresent()) {
                claims = claims.withUserOwned(node, true);
            }
        }
        return claims;
    }

    private ClaimChanges of(TargetId target, Claims before, Claims after) {
        List<RecordChange> stored = new ArrayList<>(records.changes(target, after.outdated(), before, after));
        boolean hasLeftovers = after.all().stream().anyMatch(Claim::isLeftover);
        if (hasLeftovers || before.all().stream().anyMatch(Claim::isLeftover)) {
            stored.addAll(records.noteLeftovers(target, hasLeftovers));
        }
        Stream<Claim> marked = Sets.symmetricDifference(before.outdated(), after.outdated()).stream()
                .flatMap(after::on);
        return new ClaimChanges(
                after,
                Stream.concat(Sets.symmetricDifference(before.all(), after.all()).stream(), marked)
                        .distinct()
                        .toList(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Map.of(TargetChange.REDEPLOYED, true),
                Map.of(),
                Set.of(),
                workspace.command().dryRun() ? List.of() : stored);
    }
}
