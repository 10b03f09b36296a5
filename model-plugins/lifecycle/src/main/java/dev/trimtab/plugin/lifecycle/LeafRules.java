package dev.trimtab.plugin.lifecycle;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.documents.HelmValues;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the leaves whose syntax no YANG pattern describes. */
final class LeafRules {
    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);

    private static final Pattern SET_SYNTAX = Pattern.compile("[\\[,=]");

    /** For each leaf with JSON, the one that takes a string. */
    private static final Map<String, String> STRING_LEAVES = Map.of("json", "text", "secret-json", "secret");

    private LeafRules() {}

    /** @param entries entries of the top-level lists */
    static List<Violation> check(Map<Path, JsonNode> entries) {
        List<Violation> violations = new ArrayList<>();
        entries.forEach((path, entry) -> {
            BiConsumer<String, String> report =
                    (rule, message) -> violations.add(new Violation(path, rule, null, message, null));
            STRING_LEAVES.forEach((leaf, forStrings) -> {
                for (JsonNode value : entry.findParents(leaf)) {
                    if (!isJson(value.path(leaf).asText())) {
                        report.accept(
                                "value-not-json",
                                "The value '" + value.path("path").asText() + "' is not JSON. Use the leaf "
                                        + forStrings + " for a string.");
                    }
                }
            });
            for (String file : entry.findValuesAsText("values-yaml")) {
                try {
                    HelmValues.read(file);
                } catch (IllegalArgumentException e) {
                    report.accept("values-not-yaml", "Helm cannot read the values-yaml: " + e.getMessage() + ".");
                }
            }
            for (String expires : entry.findValuesAsText("expires")) {
                if (instant(expires).isEmpty()) {
                    report.accept("expiry-invalid", "A hold expires at '" + expires + "', which is no date.");
                }
            }
            for (String zone : entry.findValuesAsText("time-zone")) {
                if (!ZoneId.getAvailableZoneIds().contains(zone)) {
                    report.accept("time-zone-unknown", "'" + zone + "' is no IANA time zone such as Europe/Berlin.");
                }
            }
            JsonNode condition = entry.at("/gate/condition/path");
            if (condition.isTextual() && !isPath(condition.asText())) {
                report.accept("gate-path-invalid", "The gate's path '" + condition.asText() + "' is no gNMI path.");
            }
        });
        return violations;
    }

    /**
     * Refuses the paths to which {@code helm --set} gives another meaning than a key. One that an entry has already may stay.
     *
     * @param before the entry before the change; a missing node if it is new
     */
    static List<Violation> checkValuePaths(Path place, JsonNode before, JsonNode entry) {
        Set<String> known = valuePaths(before).collect(Collectors.toSet());
        return valuePaths(entry)
                .distinct()
                .filter(path -> !known.contains(path)
                        && SET_SYNTAX.matcher(path.replaceAll("\\\\.", "")).find())
                .map(path -> new Violation(
                        place,
                        "value-path-unsupported",
                        null,
                        "The path '" + path
                                + "' has a list index, a comma or an equals sign. Give a list as a whole, as json or in values-yaml."
                                + " If the character is part of a key, write a backslash before it.",
                        null))
                .toList();
    }

    private static Stream<String> valuePaths(JsonNode entry) {
        return entry.findValues("value").stream()
                .flatMap(JsonNode::valueStream)
                .filter(value -> value.has("path"))
                .map(value -> value.path("path").asText());
    }

    /** Empty for a text such as February 30, which the YANG type lets pass. */
    static Optional<Instant> instant(String text) {
        try {
            return Optional.of(OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    private static boolean isJson(String text) {
        try {
            return !JSON.readTree(text).isMissingNode();
        } catch (JsonProcessingException _) {
            return false;
        }
    }

    private static boolean isPath(String text) {
        try {
            return !Path.parse(text).isRoot();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
