package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.Map;

/**
 * What ran on a cluster when it was last observed, as it is stored.
 *
 * @param observed seconds since the epoch; 0 if it never was
 * @param charts the version of each release, by its id
 * @param bundles the version of each deployment, by its name
 * @param wanted the {@link ClusterPlan#fingerprints} of the plan at that time, to tell what the first change after a restart alters
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record LastSeen(long observed, Map<String, String> charts, Map<String, String> bundles, Map<String, String> wanted) {
    static final LastSeen NEVER = new LastSeen(0, Map.of(), Map.of(), Map.of());
}
