package dev.trimtab.plugin.provisioning;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PickedValue;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ports to choose from: for an end of a cable those of its device that have no cable, for an interface those of the device's type. */
final class Ports {

    static final Set<Path> PICKED =
            Protection.paths("/site/cable/a/interface", "/site/cable/b/interface", "/site/device/interface/name");

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String MODULE = "trimtab-provisioning:";
    private static final Set<String> NOT_PHYSICAL = Set.of("lag", "virtual", "bridge");

    private Ports() {}

    /** Sorted by name, with port2 before port10. */
    static Stream<PickedValue> of(Path leaf, String config) {
        JsonNode root = parse(config);
        JsonNode site = entry(root.path(MODULE + "site"), key(leaf, 0));
        if (leaf.elements().get(1).name().equals("device")) {
            return ofType(root, entry(site.path("device"), key(leaf, 1))).map(Ports::picked);
        }
        JsonNode own = entry(site.path("cable"), key(leaf, 1))
                .path(leaf.elements().get(2).name());
        String name = own.path("device").asText();
        Set<String> taken = site.path("cable")
                .valueStream()
                .flatMap(cable -> Stream.of("a", "b")
                        .filter(end -> !cable.path("name").asText().equals(key(leaf, 1))
                                || !end.equals(leaf.elements().get(2).name()))
                        .map(cable::path))
                .filter(end -> end.path("device").asText().equals(name))
                .map(end -> end.path("interface").asText())
                .collect(Collectors.toSet());
        JsonNode device = entry(site.path("device"), name);
        return Stream.concat(
                        ofType(root, device),
                        device.path("interface").valueStream().filter(port -> port.has("type")))
                .filter(port -> !NOT_PHYSICAL.contains(port.path("type").asText()))
                .map(Ports::picked)
                .filter(port -> !taken.contains(port.value()));
    }

    private static Stream<JsonNode> ofType(JsonNode root, JsonNode device) {
        return entry(root.path(MODULE + "device-type"), device.path("type").asText())
                .path("interface")
                .valueStream()
                .sorted(Comparator.comparing(
                                (JsonNode port) -> port.path("name").asText().replaceAll("\\d+", ""))
                        .thenComparingInt(port -> port.path("name").asText().length())
                        .thenComparing(port -> port.path("name").asText()));
    }

    private static PickedValue picked(JsonNode port) {
        return new PickedValue(port.path("name").asText(), port.path("type").asText());
    }

    private static String key(Path leaf, int step) {
        return leaf.elements().get(step).keys().getOrDefault("name", "");
    }

    private static JsonNode entry(JsonNode list, String name) {
        return list.valueStream()
                .filter(entry -> entry.path("name").asText().equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private static JsonNode parse(String config) {
        try {
            return JSON.readTree(config);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("a configuration is no JSON", e);
        }
    }
}
