package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds NetBox's objects for keys: by the ID in the ledger, and otherwise by name. Asks in bulk. Thread-safe. */
final class Finder {
    /** With more names than this, all children of the parents are read. */
    private static final int NAMES_MAX = 8;

    private final NetBoxApi api;
    private final ClientContext context;

    Finder(NetBoxApi api, ClientContext context) {
        this.api = api;
        this.context = context;
    }

    /** The objects as NetBox has them, with or without the tag. */
    Map<ObjectKey, JsonNode> find(Collection<ObjectKey> keys) throws BackendException {
        var search = new Search();
        for (var ofKind : byKind(keys, key -> key).entrySet()) {
            search.find(ofKind.getKey(), ofKind.getValue());
        }
        search.found.keySet().retainAll(new HashSet<>(keys));
        return search.found;
    }

    /** In the order of creation. */
    static <T> NavigableMap<Kind, List<T>> byKind(Collection<T> all, Function<T, ObjectKey> key) {
        return all.stream()
                .collect(Collectors.groupingBy(one -> Kind.of(key.apply(one)), TreeMap::new, Collectors.toList()));
    }

    /** The children of these parents. A site's VLANs include those of its VLAN groups. */
    List<JsonNode> children(Kind kind, Collection<Long> parents, String more) throws BackendException {
        Kind.Parent parent = Objects.requireNonNull(kind.parent());
        List<JsonNode> objects = new ArrayList<>(api.list(kind.path(), parent.filter(), parents, more));
        if (kind == Kind.VLAN) {
            List<Long> groups = new ArrayList<>();
            for (long site : parents) {
                api.list("ipam/vlan-groups/", "site", List.of(site)).forEach(group -> groups.add(NetBoxApi.id(group)));
            }
            api.list(kind.path(), "group_id", groups, more).stream()
                    .filter(vlan -> !vlan.hasNonNull("site"))
                    .forEach(objects::add);
            placeInSites(objects);
        }
        Set<Long> asked = new HashSet<>(parents);
        return objects.stream()
                .filter(object -> asked.contains(object.at(parent.pointer()).asLong()))
                .toList();
    }

    /** A VLAN in a group of a site counts as that site's. */
    private void placeInSites(List<JsonNode> vlans) throws BackendException {
        Map<Long, List<JsonNode>> grouped = vlans.stream()
                .filter(vlan -> !vlan.hasNonNull("site") && vlan.hasNonNull("group"))
                .collect(Collectors.groupingBy(vlan -> vlan.at("/group/id").asLong()));
        for (JsonNode group : api.list("ipam/vlan-groups/", "id", grouped.keySet())) {
            if (group.path("scope_type").asText().equals("dcim.site")) {
                grouped.getOrDefault(NetBoxApi.id(group), List.of())
                        .forEach(vlan -> ((ObjectNode) vlan).putObject("site").set("id", group.path("scope_id")));
            }
        }
    }

    /** One call of {@link #find}. It asks for no key twice. */
    private final class Search {
        private final Map<ObjectKey, JsonNode> found = new HashMap<>();
        private final Set<ObjectKey> asked = new HashSet<>();

        void find(Kind kind, Collection<ObjectKey> all) throws BackendException {
            List<ObjectKey> keys = all.stream().filter(asked::add).toList();
            Map<Long, ObjectKey> known = new HashMap<>();
            keys.forEach(key -> context.identifier(key).ifPresent(id -> known.put(id.asLong(), key)));
            List<JsonNode> objects = api.list(kind.path(), "id", known.keySet());
            if (kind == Kind.VLAN) {
                placeInSites(objects);
            }
            for (JsonNode object : objects) {
                ObjectKey key = known.get(NetBoxApi.id(object));
                if (key != null) {
                    found.put(key, object);
                }
            }
            List<ObjectKey> rest = keys.stream()
                    .filter(key -> !found.containsKey(key) && !key.isDisplaced())
                    .toList();
            Kind.Parent parent = kind.parent();
            if (parent == null) {
                findByName(kind, rest);
            } else {
                findInParents(kind, parent, rest);
            }
        }

        private void findByName(Kind kind, List<ObjectKey> keys) throws BackendException {
            Map<String, ObjectKey> names = keys.stream().collect(Collectors.toMap(ObjectKey::name, key -> key));
            for (JsonNode object : api.list(kind.path(), kind.nameField(), names.keySet())) {
                if (!object.hasNonNull("vrf")) {
                    offer(names.get(kind.localName(object)), object);
                }
            }
        }

        /** The parents are looked up first: NetBox refuses a filter with the ID of one that is gone. */
        private void findInParents(Kind kind, Kind.Parent parent, List<ObjectKey> keys) throws BackendException {
            find(parent.kind(), keys.stream().map(key -> parentKey(parent, key)).toList());
            Map<Long, Map<String, ObjectKey>> places = new HashMap<>();
            Set<String> names = new TreeSet<>();
            for (ObjectKey key : keys) {
                ObjectKey above = parentKey(parent, key);
                String name = key.name().substring(above.name().length()).strip();
                Optional.ofNullable(found.get(above))
                        .map(object -> object.path("id"))
                        .ifPresent(id -> places.computeIfAbsent(id.asLong(), _ -> new HashMap<>())
                                .put(name, key));
                names.add(name);
            }
            String filter = kind.nameField().equals("name") && names.size() <= NAMES_MAX
                    ? names.stream()
                            .map(name -> NetBoxApi.parameter("name", name))
                            .collect(Collectors.joining())
                    : "";
            for (JsonNode object : children(kind, places.keySet(), filter)) {
                offer(
                        places.getOrDefault(object.at(parent.pointer()).asLong(), Map.of())
                                .get(kind.localName(object)),
                        object);
            }
        }

        /** Of several objects with one name, the first with the tag counts. */
        private void offer(@Nullable ObjectKey key, JsonNode object) {
            if (key != null && !isLeaving(key, object)) {
                found.merge(key, object, (first, next) -> api.isTagged(first) || !api.isTagged(next) ? first : next);
            }
        }
    }

    /** Whether the object with a key's name is on its way to another one. */
    private boolean isLeaving(ObjectKey key, JsonNode object) {
        Kind kind = Kind.of(key);
        return kind.movesInPlace()
                && kind.keysInLedger(context, api.url(), object).stream()
                        .anyMatch(own -> !own.name().equals(key.name()));
    }

    private static ObjectKey parentKey(Kind.Parent parent, ObjectKey key) {
        return parent.kind().key(key.endpoint(), Arrays.copyOf(key.name().split(Kind.SEPARATOR), parent.depth()));
    }
}
