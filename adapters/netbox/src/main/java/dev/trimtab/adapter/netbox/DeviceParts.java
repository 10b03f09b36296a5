package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tells the parts that NetBox gave a device from the templates of its type, which go with it, from those that people added. Used for one change. */
final class DeviceParts {
    private static final Pattern COUNT = Pattern.compile(
            "(console_(?:server_)?port|power_port|power_outlet|front_port|rear_port|device_bay|module_bay|inventory_item|cooling_\\w+)_count");

    private final NetBoxApi api;
    private final Set<String> changed;
    private final Map<String, Set<String>> templates = new HashMap<>();

    /** @param changed as in {@link Dependents} */
    DeviceParts(NetBoxApi api, Set<String> changed) {
        this.api = api;
        this.changed = changed;
    }

    /** The first part of a device that is in the way of its deletion, in words. */
    Optional<String> foreign(JsonNode device) throws BackendException {
        for (var field : device.properties()) {
            Matcher count = COUNT.matcher(field.getKey());
            if (!count.matches() || field.getValue().asLong() == 0) {
                continue;
            }
            String kind = count.group(1).replace('_', '-');
            String path = "dcim/" + kind + "s/";
            for (JsonNode part : api.list(path, "device_id", List.of(NetBoxApi.id(device)))) {
                String place = NetBoxApi.place(path, part);
                String name = "'" + part.path("display").asText() + "' (" + place + ")";
                if (part.hasNonNull("installed_device") || part.hasNonNull("installed_module")) {
                    return Optional.of("what is installed in " + name);
                }
                if (!changed.contains(place)
                        && !names(kind, device).contains(part.path("name").asText())) {
                    return Optional.of(name + ", which is not a part of the device's type");
                }
            }
        }
        return Optional.empty();
    }

    /** A front port outside the change that leads to this rear port, in words. */
    Optional<String> foreignFrontPort(JsonNode rearPort) {
        return rearPort.path("front_ports")
                .valueStream()
                .map(mapping ->
                        Kind.FRONT_PORT.path() + mapping.path("front_port").asLong() + "/")
                .filter(place -> !changed.contains(place)
                        && !changed.contains(NetBoxApi.place(Kind.DEVICE.path(), rearPort.path("device"))))
                .map(place -> "the front port " + place + ", which is not part of this change")
                .findFirst();
    }

    /** Whether an interface of one of these devices is from a template. */
    boolean isTemplated(List<JsonNode> devices, JsonNode port) throws BackendException {
        for (JsonNode device : devices) {
            if (NetBoxApi.id(device) == NetBoxApi.id(port.path("device"))) {
                return names("interface", device).contains(port.path("name").asText());
            }
        }
        return false;
    }

    private Set<String> names(String kind, JsonNode device) throws BackendException {
        long type = NetBoxApi.id(device.path("device_type"));
        Set<String> names = templates.get(kind + type);
        if (names == null) {
            names = api.list("dcim/" + kind + "-templates/", "device_type_id", List.of(type)).stream()
                    .map(template -> template.path("name").asText())
                    .collect(Collectors.toSet());
            templates.put(kind + type, names);
        }
        return names;
    }
}
