package dev.trimtab.feature.rollouts.health;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Multimap;
import dev.trimtab.api.rest.model.StandardHints;
import dev.trimtab.api.rest.overview.ListHealth;
import dev.trimtab.core.read.AnswerSource;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.feature.rollouts.health.Snapshot.Check;
import dev.trimtab.feature.rollouts.health.Snapshot.Item;
import dev.trimtab.feature.rollouts.health.Snapshot.Kind;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.diff.Nodes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Finds what a device has configured and shows no state of, such as its OSPF neighbours. */
final class Unwatchable {
    private Unwatchable() {}

    /** Returns the subjects of the standard hints. The device is asked only for those that the stored configuration lacks. Blocks. */
    static List<String> at(TargetSnapshot stored, Collection<Check> checks, Backends backends) {
        Multimap<String, Path> open = StandardHints.subjects(stored.model());
        if (open.isEmpty()) {
            return List.of();
        }
        Map<String, JsonNode> standard = StandardHints.of(stored.model());
        for (Check check : checks) {
            JsonNode hint = standard.get(check.source());
            if (check.from() != null
                    || (check.kind() == Kind.PREFIXES
                            && check.items().values().stream().anyMatch(Item::hasEvidence))) {
                open.removeAll(
                        ListHealth.isPorts(check.source())
                                ? "ports"
                                : hint == null ? "" : hint.path("subject").asText());
            }
        }
        List<String> found = new ArrayList<>(configured(stored, open));
        found.forEach(open::removeAll);
        if (!open.isEmpty()
                && backends.of(stored.target()).stream()
                        .anyMatch(one ->
                                one.isDevice() && one.connection().drift().readsBack())) {
            TargetSnapshot device = backends.data(stored, List.copyOf(open.values()), AnswerSource.From.DEVICE)
                    .configuration();
            found.addAll(
                    device == null
                            ? List.of("protocols whose configuration could not be read")
                            : configured(device, open));
        }
        return found;
    }

    private static List<String> configured(TargetSnapshot configuration, Multimap<String, Path> subjects) {
        return subjects.entries().stream()
                .filter(one -> !Nodes.at(configuration, one.getValue()).isEmpty())
                .map(Map.Entry::getKey)
                .distinct()
                .toList();
    }
}
