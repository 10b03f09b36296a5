package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Knows what NetBox deletes or changes along with an object, and refuses a deletion that would reach an object outside the change. */
final class Dependents {
    /** Parts of a device or machine that the adapter never makes. NetBox counts them in the object. */
    private static final Pattern PARTS = Pattern.compile(
            "(console_(server_)?port|power_port|power_outlet|front_port|rear_port|device_bay|module_bay|inventory_item|virtual_disk"
                    + "|cooling_\\w+)_count|count_fhrp_groups|l2vpn_termination|wireless_link");

    private final NetBoxApi api;
    private final Set<String> changed;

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
                        new Query(Kind.RACK.path(), "site_id"),
                        new Query(Kind.VLAN.path(), "site_id"),
                        new Query(Kind.DEVICE.path(), "site_id"),
                        new Query(Kind.MACHINE.path(), "site_id"));
            case RACK ->
                List.of(new Query("dcim/rack-reservations/", "rack_id"), new Query(Kind.DEVICE.path(), "rack_id"));
            case VLAN ->
                List.of(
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
            case PORT, SUBINTERFACE -> of("interface_id", Kind.ADDRESS.path(), Kind.MAC.path(), Kind.CABLE.path());
            case MACHINE -> of("virtual_machine_id", Kind.MACHINE_INTERFACE.path(), "ipam/services/");
            case MACHINE_INTERFACE -> of("vminterface_id", Kind.ADDRESS.path(), Kind.MAC.path());
            case ROLE -> of("parent_id", Kind.ROLE.path());
            case ADDRESS -> of("nat_inside_id", Kind.ADDRESS.path());
            case TENANT, MANUFACTURER, DEVICE_TYPE, BLOCK, PREFIX, MAC, MACHINE_MAC, CABLE -> List.of();
        };
    }

    private static List<Query> of(String filter, String... paths) {
        return Stream.of(paths).map(path -> new Query(path, filter)).toList();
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
                            && Port.of(dependent).isPresent(); // NetBox may have made it from a template
                    if (!api.isTagged(dependent) || !(isOwnPort || changed.contains(place))) {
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
