package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.Provenance;
import java.util.Optional;

/**
 * How an object became the adapter's.
 *
 * @param original what {@link SystemClient#read} answered before the adapter first wrote an adopted object; empty if that is not known
 */
public record Ownership(Provenance provenance, Optional<JsonNode> original) {
    static final Ownership CREATED = new Ownership(Provenance.CREATED, Optional.empty());
}
