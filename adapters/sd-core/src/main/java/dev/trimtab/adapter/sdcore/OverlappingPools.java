package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.objects.Combination;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.engine.type.IpPrefix;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the subnets from which two devices can get the same address: the SMF counts through each pool by itself. Sites with user planes
 * of their own are separate networks, and may use the same addresses. {@link CoreCheck} lets no new overlap in.
 */
final class OverlappingPools {
    private OverlappingPools() {}

    /**
     * @param name the core has one pool for each
     * @param slice the root for that of another target
     */
    private record Pool(String name, String userPlane, IpPrefix subnet, Path slice, String domain) {
        boolean overlaps(Pool other) {
            return !name.equals(other.name) && (subnet.contains(other.subnet) || other.subnet.contains(subnet));
        }

        boolean meets(Pool other) {
            return overlaps(other)
                    && (userPlane.equals(other.userPlane) || slice.parent().contains(other.slice));
        }

        Path node() {
            return slice.parent()
                    .child(new PathElement("ip-domain", Map.of("ip-domain-id", domain)))
                    .child("subnet");
        }
    }

    static void tell(Combination all) {
        Map<URI, List<WantedObject>> groups = all.objects(Kinds.DEVICE_GROUP);
        all.objects(Kinds.NETWORK_SLICE)
                .forEach((core, slices) -> tell(all, core, slices, groups.getOrDefault(core, List.of())));
    }

    private static void tell(Combination all, URI core, List<WantedObject> slices, List<WantedObject> ownGroups) {
        Map<String, JsonNode> groups = new HashMap<>(all.ofOtherTargetsByName(Kinds.DEVICE_GROUP, core));
        List<Pool> pools = new ArrayList<>();
        all.ofOtherTargets(Kinds.NETWORK_SLICE, core).forEach(slice -> pools.addAll(pools(slice, Path.ROOT, groups)));
        ownGroups.forEach(group -> groups.put(group.key().name(), group.body()));
        slices.forEach(slice -> pools.addAll(pools(slice.body(), slice.origin(), groups)));
        pools.stream()
                .filter(pool -> !pool.slice().isRoot()
                        && pools.stream().anyMatch(pool::meets)
                        && !OwnPools.isUsedBy(all.configuration(), pool.slice()))
                .map(Pool::node)
                .collect(Collectors.toCollection(LinkedHashSet::new))
                .forEach(subnet -> all.differs(
                        subnet,
                        "addresses that a device of another slice or DNN can have too",
                        "The subnet overlaps the pool of another slice or DNN, and the core gives out each pool by itself:"
                                + " two devices can get the same address. Give each a subnet of its own."));
    }

    /** Whether two slices of a core have overlapping pools. A core knows a site by its name and cells, whatever its target. */
    static boolean meet(JsonNode one, JsonNode other, Map<String, JsonNode> groups) {
        boolean isOneNetwork = SharedInventory.upfName(one).equals(SharedInventory.upfName(other))
                || Stream.of("/site-info/site-name", "/site-info/gNodeBs")
                        .allMatch(member -> one.at(member).equals(other.at(member)));
        Set<Pool> others = pools(other, Path.ROOT, groups);
        return isOneNetwork
                && pools(one, Path.ROOT, groups).stream()
                        .anyMatch(pool -> others.stream().anyMatch(pool::overlaps));
    }

    private static Set<Pool> pools(JsonNode slice, Path origin, Map<String, JsonNode> groups) {
        Set<Pool> pools = new LinkedHashSet<>();
        String userPlane = SharedInventory.upfName(slice);
        for (String name : Bodies.groups(slice)) {
            JsonNode group = groups.get(name);
            if (group == null || userPlane.isEmpty()) {
                continue;
            }
            IpPrefix subnet = IpPrefix.parse(Bodies.network(group, "ue-ip-pool").asText());
            if (subnet != null) {
                pools.add(new Pool(
                        Bodies.snssai(slice) + " "
                                + Bodies.network(group, "dnn").asText(),
                        userPlane,
                        subnet,
                        origin,
                        group.path(Bodies.DOMAIN).asText()));
            }
        }
        return pools;
    }
}
