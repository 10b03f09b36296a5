package dev.trimtab.southbound.plan.shared;

import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.records.DeviceMemory;
import dev.trimtab.southbound.records.PriorValues;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What the server knows of a shared device when it plans a change.
 *
 * @param sent every configuration of which the device may have something
 * @param late those of the Sets that got no answer, and may still arrive
 * @param confirmed the one that it confirmed last. Without one it may have the output of an earlier server, as after a recovery
 * @param strictPaths where the change deletes what others have added
 * @param removals says what the delete of an entry does if others have values in that entry
 */
public record Basis(
        List<TargetSnapshot> sent,
        List<TargetSnapshot> late,
        Optional<TargetSnapshot> confirmed,
        Claims claims,
        PriorValues prior,
        DeviceMemory memory,
        List<RulePattern> strictPaths,
        PlanOptions options,
        Function<Path, Removal> removals) {
    boolean isStrict(Path node) {
        return strictPaths.stream().anyMatch(pattern -> pattern.covers(node));
    }

    /** Whether a service claimed a node that was sent. It may have, where the earlier claims are no longer known. */
    boolean wasClaimed(NodeKey node) {
        return sent.stream()
                .filter(one -> Nodes.has(one, node))
                .anyMatch(one -> OwnedListChanges.claims(one)
                        .map(then -> then.winner(node) != null)
                        .orElse(true));
    }

    boolean isFirst() {
        return confirmed.isEmpty();
    }
}
