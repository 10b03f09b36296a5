package dev.trimtab.feature.sims;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dev.trimtab.api.table.Faults;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.feature.sims.file.SimFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The devices that the imported cards get, and the groups that those join. A device that is only in other groups joins none. */
final class DevicePlan {

    /** The device of each card, by the card's identifier. */
    private final Map<String, String> devices = new LinkedHashMap<>();

    private final Set<String> members = new LinkedHashSet<>();
    private int made;
    private int joining;

    /** Adds to the file's faults and notes. */
    DevicePlan(SimFile file, ImportPlan cards, SiteCards site, ImportOptions options) {
        if (options.devices()) {
            makeDevices(file.faults(), cards, site.devices());
        }
        if (!options.groups().isEmpty()) {
            join(options.groups(), site, file);
        }
    }

    private void makeDevices(Faults faults, ImportPlan cards, Map<String, String> present) {
        Map<String, String> byCard = new HashMap<>();
        new TreeMap<>(present).forEach((device, card) -> byCard.putIfAbsent(card, device));
        for (ImportPlan.Entry entry : cards.entries()) {
            String id = entry.id();
            if (entry.outcome() == ImportPlan.Outcome.RETIRED) {
                continue;
            }
            if (!byCard.containsKey(id) && present.containsKey(id)) {
                faults.add(
                        entry.card().line(),
                        "its device would be called " + id + ", and a device without this card has that name");
            }
            made += byCard.containsKey(id) ? 0 : 1;
            devices.put(id, byCard.getOrDefault(id, id));
        }
    }

    private void join(List<String> named, SiteCards site, SimFile file) {
        Map<String, Set<String>> groups = site.groups();
        List<Set<String>> chosen = new ArrayList<>();
        for (String group : named) {
            Set<String> present = groups.get(group);
            if (present == null) {
                throw new Failure.NotFound(site.path() + " has no device group " + group + "; it has "
                                + Iterables.limit(groups.keySet(), 20))
                        .asException();
            }
            chosen.add(present);
        }
        Set<String> grouped = groups.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        devices.values().stream()
                .filter(device ->
                        chosen.stream().anyMatch(group -> group.contains(device)) || !grouped.contains(device))
                .forEach(members::add);
        joining = Sets.filter(members, device -> !chosen.stream().allMatch(group -> group.contains(device)))
                .size();
        if (members.size() < devices.size()) {
            file.notes()
                    .add("Devices that are in another group stay there: " + (devices.size() - members.size()) + ".");
        }
    }

    Map<String, String> devices() {
        return devices;
    }

    /** Those of the file that are in the groups afterwards. */
    Set<String> members() {
        return members;
    }

    int made() {
        return made;
    }

    int joining() {
        return joining;
    }
}
