package dev.trimtab.feature.services.status;

import dev.trimtab.claims.RenderInput;
import dev.trimtab.model.TargetId;
import java.util.SortedMap;

/**
 * How one instance stands, with nothing hidden.
 *
 * @param targets those that have its values, or the values of instances that it writes
 */
public record InstanceStatus(RenderInput instance, Status status, SortedMap<TargetId, Share> targets) {

    /** Its part of one target. */
    public record Share(Status status, int values) {
        Share plus(Share other) {
            return new Share(status.orWorse(other.status), values + other.values);
        }
    }

    public String mode() {
        return status == Status.SUSPENDED || status == Status.DETACHED ? status.word() : "active";
    }

    public int values() {
        return targets.values().stream().mapToInt(Share::values).sum();
    }
}
