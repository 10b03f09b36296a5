package dev.trimtab.queries.event;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.reviews.changeset.ChangeSets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds the changes to one principal's change sets. Not thread-safe. */
final class Drafts {
    private final ChangeSets changeSets;
    private final Principal owner;
    private Map<String, Long> told = Map.of();

    Drafts(ChangeSets changeSets, Principal owner) {
        this.changeSets = changeSets;
        this.owner = owner;
    }

    /** Reports each change set that changed since the last call; all of them at the first call. */
    void news(List<Event> events) {
        Map<String, Long> present = changeSets.versions(owner);
        if (present.equals(told)) {
            return;
        }
        Set<String> ids = new TreeSet<>(told.keySet());
        ids.addAll(present.keySet());
        Map<String, Long> before = told;
        told = new HashMap<>(present);
        for (String id : ids) {
            Long version = present.get(id);
            if (version == null) {
                events.add(new Event.ChangeSetGone(id));
            } else if (!version.equals(before.get(id))) {
                changeSets.find(owner, id).ifPresent(set -> events.add(new Event.ChangeSetChanged(set)));
            }
        }
    }
}
