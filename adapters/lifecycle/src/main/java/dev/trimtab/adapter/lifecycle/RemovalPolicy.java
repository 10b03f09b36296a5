package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.plugin.lifecycle.Holds;
import dev.trimtab.plugin.lifecycle.Placement;
import java.time.Instant;

/**
 * What a deployment says about the removal of its releases.
 *
 * @param keeps whether they stay on the cluster
 * @param heldUntil the end of its holds; the epoch if it has none
 */
record RemovalPolicy(String deployment, boolean keeps, boolean isProtected, Instant heldUntil) {
    /** @param deployment an entry of {@code /deployment} */
    static RemovalPolicy of(JsonNode deployment) {
        return new RemovalPolicy(
                deployment.path("name").asText(),
                Placement.keepsReleases(deployment),
                deployment.path("protected").asBoolean(),
                Holds.end(deployment));
    }
}
