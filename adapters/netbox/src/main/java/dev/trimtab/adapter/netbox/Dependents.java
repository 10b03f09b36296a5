package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Knows what NetBox deletes or changes along with an object, and refuses a deletion that would reach an object outside the change. */
final class Dependents {
    /** What belongs to an object, and what neither the adapter nor a template makes. NetBox counts it in the object. */
    private static final Pattern PARTS =
            Pattern.compile("virtual_disk_count|count_fhrp_groups|l2vpn_termination|wireless_link|parent_device");

    private static final String CONFIG_CONTEXTS = "extras/config-contexts/";
    private static final String TUNNEL_ENDS = "vpn/tunnel-terminations/";
    /** A device or machine of the target may lose its own address: the deletion's effect says so. */
    private static final Set<String> OWN_ADDRESS = Set.of("primary_ip4_id", "primary_ip6_id", "oob_ip_id");

    private final NetBoxApi api;
    private final Set<String> changed;
    private final DeviceParts parts;

    /** @param isSingle whether the filter takes only one value */
    private record Query(String path, String filter, boolean isSingle) {
        Query(String path, String filter) {
            this(path, filter, false);
        }
    }

    /** @param changed the objects that the change deletes or writes, each by its {@link NetBoxApi#place} */
    Dependents(NetBoxApi api, Set<String> changed) {
        this.changed = changed;
        this.api = api;
        this.parts = new DeviceParts(api, changed);
    }

    private static List<Query> queries(Kind kind) {
        return switch (kind) {
            case SITE ->
                List.of(
                        new Query(Kind.PREFIX.path(), "site_id"),
                        new Query("ipam/vlan-groups/", "site", true),
                        new Query("dcim/locations/", "site_id"),
                        new Query("virtualization/clusters/", "site_id"),
                        new Query("wireless/wireless-lans/", "site_id"),
                        new Query("circuits/circuit-terminations/", "site_id"),
                        new Query(CONFIG_CONTEXTS, "site_id"),
                        new Query(Kind.RACK.path(), "site_id"),
                        new Query(Kind.VLAN.path(), "site_id"),
                        new Query(Kind.DEVICE.path(), "site_id"),
                        new Query(Kind.MACHINE.path(), "site_id"));
            case RACK ->
                List.of(
                        new Query("dcim/rack-reservations/", "rack_id"),
                        new Query("ipam/vlan-groups/", "rack", true),
                        new Query(Kind.DEVICE.path(), "rack_id"));
            case VLAN ->
                List.of(
                        new Query(Kind.PREFIX.path(), "vlan_id"),
                        new Query(Kind.PORT.path(), "vlan_id", true),
                        new Query(Kind.MACHINE_INTERFACE.path(), "vlan_id", true));
            case DEVICE ->
                of(
                        "device_id",
                        Kind.PORT.path(),
                        Kind.ADDRESS.path(),
                        Kind.MAC.path(),
                        Kind.CABLE.path(),
                        "ipam/services/");
            case PORT, SUBINTERFACE ->
                both(
                        of(
                                "interface_id",
                                Kind.ADDRESS.path(),
                                Kind.MAC.path(),
                                Kind.CABLE.path(),
                                TUNNEL_ENDS,
                                "circuits/virtual-circuit-terminations/"),
                        by(Kind.PORT.path(), "parent_id", "bridge_id", "lag_id"));
            case FRONT_PORT, REAR_PORT -> of(kind.cableFilter(), Kind.CABLE.path());
            case MACHINE -> of("virtual_machine_id", Kind.MACHINE_INTERFACE.path(), "ipam/services/");
            case MACHINE_INTERFACE ->
                both(
                        of("vminterface_id", Kind.ADDRESS.path(), Kind.MAC.path(), TUNNEL_ENDS),
                        by(Kind.MACHINE_INTERFACE.path(), "parent_id", "bridge_id"));
            case ROLE -> both(of("parent_id", Kind.ROLE.path()), of("device_role_id", CONFIG_CONTEXTS));
            case ADDRESS ->
                List.of(
                        new Query(Kind.ADDRESS.path(), "nat_inside_id"),
                        new Query("ipam/services/", "ip_address_id"),
                        new Query(Kind.DEVICE.path(), "primary_ip4_id"),
                        new Query(Kind.DEVICE.path(), "primary_ip6_id"),
                        new Query(Kind.MACHINE.path(), "primary_ip6_id"),
                        new Query("dcim/virtual-device-contexts/", "primary_ip6_id"),
                        new Query(Kind.DEVICE.path(), "oob_ip_id"),
                        new Query(Kind.MACHINE.path(), "primary_ip4_id"),
                        new Query("dcim/virtual-device-contexts/", "primary_ip4_id"));
            case TENANT -> of("tenant_id", CONFIG_CONTEXTS);
            case DEVICE_TYPE -> of("device_type_id", CONFIG_CONTEXTS);
            case VRF -> of("vrf_id", Kind.PORT.path(), Kind.MACHINE_INTERFACE.path());
            case MANUFACTURER, BLOCK, PREFIX, MAC, MACHINE_MAC, CABLE -> List.of();
        };
    }

    private static List<Query> of(String filter, String... paths) {
        return Stream.of(paths).map(path -> new Query(path, filter)).toList();
    }

    private static List<Query> by(String path, String... filters) {
        return Stream.of(filters).map(filter -> new Query(path, filter)).toList();
    }

    private static List<Query> both(List<Query> some, List<Query> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    /** @throws BackendRefusedException with the first object that is in the way */
    void requireNoneOfOthers(Kind kind, List<JsonNode> doomed) throws BackendException {
        for (JsonNode object : doomed) {
            for (var field : object.properties()) {
                if (PARTS.matcher(field.getKey()).matches()
                        && (field.getValue().asLong() > 0 || field.getValue().isObject())) {
                    throw refusal(kind, List.of(object), "parts that Trimtab does not manage (" + field.getKey() + ")");
                }
            }
        }
        for (JsonNode object : kind == Kind.DEVICE || kind == Kind.REAR_PORT ? doomed : List.<JsonNode>of()) {
            Optional<String> part = kind == Kind.DEVICE ? parts.foreign(object) : parts.foreignFrontPort(object);
            if (part.isPresent()) {
                throw refusal(kind, List.of(object), part.get());
            }
        }
        for (Query query : queries(kind)) {
            for (List<JsonNode> some :
                    query.isSingle() ? doomed.stream().map(List::of).toList() : List.of(doomed)) {
                for (JsonNode dependent : api.list(
                        query.path(),
                        query.filter(),
                        some.stream().map(NetBoxApi::id).toList())) {
                    String place = NetBoxApi.place(query.path(), dependent);
                    boolean isOwnPort = kind == Kind.DEVICE
                            && query.path().equals(Kind.PORT.path())
                            && (Port.isHardware(dependent) || parts.isTemplated(doomed, dependent));
                    boolean isOwnHost = OWN_ADDRESS.contains(query.filter())
                            && List.of(Kind.DEVICE.path(), Kind.MACHINE.path()).contains(query.path());
                    if (!api.isTagged(dependent) || !(isOwnPort || isOwnHost || changed.contains(place))) {
                        throw refusal(
                                kind,
                                some,
                                "'" + dependent.path("display").asText() + "' (" + place + "), which "
                                        + (api.isTagged(dependent)
                                                ? "is not part of this change"
                                                : "lacks the tag " + api.tag()));
                    }
                }
            }
        }
    }

    /** Templates have no tags, and the adapter makes none. */
    static boolean hasTemplates(JsonNode object) {
        return object.propertyStream()
                .anyMatch(field -> field.getKey().endsWith("_template_count")
                        && field.getValue().asLong() > 0);
    }

    private static BackendRefusedException refusal(Kind kind, List<JsonNode> doomed, String obstacle) {
        String more = doomed.size() > 1 ? " and " + (doomed.size() - 1) + " more" : "";
        return new BackendRefusedException(
                "deleting " + kind + " '" + doomed.getFirst().path("display").asText() + "'" + more
                        + " in NetBox would affect " + obstacle + "; remove that there first");
    }
}
