package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kubernetes.KubeSession;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps Flux from taking over a release that somebody else has installed, at a cluster that can be read. Thread-safe. */
record StrangersReleases(Shared shared) {
    /** Why each of these new releases gets no file yet, by its id. A cluster that does not answer may have any of them. */
    Map<String, BackendException> among(String cluster, ReleaseLedger.At ledger, Collection<String> ids) {
        Destination destination =
                ledger.destination().filter(Destination::hasApiServer).orElse(null);
        List<String> unknown = ids.stream()
                .filter(id -> ledger.wanted(id).filter(by -> !by.adopts(id)).isPresent())
                .toList();
        Map<String, BackendException> reasons = new HashMap<>();
        if (destination == null || unknown.isEmpty()) {
            return reasons;
        }
        try (var session = new KubeSession(shared.access())) {
            for (String id : unknown) {
                HelmSecrets found = HelmSecrets.read(destination.client(session), id);
                if (!found.isEmpty() && !shared.owner(cluster).owns(found.all().getLast())) {
                    reasons.put(id, refusal(found.inEffect()));
                }
            }
        } catch (BackendException e) {
            unknown.forEach(id -> reasons.putIfAbsent(id, e));
        }
        return reasons;
    }

    private static BackendRefusedException refusal(HelmRevision running) {
        return new BackendRefusedException("somebody else has installed this release: " + running.chart() + " "
                + running.version() + " runs. Give one of the two another name or namespace. To let Flux take it"
                + " over, add its name to the list adopt of the deployment's entry under the cluster");
    }
}
