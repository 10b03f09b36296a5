package dev.trimtab.plugin.provisioning;

import static dev.trimtab.plugin.provisioning.Protection.last;
import static dev.trimtab.plugin.provisioning.Protection.paths;
import static dev.trimtab.plugin.provisioning.Protection.plain;

import dev.trimtab.model.ChangedNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.ProposedChange;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Rules that stored configurations may break, because an earlier release did not have them. They apply only to values that a change sets
 * anew. A constraint in the YANG would also refuse a replacement that repeats such a value. Used once.
 */
final class NewWrites {
    private static final String SITE = "/site[name=current()]/";
    private static final int VIOLATIONS_MAX = 100;

    /** Each leaf that the rules watch, with what else they must see when that is touched. */
    static final Map<Path, Set<Path>> WATCHED = watched();

    private final Map<Path, String> after = new HashMap<>();
    private final Set<Path> set = new LinkedHashSet<>();

    NewWrites(ProposedChange change) {
        change.context().forEach((path, value) -> after.put(plain(path), value));
        for (ChangedNode node : change.changed()) {
            String value = node.after();
            if (value != null) {
                after.put(plain(node.path()), value);
                if (!value.equals(node.before())) {
                    set.add(plain(node.path()));
                }
            }
        }
    }

    private static Map<Path, Set<Path>> watched() {
        Map<Path, Set<Path>> watched = new HashMap<>();
        String interfaces = SITE + "device[name=current()]/interface/";
        for (String leaf : List.of("vlan", "parent")) {
            watched.put(
                    Path.parse("/site/device/interface/" + leaf), paths(interfaces + "vlan", interfaces + "parent"));
        }
        for (String host : List.of("device", "virtual-machine")) {
            for (String address : List.of("/public-address/", "/public-ipv6-address/")) {
                String own = SITE + host + "[name=current()]/interface[name=current()]" + address;
                for (String leaf : List.of("ip", "gateway")) {
                    watched.put(
                            Path.parse("/site/" + host + "/interface" + address + leaf),
                            paths(own + "ip", own + "gateway"));
                }
            }
        }
        return Map.copyOf(watched);
    }

    List<Violation> violations() {
        Map<List<Object>, List<Path>> onPorts = new HashMap<>();
        after.keySet().stream()
                .filter(leaf -> last(leaf).name().equals("parent"))
                .map(Path::parent)
                .forEach(entry -> tagging(entry)
                        .ifPresent(key -> onPorts.computeIfAbsent(key, _ -> new ArrayList<>())
                                .add(entry)));
        return set.stream()
                .map(Path::parent)
                .distinct()
                .flatMap(node -> Stream.concat(secondVlan(node, onPorts).stream(), ownGateway(node).stream()))
                .limit(VIOLATIONS_MAX)
                .toList();
    }

    /** The device, port and VLAN of a virtual interface. */
    private Optional<List<Object>> tagging(Path entry) {
        String port = after.get(entry.child("parent"));
        String vlan = after.get(entry.child("vlan"));
        return port == null || vlan == null ? Optional.empty() : Optional.of(List.of(entry.parent(), port, vlan));
    }

    private Optional<Violation> secondVlan(Path entry, Map<List<Object>, List<Path>> onPorts) {
        return tagging(entry).stream()
                .flatMap(key -> onPorts.getOrDefault(key, List.of()).stream())
                .filter(other -> !other.equals(entry))
                .min(Comparator.comparing(Path::toString))
                .map(other -> new Violation(
                        entry.child("vlan"),
                        "exclusive",
                        null,
                        "A port has one virtual interface for each VLAN: it is taken at " + other,
                        null));
    }

    private Optional<Violation> ownGateway(Path address) {
        return Optional.ofNullable(after.get(address.child("gateway")))
                .filter(gateway -> gateway.equals(after.get(address.child("ip"))))
                .map(_ -> new Violation(
                        address.child("gateway"),
                        "must",
                        null,
                        "The gateway is the provider's router, not the interface's own address",
                        null));
    }
}
