package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.ChangeInfo;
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
record LedgerUpdate(@Nullable ClusterPlan plan, Planner planner, ChangeInfo change) {
    ClusterLedger of(ClusterLedger before) {
        List<Entry> releases = before.releases().stream()
                .flatMap(entry -> next(entry).stream())
                .toList();
        long heldUntil = plan == null ? before.heldUntil() : plan.heldUntil().getEpochSecond();
        return new ClusterLedger(before.generation(), heldUntil, releases);
    }

    /** Empty for a release that stays on the cluster, and is no longer the adapter's. */
    private Optional<Entry> next(Entry entry) {
        if (entry.fate() == Fate.RELEASE && !entry.isDelegated()) {
            return Optional.of(entry);
        }
        Optional<ClusterPlan.Deployment> wanted = Optional.ofNullable(plan)
                .filter(present -> present.destination().place().equals(entry.place()))
                .flatMap(present -> present.deploymentOf(entry.id()));
        if (wanted.isPresent()) {
            boolean isGivenBack =
                    entry.isImported() && !entry.isDelegated() && !wanted.get().adopts(entry.id());
            return Optional.of(entry.under(wanted.get().policy()).with(isGivenBack ? Fate.RELEASE : Fate.WANTED));
        }
        Entry leaving = planner.policy(entry.deployment()).map(entry::under).orElse(entry);
        boolean isUndone =
                entry.fate() == Fate.WANTED && (change.undoesImport() || !entry.isDeletedOnRemoval(change.isUndo()));
        if (entry.fate() == Fate.RELEASE
                || (isUndone && (entry.isDelegated() || entry.isImported() || change.undoesImport()))) {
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
                                        false,
                                        false)))
                        .toList();
        return ClusterLedger.empty(generation).with(releases);
    }
}
