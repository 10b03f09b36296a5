package dev.trimtab.feature.sims;

import com.google.common.collect.Maps;
import dev.trimtab.api.platform.Suspensions;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** A SIM card loses its service by its status, or when it is disabled. */
final class CardSuspensions implements Suspensions {
    private static final RulePattern STATUS = RulePattern.parse("/site/sim-card/status");
    private static final RulePattern ENABLE = RulePattern.parse("/site/sim-card/enable");

    @Override
    public boolean arePossibleIn(LoadedModel model) {
        return model.id().name().equals(SiteCards.MODEL) && STATUS.in(model).isPresent();
    }

    @Override
    public boolean includes(Edit edit) {
        return edit instanceof Edit.Put put
                && ((STATUS.matches(put.path()) && !put.json().equals("\"active\""))
                        || (ENABLE.matches(put.path()) && put.json().equals("false")));
    }

    @Override
    public Set<String> suspended(TargetView target) {
        Set<String> entries = new HashSet<>();
        DataNode.root(target, Content.CONFIG).entries("site", "site-id").forEach((id, site) -> {
            Path place = Path.of(new PathElement("site", Map.of("site-id", id)));
            Set<String> cards =
                    Set.copyOf(Maps.filterValues(site.entries("sim-card", "sim-id"), CardSuspensions::isSuspended)
                            .keySet());
            cards.forEach(card -> entries.add(place.child(new PathElement("sim-card", Map.of("sim-id", card)))
                    .toString()));
            site.entries("device", "device-id").forEach((name, device) -> {
                if (cards.contains(device.text("sim-card"))) {
                    entries.add(place.child(new PathElement("device", Map.of("device-id", name)))
                            .toString());
                }
            });
        });
        return entries;
    }

    @Override
    public boolean hasOutdatedSessions(TargetView target) {
        return DataNode.root(target, Content.STATE).entries("site").stream()
                .anyMatch(site -> site.at("sessions").number("outdated") > 0);
    }

    /** Whether an edit suspends or disables a card. Unlike the other statuses, that takes nothing away from the core for good. */
    static boolean keepsKeys(Edit edit) {
        return edit instanceof Edit.Put put
                && ((STATUS.matches(put.path()) && put.json().equals("\"suspended\""))
                        || (ENABLE.matches(put.path()) && put.json().equals("false")));
    }

    static boolean isSuspended(DataNode card) {
        return card.text("enable").equals("false") || !isActive(card);
    }

    /** Whether the status is {@code active}. The card may be disabled all the same. */
    static boolean isActive(DataNode card) {
        return Set.of("", "active").contains(card.text("status"));
    }
}
