package dev.trimtab.access.ownership;

import dev.trimtab.model.TargetId;
import java.util.Set;
import java.util.TreeSet;

/**
 * The targets that may have copies of one target's secrets. Mutable.
 *
 * @param inputs may have them anywhere
 * @param outputs may have them where a service has written
 */
public record SecretFlows(Set<TargetId> inputs, Set<TargetId> outputs) {
    public SecretFlows() {
        this(new TreeSet<>(), new TreeSet<>());
    }

    public void addAll(SecretFlows other) {
        inputs.addAll(other.inputs);
        outputs.addAll(other.outputs);
    }
}
