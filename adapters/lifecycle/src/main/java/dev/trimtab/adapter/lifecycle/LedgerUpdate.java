package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.Provenance;
import dev.trimtab.adapter.lifecycle.ClusterLedger.Entry;
import dev.trimtab.adapter.lifecycle.ClusterLedger.Fate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a new configuration makes of one cluster's ledger. This is the one place that decides whether a release is uninstalled.
 *
 * @param plan null if the configuration does not have the cluster
 */
record LedgerUpdate(@Nullable ClusterPlan plan, Planner planner, boolean isUndo) {
    ClusterLedger of(ClusterLedger before) {
        List<Entry> releases = before.releases().stream()
                .flatMap(entry -> next(entry).stream())
                .toList();
        long heldUntil = plan == null ? before.heldUntil() : plan.heldUntil().getEpochSecond();
        return new ClusterLedger(before.generation(), heldUntil, releases, before.imports());
    }

    /** Empty for a release that stays on the cluster, and is no longer the adapter's. */
    private Optional<Entry> next(Entry entry) {
        if (entry.fate() == Fate.RELEASE) {
            return Optional.of(entry);
        }
        Optional<ClusterPlan.Deployment> wanted = Optional.ofNullable(plan)
                .filter(present -> present.destination().place().equals(entry.place()))
                .flatMap(present -> present.deploymentOf(entry.id()));
        if (wanted.isPresent()) {
            return Optional.of(
                    isUndo && entry.isAsBeforeImport(wanted.get())
                            ? entry.with(Fate.RELEASE)
                            : entry.wantedBy(wanted.get()));
        }
        Entry leaving = planner.policy(entry.deployment()).map(entry::under).orElse(entry);
        boolean isUndone = entry.fate() == Fate.WANTED && !entry.provenance().isDeletedOnRemoval(isUndo);
        if (isUndone && entry.beforeImport() != null) {
            return Optional.of(leaving.with(Fate.RELEASE));
        }
        return isUndone || entry.keeps() || leaving.keeps()
                ? Optional.empty()
                : Optional.of(leaving.with(Fate.UNINSTALL));
    }

    /** The ledger of a cluster that an earlier release of Trimtab served without one. Nobody can tell who made what runs there. */
    ClusterLedger assumed(long generation, List<Destination> places) {
        List<Entry> releases = plan == null
                ? List.of()
                : places.stream()
                        .flatMap(place -> plan.releases().stream()
                                .map(release -> new Entry(
                                        place.place(),
                                        release.id(),
                                        "",
                                        Provenance.ADOPTED,
                                        Fate.WANTED,
                                        false,
                                        0,
                                        null)))
                        .toList();
        return ClusterLedger.empty(generation).with(releases);
    }
}
