package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The kinds of NetBox's objects that the adapter writes, in the order of creation. */
enum Kind {
    TENANT("tenant", "tenancy/tenants/", "slug", "name description"),
    MANUFACTURER("manufacturer", "dcim/manufacturers/", "name", ""),
    ROLE("device role", "dcim/device-roles/", "slug", ""),
    VRF("VRF", "ipam/vrfs/", "name", ""),
    DEVICE_TYPE(
            "device type",
            "dcim/device-types/",
            "slug",
            "manufacturer model part_number u_height is_full_depth description"),
    SITE("site", "dcim/sites/", "slug", "name tenant physical_address description"),
    RACK("rack", "dcim/racks/", "name", "site u_height description"),
    VLAN("VLAN", "ipam/vlans/", "name", "site vid description"),
    BLOCK("block", "ipam/prefixes/", "prefix", "scope_type scope_id vrf status"),
    PREFIX("prefix", "ipam/prefixes/", "prefix", "scope_type scope_id vrf vlan description"),
    DEVICE(
            "device",
            "dcim/devices/",
            "name",
            "site device_type role status serial asset_tag rack position face description"),
    PORT("port", "dcim/interfaces/", "name", "device type mgmt_only parent lag untagged_vlan description"),
    SUBINTERFACE("virtual interface", "dcim/interfaces/", "name", "device type parent tagged_vlans description"),
    REAR_PORT("rear port", "dcim/rear-ports/", "name", "device type positions description"),
    FRONT_PORT("front port", "dcim/front-ports/", "name", "device type rear_ports description"),
    MACHINE(
            "virtual machine",
            "virtualization/virtual-machines/",
            "name",
            "site device status vcpus memory disk description"),
    MACHINE_INTERFACE(
            "machine's interface", "virtualization/interfaces/", "name", "virtual_machine untagged_vlan description"),
    MAC("MAC address", "dcim/mac-addresses/", "mac_address", "assigned_object_type assigned_object_id"),
    MACHINE_MAC(
            "machine's MAC address", "dcim/mac-addresses/", "mac_address", "assigned_object_type assigned_object_id"),
    ADDRESS(
            "IP address",
            "ipam/ip-addresses/",
            "address",
            "assigned_object_type assigned_object_id vrf dns_name description"),
    CABLE(
            "cable",
            "dcim/cables/",
            "label",
            "a_terminations b_terminations type length length_unit color status description");

    /** Between the names in a key, such as {@code berlin node1 eno1}. No name of the model has it. */
    static final String SEPARATOR = " ";

    /** What a cable can end at. */
    static final List<Kind> CABLED = List.of(PORT, FRONT_PORT, REAR_PORT);

    private final String label;
    private final String path;
    private final String nameField;
    private final String otherFields;

    Kind(String label, String path, String nameField, String otherFields) {
        this.label = label;
        this.path = path;
        this.nameField = nameField;
        this.otherFields = otherFields;
    }

    /**
     * What the objects of a kind are inside of.
     *
     * @param depth how many names of a key are the parent's
     * @param filter lists the children of parents
     * @param pointer where a child has its parent's ID
     */
    record Parent(Kind kind, int depth, String filter, String pointer) {}

    static Kind of(ObjectKey key) {
        return of(key.kind());
    }

    static Kind of(ObjectKind kind) {
        return values()[kind.order()];
    }

    /** The key for which a value is the {@link ObjectKey#reference}; null for any other value. */
    static @Nullable ObjectKey referredTo(JsonNode value, URI netbox) {
        JsonNode reference = value.path("trimtab:reference");
        for (Kind kind : reference.isObject() ? values() : new Kind[0]) {
            if (kind.label.equals(reference.path("kind").asText())) {
                return kind.key(netbox, reference.path("name").asText());
            }
        }
        return null;
    }

    ObjectKind objectKind() {
        return new ObjectKind(order(), label, true);
    }

    @SuppressWarnings("EnumOrdinal") // the ledger stores the label
    private int order() {
        return ordinal();
    }

    ObjectKey key(URI netbox, String... names) {
        return new ObjectKey(objectKind(), netbox, String.join(SEPARATOR, names));
    }

    /** The collection, below {@code /api/}. */
    String path() {
        return path;
    }

    String nameField() {
        return nameField;
    }

    /** All fields that the adapter may write. */
    List<String> fields() {
        return List.of((nameField + " " + otherFields).split(" "));
    }

    /** Null for a kind whose names are unique in all of NetBox or in a VRF, and for cables. */
    @Nullable Parent parent() {
        return switch (this) {
            case TENANT, MANUFACTURER, ROLE, VRF, DEVICE_TYPE, SITE, BLOCK, PREFIX, ADDRESS, CABLE -> null;
            case RACK, VLAN, DEVICE, MACHINE -> new Parent(SITE, 1, "site_id", "/site/id");
            case PORT, SUBINTERFACE, REAR_PORT, FRONT_PORT -> new Parent(DEVICE, 2, "device_id", "/device/id");
            case MACHINE_INTERFACE -> new Parent(MACHINE, 2, "virtual_machine_id", "/virtual_machine/id");
            case MAC -> new Parent(PORT, 3, "interface_id", "/assigned_object_id");
            case MACHINE_MAC -> new Parent(MACHINE_INTERFACE, 3, "vminterface_id", "/assigned_object_id");
        };
    }

    /** The type of a cable's end at such a port. */
    String objectType() {
        return this == FRONT_PORT ? "dcim.frontport" : this == REAR_PORT ? "dcim.rearport" : "dcim.interface";
    }

    /** Lists the cables at such ports. */
    String cableFilter() {
        return objectType().substring("dcim.".length()) + "_id";
    }

    /** The name of the VRF that a prefix or address is in; empty for the global table. */
    static String vrfOf(JsonNode object) {
        return object.at("/vrf/name").asText("");
    }

    /** The key of a block, prefix or address. */
    ObjectKey keyInVrf(URI netbox, String number, String vrf) {
        return vrf.isEmpty() ? key(netbox, number) : key(netbox, number, vrf);
    }

    /** NetBox's name for an object inside its parent. A MAC address has none. */
    String localName(JsonNode object) {
        String name = object.path(nameField).asText("").strip();
        return isMac() ? "" : this == ADDRESS ? name.replaceFirst("/.*", "") : name;
    }

    /** Whether its key is made of leaves that can change. Those of the other kinds are made of the keys of list entries. */
    boolean movesInPlace() {
        return this == BLOCK || this == PREFIX || this == ADDRESS || this == CABLE;
    }

    /** The keys under which the ledger has an object of this kind's collection. */
    List<ObjectKey> keysInLedger(ClientContext context, URI netbox, JsonNode object) {
        return Stream.of(values())
                .filter(kind -> kind.path.equals(path))
                .flatMap(kind -> context.key(kind.objectKind(), netbox, object.path("id")).stream())
                .toList();
    }

    boolean isMac() {
        return this == MAC || this == MACHINE_MAC;
    }

    /** Whether it is only a name that other objects refer to. */
    boolean isVocabulary() {
        return this == MANUFACTURER || this == ROLE || this == VRF;
    }

    /** Whether an object of others serves as well: it is only referred to. */
    boolean mayBeForeign() {
        return isVocabulary() || this == BLOCK;
    }

    /** Whether others' objects usually refer to it too. If they still do, it loses its tag and is not deleted. */
    boolean isShared() {
        return this == TENANT || isVocabulary() || this == DEVICE_TYPE;
    }

    @Override
    public String toString() {
        return label;
    }
}
