package dev.trimtab.plugin.provisioning;

import dev.trimtab.model.ChangedNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.ProposedChange;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rule {@code protected}: a change removes nothing of a site, cluster or project that was protected before it. Used once.
 *
 * <p>It asks for single leaves, not for sites, so that a change costs what it touches. A list entry is gone when its key is.
 */
final class Protection {
    private static final String FLAG = "protected";
    private static final String SITE = "/site[name=current()]";
    private static final String CLUSTER = SITE + "/cluster[name=current()]";
    private static final int VIOLATIONS_MAX = 100;

    /** Each leaf that the rule watches, with what else it must see when that is touched. */
    static final Map<Path, Set<Path>> WATCHED = watched();

    private final Map<Path, String> before = new HashMap<>();
    private final Map<Path, String> after = new HashMap<>();
    private final List<ChangedNode> changed;

    Protection(ProposedChange change) {
        changed = change.changed();
        change.context().forEach((path, value) -> {
            before.put(plain(path), value);
            after.put(plain(path), value);
        });
        for (ChangedNode node : changed) {
            Optional.ofNullable(node.before()).ifPresent(value -> before.put(plain(node.path()), value));
            Optional.ofNullable(node.after()).ifPresent(value -> after.put(plain(node.path()), value));
        }
    }

    private static Map<Path, Set<Path>> watched() {
        Map<Path, Set<Path>> watched = new HashMap<>();
        String site = SITE + "/protected";
        String cluster = CLUSTER + "/protected";
        for (String flag : List.of("/site", "/site/cluster", "/site/cluster/project")) {
            watched.put(Path.parse(flag + "/protected"), Set.of());
        }
        Stream.concat(
                        Stream.of(
                                "name",
                                "block",
                                "ipv6-block",
                                "rack/name",
                                "vlan/name",
                                "prefix/name",
                                "reservation/name",
                                "cable/name"),
                        Stream.of("device/", "virtual-machine/")
                                .flatMap(host -> Stream.of(
                                                "name",
                                                "interface/name",
                                                "interface/mac-address",
                                                "interface/address/prefix",
                                                "interface/public-address/ip",
                                                "interface/public-ipv6-address/ip")
                                        .map(leaf -> host + leaf)))
                .forEach(leaf -> watched.put(Path.parse("/site/" + leaf), paths(site)));
        watched.put(Path.parse("/site/device/type"), paths(site, "/device-type/interface/name"));
        watched.put(Path.parse("/device-type/interface/name"), paths("/site/protected", "/site/device/type"));
        watched.put(Path.parse("/site/cluster/name"), paths(site, cluster));
        watched.put(Path.parse("/site/cluster/node/name"), paths(site, cluster));
        watched.put(
                Path.parse("/site/cluster/api-server/url"),
                paths(site, cluster, CLUSTER + "/project/name", CLUSTER + "/project/protected"));
        for (String leaf : List.of("name", "service-account/name")) {
            watched.put(
                    Path.parse("/site/cluster/project/" + leaf),
                    paths(site, cluster, CLUSTER + "/project[name=current()]/protected"));
        }
        return Map.copyOf(watched);
    }

    static Set<Path> paths(String... paths) {
        return Stream.of(paths).map(Path::parse).collect(Collectors.toUnmodifiableSet());
    }

    /** One for each outermost node that would be lost. */
    List<Violation> violations() {
        Map<Path, Path> lost = new HashMap<>();
        for (Path node : destroyed()) {
            protector(node).ifPresent(entry -> lost.put(node, entry));
        }
        return lost.entrySet().stream()
                .filter(one -> above(one.getKey().parent()).noneMatch(lost::containsKey))
                .map(one -> violation(one.getKey(), one.getValue()))
                .sorted((one, other) ->
                        one.path().toString().compareTo(other.path().toString()))
                .limit(VIOLATIONS_MAX)
                .toList();
    }

    private Set<Path> destroyed() {
        Set<Path> nodes = new LinkedHashSet<>(lostPorts());
        for (ChangedNode node : changed) {
            Path leaf = plain(node.path());
            if (node.before() == null || node.after() != null) {
                continue;
            }
            switch (last(leaf).name()) {
                case "name", "prefix", "ip" -> nodes.add(leaf.parent());
                case "block", "ipv6-block", "mac-address" -> nodes.add(leaf);
                case "url" -> nodes.addAll(projects(leaf.parent().parent()));
                default -> {}
            }
        }
        return nodes;
    }

    /** A cluster's namespaces are deleted with its {@code api-server}. */
    private List<Path> projects(Path cluster) {
        return entries(before, "project").filter(cluster::contains).toList();
    }

    /** A device loses the ports that its type has no more, or that its new type lacks. */
    private List<Path> lostPorts() {
        Map<String, Set<String>> portsBefore = ports(before);
        Map<String, Set<String>> portsAfter = ports(after);
        List<Path> lost = new ArrayList<>();
        before.forEach((leaf, type) -> {
            String now = after.get(leaf);
            if (last(leaf).name().equals("type") && now != null) {
                portsBefore.getOrDefault(text(type), Set.of()).stream()
                        .filter(port ->
                                !portsAfter.getOrDefault(text(now), Set.of()).contains(port))
                        .forEach(port ->
                                lost.add(leaf.parent().child(new PathElement("interface", Map.of("name", port)))));
            }
        });
        return lost;
    }

    private static Map<String, Set<String>> ports(Map<Path, String> leaves) {
        Map<String, Set<String>> ports = new HashMap<>();
        entries(leaves, "interface")
                .filter(port -> port.elements().getFirst().name().equals("device-type"))
                .forEach(port -> ports.computeIfAbsent(name(port.parent()), _ -> new HashSet<>())
                        .add(name(port)));
        return ports;
    }

    private static Stream<Path> entries(Map<Path, String> leaves, String list) {
        return leaves.keySet().stream()
                .filter(leaf -> last(leaf).name().equals("name"))
                .map(Path::parent)
                .filter(entry -> last(entry).name().equals(list));
    }

    /** The nearest entry at or above a node that was protected. */
    private Optional<Path> protector(Path node) {
        return above(node)
                .filter(entry -> "true".equals(before.get(entry.child(FLAG))))
                .findFirst();
    }

    private static Stream<Path> above(Path node) {
        return Stream.iterate(node, path -> !path.isRoot(), Path::parent);
    }

    private static Violation violation(Path node, Path protector) {
        return new Violation(
                node,
                ProposedChange.PROTECTED,
                null,
                "The " + last(protector).name() + " " + name(protector)
                        + " is protected, and the change would destroy "
                        + (node.equals(protector) ? "it" : "this part of it") + ". Clear " + protector.child(FLAG)
                        + " first, in a transaction of its own",
                null);
    }

    static PathElement last(Path path) {
        return path.elements().getLast();
    }

    private static String name(Path entry) {
        return last(entry).keys().getOrDefault("name", "");
    }

    /** The JSON text of a name, which has nothing to escape. */
    private static String text(String json) {
        return json.replace("\"", "");
    }

    /** Without the names of modules. */
    static Path plain(Path path) {
        return new Path(path.elements().stream()
                .map(element ->
                        new PathElement(element.name().substring(element.name().indexOf(':') + 1), element.keys()))
                .toList());
    }
}
