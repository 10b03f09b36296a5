package dev.trimtab.feature.services.catalog;

import dev.trimtab.model.TargetId;
import java.util.SortedMap;

/**
 * A service on one target that can hold its instances.
 *
 * @param home the target of the instances
 * @param reachable the targets that they may read and write: those of their enterprise and the shared ones, of the template's models
 */
public record Offer(Definition definition, LabelledTarget home, SortedMap<TargetId, LabelledTarget> reachable) {

    /** Tells it from the other offers of a catalog. */
    public record Id(String service, TargetId home) {}

    public Id id() {
        return new Id(definition.name(), home.id());
    }
}
