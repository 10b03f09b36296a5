package dev.trimtab.feature.sims;

import dev.trimtab.core.admission.SnapshotChange;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Counts the devices that a change takes off the network, whichever core serves them. */
final class ServiceLoss {
    /** A device that has service through one group. */
    private record Served(Path device, Path group, String imsi) {}

    private ServiceLoss() {}

    /** Returns one sentence about the devices that a reader may know. A device that is only renamed or moved keeps its service. */
    static Optional<String> of(SnapshotChange trees, Predicate<Path> mayRead) {
        Map<String, DataNode> before = new DataNode(trees.before().root()).entries("site", "site-id");
        Map<String, DataNode> after = new DataNode(trees.after().root()).entries("site", "site-id");
        List<Served> staying = served(after, before);
        Set<Path> devices = staying.stream().map(Served::device).collect(Collectors.toSet());
        Set<String> imsis = staying.stream().map(Served::imsi).collect(Collectors.toSet());
        List<Served> lost = served(before, after).stream()
                .filter(one -> !devices.contains(one.device()) && !imsis.contains(one.imsi()))
                .filter(one -> mayRead.test(one.device().child("device-id"))
                        && mayRead.test(one.group().child("device-group-id")))
                .toList();
        long count = lost.stream().map(Served::device).distinct().count();
        long groups = lost.stream().map(Served::group).distinct().count();
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of(count
                        + (count == 1 ? " device in " : " devices in ")
                        + groups
                        + (groups == 1 ? " group " : " groups ")
                        + (count == 1 ? "loses its service" : "lose their service"));
    }

    /** Reads only the sites that the other configuration does not share. */
    private static List<Served> served(Map<String, DataNode> sites, Map<String, DataNode> others) {
        List<Served> all = new ArrayList<>();
        sites.forEach((name, site) -> {
            if (!site.isSame(others.getOrDefault(name, DataNode.MISSING))) {
                groupsAtCores(site).forEach(group -> addMembers(SiteCards.site(name), site, group, all));
            }
        });
        return all;
    }

    private static List<String> groupsAtCores(DataNode site) {
        return site.entries("slice").stream()
                .filter(slice -> slice.at("isolated", "core-endpoint").exists()
                        || site.at(
                                        "connectivity-service",
                                        slice.text("connectivity-service").equals("4g") ? "core-4g" : "core-5g",
                                        "endpoint")
                                .exists())
                .flatMap(slice -> slice.entries("device-group").stream())
                .filter(ServiceLoss::isEnabled)
                .map(use -> use.text("device-group"))
                .distinct()
                .toList();
    }

    private static void addMembers(Path place, DataNode site, String group, List<Served> all) {
        for (DataNode member :
                site.entry("device-group", "device-group-id", group).entries("device")) {
            String device = member.text("device-id");
            DataNode card = site.entry(
                    "sim-card",
                    "sim-id",
                    site.entry("device", "device-id", device).text("sim-card"));
            if (isEnabled(member) && card.at("imsi").exists() && !CardSuspensions.isSuspended(card)) {
                all.add(new Served(
                        place.child(new PathElement("device", Map.of("device-id", device))),
                        place.child(new PathElement("device-group", Map.of("device-group-id", group))),
                        card.text("imsi")));
            }
        }
    }

    private static boolean isEnabled(DataNode member) {
        return !member.text("enable").equals("false");
    }
}
