package dev.trimtab.plugin.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Comparator;

/** Reads the holds of clusters and deployments. */
public final class Holds {
    private Holds() {}

    /** When the last hold of an entry expires; the epoch if it has none. */
    public static Instant end(JsonNode clusterOrDeployment) {
        return clusterOrDeployment
                .path("hold")
                .valueStream()
                .flatMap(hold -> LeafRules.instant(hold.path("expires").asText()).stream())
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }
}
