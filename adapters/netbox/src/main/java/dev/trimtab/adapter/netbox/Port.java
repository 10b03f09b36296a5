package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.Set;

/** A physical interface, as a device type has it. */
record Port(String name, String type, boolean isManagementOnly) {
    private static final Set<String> VIRTUAL = Set.of("virtual", "lag", "bridge");

    /** Empty for an interface that is not a port. */
    static Optional<Port> of(JsonNode object) {
        String type = object.at("/type/value").asText();
        return VIRTUAL.contains(type) || object.hasNonNull("parent")
                ? Optional.empty()
                : Optional.of(new Port(
                        object.path("name").asText(),
                        type,
                        object.path("mgmt_only").asBoolean()));
    }

    static Port of(Entry configured) {
        JsonNode json = configured.json();
        return new Port(
                configured.text("name"),
                json.path("type").asText("1000base-t"),
                json.path("management-only").asBoolean());
    }
}
