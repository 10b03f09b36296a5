package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.trimtab.adapter.kit.Provenance;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The releases on one cluster that are the adapter's, as they are stored. Times are seconds since the epoch.
 *
 * @param generation of the store when it was written
 * @param heldUntil the end of the cluster's holds, which outlasts the cluster's entry
 * @param imports the releases that an import allows to take over, each with the digest of its spec before that import
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record ClusterLedger(long generation, long heldUntil, List<Entry> releases, Map<String, String> imports) {
    /** What is to become of a release. */
    enum Fate {
        /** The configuration has it. */
        WANTED,
        /** Somebody has removed it from the configuration. */
        UNINSTALL,
        /** Its import was undone: it loses the labels, and stays. */
        RELEASE
    }

    /**
     * One release.
     *
     * @param place see {@link Destination#place}
     * @param keeps whether it stays when it leaves the configuration
     * @param heldUntil the end of its deployment's holds
     * @param beforeImport the digest of its spec before it was imported; null if it was not, and empty once
     *     no undo can lead back to before the import
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Entry(
            String place,
            String id,
            String deployment,
            Provenance provenance,
            Fate fate,
            boolean keeps,
            long heldUntil,
            @Nullable String beforeImport) {
        boolean is(String otherPlace, String otherId) {
            return id.equals(otherId) && place.equals(otherPlace);
        }

        Entry with(Fate other) {
            return new Entry(place, id, deployment, provenance, other, keeps, heldUntil, beforeImport);
        }

        /** Whether the release is wanted as it was before its import. */
        boolean isAsBeforeImport(ClusterPlan.Deployment wanted) {
            return beforeImport != null
                    && wanted.releases().stream()
                            .anyMatch(release ->
                                    release.is(id) && release.digest().equals(beforeImport));
        }

        /** The entry of a release that a deployment has. */
        Entry wantedBy(ClusterPlan.Deployment wanted) {
            String before = isAsBeforeImport(wanted) ? "" : beforeImport;
            return new Entry(place, id, deployment, provenance, Fate.WANTED, keeps, heldUntil, before)
                    .under(wanted.policy());
        }

        Entry under(RemovalPolicy policy) {
            return new Entry(
                    place,
                    id,
                    policy.deployment(),
                    provenance,
                    fate,
                    policy.keeps(),
                    policy.heldUntil().getEpochSecond(),
                    beforeImport);
        }
    }

    static ClusterLedger empty(long generation) {
        return new ClusterLedger(generation, 0, List.of(), Map.of());
    }

    Optional<Entry> find(String place, String id) {
        return releases.stream().filter(entry -> entry.is(place, id)).findAny();
    }

    Stream<Entry> at(String place, Fate fate) {
        return releases.stream()
                .filter(entry -> entry.fate() == fate && entry.place().equals(place));
    }

    ClusterLedger with(List<Entry> others) {
        return new ClusterLedger(generation, heldUntil, List.copyOf(others), imports);
    }

    ClusterLedger importing(Map<String, String> others) {
        return new ClusterLedger(generation, heldUntil, releases, Map.copyOf(others));
    }

    boolean hasRemovals() {
        return releases.stream().anyMatch(entry -> entry.fate() != Fate.WANTED);
    }
}
