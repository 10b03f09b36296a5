package dev.trimtab.southbound.diff;

import dev.trimtab.claims.Claims;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Path;
import java.util.List;
import java.util.Optional;

/**
 * What the server knows of a shared device when it plans a change.
 *
 * @param sent every configuration of which the device may have something
 * @param confirmed the one that it confirmed last. Without one it may have the output of an earlier server, as after a recovery
 * @param strictPaths where the change deletes what others have added
 */
public record Basis(
        List<TargetSnapshot> sent,
        Optional<TargetSnapshot> confirmed,
        Claims claims,
        PriorValues prior,
        DeviceMemory memory,
        List<RulePattern> strictPaths) {
    boolean isStrict(Path node) {
        return strictPaths.stream().anyMatch(pattern -> pattern.covers(node));
    }

    boolean isFirst() {
        return confirmed.isEmpty();
    }
}
