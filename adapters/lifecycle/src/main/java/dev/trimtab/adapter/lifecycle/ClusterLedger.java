package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.trimtab.adapter.kit.Provenance;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The releases on one cluster that are the adapter's, as they are stored. Times are seconds since the epoch.
 *
 * @param generation of the store when it was written
 * @param heldUntil the end of the cluster's holds, which outlasts the cluster's entry
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record ClusterLedger(long generation, long heldUntil, List<Entry> releases) {
    /** What is to become of a release. */
    enum Fate {
        /** The configuration has it. */
        WANTED,
        /** Somebody has removed it from the configuration. */
        UNINSTALL,
        /** It stays, and is no longer managed: it loses the labels, or is paused at Fleet or Flux. */
        RELEASE
    }

    /**
     * One release.
     *
     * @param place see {@link Destination#place}
     * @param keeps whether it stays when it leaves the configuration
     * @param heldUntil the end of its deployment's holds
     * @param isImported whether it was adopted because the configuration's list {@code adopt} has it
     * @param hadFirstRevision whether Fleet or Flux has reported Helm's revision 1, and so has taken over no release
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Entry(
            String place,
            String id,
            String deployment,
            Provenance provenance,
            Fate fate,
            boolean keeps,
            long heldUntil,
            boolean isImported,
            boolean hadFirstRevision) {
        /** Whether Fleet or Flux runs Helm. The provenance is then only that of the HelmOp or file. */
        boolean isDelegated() {
            return !place.equals(Destination.HELM);
        }

        boolean isDeletedOnRemoval(boolean isUndo) {
            return (isDelegated() && !hadFirstRevision ? Provenance.ADOPTED : provenance).isDeletedOnRemoval(isUndo);
        }

        Entry withFirstRevision() {
            return new Entry(place, id, deployment, provenance, fate, keeps, heldUntil, isImported, true);
        }

        boolean is(String otherPlace, String otherId) {
            return id.equals(otherId) && place.equals(otherPlace);
        }

        Entry with(Fate other) {
            return new Entry(place, id, deployment, provenance, other, keeps, heldUntil, isImported, hadFirstRevision);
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
                    isImported,
                    hadFirstRevision);
        }
    }

    static ClusterLedger empty(long generation) {
        return new ClusterLedger(generation, 0, List.of());
    }

    Optional<Entry> find(String place, String id) {
        return releases.stream().filter(entry -> entry.is(place, id)).findAny();
    }

    Stream<Entry> at(String place, Fate fate) {
        return releases.stream()
                .filter(entry -> entry.fate() == fate && entry.place().equals(place));
    }

    ClusterLedger with(List<Entry> others) {
        return new ClusterLedger(generation, heldUntil, List.copyOf(others));
    }

    boolean hasRemovals() {
        return releases.stream().anyMatch(entry -> entry.fate() != Fate.WANTED);
    }
}
