package dev.trimtab.feature.links;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import dev.trimtab.api.rest.overview.ListHealth;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.vendor.Vendors;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.southbound.hold.SerialNumbers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifier;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.PathArgument;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;
import org.opendaylight.yangtools.yang.data.api.schema.UnkeyedListNode;

/** Reads the devices of one model from their reported state, by a hint or by the standard modules. It asks no device. Thread-safe. */
final class DeviceReader {
    private static final int TEXT_MAX = 255;
    static final int NEIGHBOURS_MAX = 4096;
    private static final Set<String> OFF =
            Set.of("false", "disable", "disabled", "rx-only", "tx-only", "receive", "transmit");

    private final Map<String, ObjectNode> hints;
    private final List<Layout> layouts = new ArrayList<>();
    private final List<String> mistakes = new ArrayList<>();

    /** Has the readings for those who see a whole target. A view is immutable, and its reading goes with it. */
    private final Cache<TargetView, Device> read =
            CacheBuilder.newBuilder().weakKeys().build();

    /** One list of neighbours, with its leaves by their names in the hint. */
    private record Layout(SchemaNode list, ListMultimap<String, SchemaNode> leaves) {
        /** Returns the values of one of the hint's leaves. */
        Column column(VisibleTarget target, String name) {
            return new Column(values(target, name).stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, Map.Entry::getValue, (first, _) -> first, LinkedHashMap::new)));
        }

        List<Map.Entry<Path, String>> values(VisibleTarget target, String name) {
            List<Map.Entry<Path, String>> values = new ArrayList<>();
            for (SchemaNode leaf : leaves.get(name)) {
                int shared = sharedDepth(leaf.path(), list.path());
                for (Match match : instances(target, leaf)) {
                    Path path = match.instance().path();
                    String value = Finding.printable(match.node().body().toString(), TEXT_MAX)
                            .strip();
                    if ((!match.isSecret() || target.visibility().reveals(path))
                            && (!name.equals("enabled") || OFF.contains(value.toLowerCase(Locale.ROOT)))) {
                        values.add(Map.entry(new Path(path.elements().subList(0, shared)), value));
                    }
                }
            }
            return values;
        }

        /** A list without keys is one value. Its first entry stands for it. */
        private static List<Match> instances(VisibleTarget target, SchemaNode leaf) {
            Deque<NodeIdentifier> inside = new ArrayDeque<>();
            for (SchemaNode at = leaf; at != null && at.kind() != SchemaNode.Kind.ROOT; at = at.parent()) {
                if (at.kind() == SchemaNode.Kind.LIST && at.keys().isEmpty()) {
                    return target.find(at.path(), Content.ALL, false).stream()
                            .flatMap(list -> ((UnkeyedListNode) list.node())
                                    .body().stream()
                                            .limit(1)
                                            .flatMap(entry ->
                                                    NormalizedNodes.findNode(entry, List.<PathArgument>copyOf(inside))
                                                            .stream())
                                            .map(value -> new Match(list.instance(), value)))
                            .toList();
                }
                inside.push(new NodeIdentifier(at.qname()));
            }
            return target.find(leaf.path(), Content.ALL, false);
        }

        private static int sharedDepth(Path one, Path other) {
            int depth = 0;
            while (depth < Math.min(one.elements().size(), other.elements().size())
                    && one.elements().get(depth).equals(other.elements().get(depth))) {
                depth++;
            }
            return depth;
        }
    }

    /** The values of a leaf, each by the innermost node that it shares with the neighbours for which it holds. */
    private record Column(Map<Path, String> values) {
        String at(Path node) {
            String value = values.get(node);
            return value != null ? value : node.isRoot() ? "" : at(node.parent());
        }

        String first() {
            return values.values().stream().findFirst().orElse("");
        }
    }

    DeviceReader(LoadedModel model, Map<String, ObjectNode> hints) {
        this.hints = hints;
        new TreeMap<>(hints).forEach((path, hint) -> {
            if (hint.has("lldp")) {
                add(model, path, hint.path("lldp"), mistakes::add);
            }
        });
        if (layouts.isEmpty()) {
            // A device's deviations may leave out any of the standard's leaves.
            Vendors.knowing(model)
                    .forEach(vendor -> vendor.lldp().forEach((list, hint) -> add(model, list, hint, _ -> {})));
        }
    }

    private void add(LoadedModel model, String list, JsonNode hint, Consumer<String> onMistake) {
        ListMultimap<String, SchemaNode> leaves = ArrayListMultimap.create();
        for (Map.Entry<String, JsonNode> member : hint.properties()) {
            JsonNode value = member.getValue();
            (value.isArray() ? value.valueStream() : Stream.of(value))
                    .map(JsonNode::asText)
                    .map(leaf -> leaf.startsWith("/") ? leaf : list.replaceFirst("/$", "") + "/" + leaf)
                    .forEach(path -> model.root()
                            .descendant(Path.parse(path))
                            .filter(node -> node.kind() == SchemaNode.Kind.LEAF)
                            .ifPresentOrElse(
                                    node -> leaves.put(member.getKey(), node),
                                    () -> onMistake.accept(
                                            "the hint for LLDP names " + path + ", which is no leaf of its model")));
        }
        model.root()
                .descendant(Path.parse(list))
                .filter(node -> !node.keys().isEmpty())
                .ifPresentOrElse(
                        node -> layouts.add(new Layout(node, leaves)),
                        () -> onMistake.accept("the hint for LLDP is at " + list + ", which is no list with keys"));
    }

    /** Whether the model's devices belong on a map. */
    boolean hasLldp() {
        return !layouts.isEmpty() || !mistakes.isEmpty();
    }

    ListHealth portHealth() {
        return ListHealth.ofPorts(hints);
    }

    Device.Identity identity(VisibleTarget target) {
        return new Device.Identity(own(target, "own-name"), Names.chassis(own(target, "own-chassis-id")));
    }

    private String own(VisibleTarget target, String name) {
        return layouts.stream()
                .map(layout -> layout.column(target, name).first())
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
    }

    Device of(VisibleTarget target) {
        boolean isCommon = Network.seesAll(target, Path.ROOT) && !usesSecrets();
        Device known = isCommon ? read.getIfPresent(target.view()) : null;
        Device device = known == null ? read(target) : known;
        if (isCommon) {
            read.put(target.view(), device);
        }
        return device;
    }

    private boolean usesSecrets() {
        return layouts.stream()
                .flatMap(layout -> layout.leaves().values().stream())
                .anyMatch(SchemaNode::isSecret);
    }

    private Device read(VisibleTarget target) {
        Map<String, Device.Port> ports = new TreeMap<>();
        for (ListHealth.Entry entry : portHealth().of(target).entries()) {
            Optional<ListHealth.Health> health = entry.health();
            boolean isDown =
                    health.filter(one -> one.tone() == ListHealth.Tone.BAD).isPresent();
            String state = health.map(ListHealth.Health::title).orElse("");
            Path.parse(entry.row().path()).elements().getLast().keys().values().stream()
                    .findFirst()
                    .ifPresent(
                            name -> ports.put(name, new Device.Port(entry.row().path(), state, isDown, false)));
        }
        List<Device.Neighbour> neighbours = new ArrayList<>();
        layouts.forEach(layout -> read(target, layout, ports, neighbours));
        List<String> serials = layouts.stream()
                .flatMap(layout -> layout.values(target, "own-serial-number").stream())
                .map(Map.Entry::getValue)
                .filter(serial -> !serial.isEmpty())
                .distinct()
                .toList();
        return new Device(
                target.view().snapshot().target(),
                identity(target),
                serials.isEmpty()
                        ? SerialNumbers.reported(target).stream()
                                .map(one -> Finding.printable(one, TEXT_MAX))
                                .toList()
                        : serials,
                ports,
                neighbours.stream()
                        .limit(NEIGHBOURS_MAX)
                        .sorted(Comparator.comparing(Device.Neighbour::localPort))
                        .toList(),
                gap(target, ports, neighbours.size()));
    }

    private void read(
            VisibleTarget target, Layout layout, Map<String, Device.Port> ports, List<Device.Neighbour> neighbours) {
        Map<String, Column> columns = new HashMap<>();
        Function<String, Column> column = name -> columns.computeIfAbsent(name, _ -> layout.column(target, name));
        // LLDP may spell a port in another way than the list of ports does.
        Set<String> known = Set.copyOf(ports.keySet());
        var local = new Column(new LinkedHashMap<>(Maps.transformValues(
                column.apply("local-port").values(),
                name -> Names.port(name, known).orElse(name))));
        List<Match> entries = target.find(allEntries(layout.list()), Content.STATE, false);
        // Ports that are only configured do not show that LLDP runs, or that the subscription covers it.
        boolean runs = mistakes.isEmpty()
                && entries.size() <= NEIGHBOURS_MAX
                && (!entries.isEmpty() || reportsLldp(target, layout));
        local.values().forEach((entry, name) -> {
            Device.Port port = ports.getOrDefault(name, new Device.Port(entry.toString(), "", false, false));
            boolean listens = runs
                    && column.apply("enabled").at(entry).isEmpty()
                    && target.visibility().seesAllOf(entry);
            ports.put(name, new Device.Port(port.path(), port.state(), port.isDown(), listens));
        });
        // Many devices list only the ports that are up.
        Path top = Path.of(layout.list().path().elements().getFirst());
        if (runs
                && column.apply("enabled").at(top).isEmpty()
                && target.visibility().seesAllOf(top)) {
            Set<String> listed = Set.copyOf(local.values().values());
            ports.replaceAll((name, port) -> port.isDown() && !listed.contains(name)
                    ? new Device.Port(port.path(), port.state(), true, true)
                    : port);
        }
        for (Match match : entries) {
            Function<String, String> value =
                    name -> column.apply(name).at(match.instance().path());
            String port = local.at(match.instance().path());
            // A neighbour outlives its cable until its time runs out, and some devices keep its empty entry.
            if (!port.isEmpty()
                    && !(value.apply("chassis-id").isEmpty()
                            && value.apply("port-id").isEmpty())
                    && !ports.getOrDefault(port, Device.Port.UNKNOWN).isDown()) {
                neighbours.add(new Device.Neighbour(
                        port,
                        new Device.Identity(value.apply("system-name"), Names.chassis(value.apply("chassis-id"))),
                        value.apply("port-id"),
                        value.apply("port-description"),
                        value.apply("management-address")));
            }
        }
    }

    private static boolean reportsLldp(VisibleTarget target, Layout layout) {
        return Stream.of("own-name", "own-chassis-id", "local-port")
                .flatMap(name -> layout.leaves().get(name).stream())
                .anyMatch(
                        leaf -> !target.find(leaf.path(), Content.STATE, false).isEmpty());
    }

    private static Path allEntries(SchemaNode list) {
        Map<String, String> keys = list.keys().stream().collect(Collectors.toMap(key -> key, _ -> PathElement.ANY));
        return list.path()
                .parent()
                .child(new PathElement(list.path().elements().getLast().name(), keys));
    }

    private String gap(VisibleTarget target, Map<String, Device.Port> ports, int neighbours) {
        if (!mistakes.isEmpty()) {
            return mistakes.getFirst();
        } else if (layouts.isEmpty()) {
            return Device.NO_LLDP;
        } else if (target.view().reported().isEmpty()) {
            return "it reports no state";
        } else if (neighbours > NEIGHBOURS_MAX) {
            return "it has more than " + NEIGHBOURS_MAX + " neighbours";
        } else if (neighbours > 0 || ports.values().stream().anyMatch(Device.Port::listens)) {
            return "";
        }
        return Network.seesAll(target, Path.ROOT)
                ? "it reports no port with LLDP"
                : "it reports no port with LLDP that you may read";
    }
}
