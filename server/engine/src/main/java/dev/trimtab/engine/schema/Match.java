package dev.trimtab.engine.schema;

import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** A place that a path pattern matched and what stands there; a default in use is a leaf node like any other. */
public record Match(Instance instance, NormalizedNode node) {
    /** Whether the value of a leaf is a secret: by the model, or by itself. */
    public boolean isSecret() {
        return instance.schema().isSecret()
                || (instance.schema().children().isEmpty() && HeldSecrets.in(instance, node));
    }

    /** Whether the model has a secret at or below it, or a value there is one. */
    public boolean hasSecrets() {
        return instance.schema().hasSecrets() || HeldSecrets.in(instance, node);
    }
}
