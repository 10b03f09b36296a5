package dev.trimtab.feature.services.render;

import dev.trimtab.claims.Claim;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.engine.schema.LoadedModel;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Recognises the output of services that a migration, or its undo, has put at another path. It would otherwise count as a person's. */
record MovedValues(LoadedModel from, LoadedModel to) {
    private record Value(RenderInput instance, String value, Optional<String> member) {
        Value(Claim claim) {
            this(claim.by().instance(), claim.value(), claim.node().value());
        }
    }

    /** The nodes that only the new model has, and where an instance wants a value that it had at a node of only the old one. */
    Set<NodeKey> among(Set<Claim> added, Claims before) {
        if (from.equals(to)) {
            return Set.of();
        }
        Set<Value> lost = before.all().stream()
                .filter(claim -> before.isRenderedOnly(claim.node())
                        && Slot.of(to, claim.node()).isEmpty())
                .map(Value::new)
                .collect(Collectors.toSet());
        return added.stream()
                .filter(claim -> !claim.ownsList()
                        && lost.contains(new Value(claim))
                        && Slot.of(from, claim.node()).isEmpty())
                .map(Claim::node)
                .collect(Collectors.toSet());
    }
}
