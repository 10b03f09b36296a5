package dev.trimtab.queries.event;

import com.google.common.collect.Sets;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Finds the changes to the change requests that one principal may see. Not thread-safe. */
final class Requests {
    private final EventSources sources;
    private final Principal principal;
    private final Set<String> seen = new HashSet<>();
    private Map<String, String> told = Map.of();

    Requests(EventSources sources, Principal principal) {
        this.sources = sources;
        this.principal = principal;
    }

    /** Reports each request that changed since the last call; all of them at the first call. */
    void news(List<Event> events) {
        Map<String, String> before = told;
        told = sources.requestVersions().get();
        for (String id : Sets.union(before.keySet(), told.keySet())) {
            if (Objects.equals(before.get(id), told.get(id))) {
                continue;
            }
            ChangeRequests.View view = sources.requests().find(principal, id).orElse(null);
            if (view != null) {
                seen.add(id);
                events.add(new Event.RequestChanged(id, view.status().word()));
            } else if (seen.remove(id)) {
                events.add(new Event.RequestGone(id));
            }
        }
    }
}
