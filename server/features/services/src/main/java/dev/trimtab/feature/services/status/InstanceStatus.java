package dev.trimtab.feature.services.status;

import com.google.common.collect.Sets;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.model.TargetId;
import java.util.Set;
import java.util.SortedMap;

/**
 * How one instance stands, with nothing hidden.
 *
 * @param targets those that have its values, or the values of instances that it writes
 */
public record InstanceStatus(RenderInput instance, Status status, SortedMap<TargetId, Share> targets) {

    /**
     * Its part of one target.
     *
     * @param instances it, or those that it writes
     * @param unremovable the entries that a device keeps in the lists that they own
     */
    public record Share(Status status, int values, Set<RenderInput> instances, Set<NodeKey> unremovable) {
        Share plus(Share other) {
            return new Share(
                    status.orWorse(other.status),
                    values + other.values,
                    union(instances, other.instances),
                    union(unremovable, other.unremovable));
        }
    }

    private static <T> Set<T> union(Set<T> one, Set<T> other) {
        return Sets.union(one, other).immutableCopy();
    }

    public String mode() {
        return status == Status.SUSPENDED || status == Status.DETACHED ? status.word() : "active";
    }

    public int values() {
        return targets.values().stream().mapToInt(Share::values).sum();
    }
}
