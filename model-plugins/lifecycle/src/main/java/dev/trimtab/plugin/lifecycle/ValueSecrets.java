package dev.trimtab.plugin.lifecycle;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.documents.HelmValues;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import dev.trimtab.model.secret.SecretContent;
import dev.trimtab.model.secret.SecretDocuments;
import dev.trimtab.model.secret.SecretDocuments.Found;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the secrets among those of Helm's values that are not given as secrets: in {@code values-yaml}, {@code text} and {@code json}. */
public final class ValueSecrets implements SecretContent {
    private static final String FILE = "values-yaml";
    private static final List<String> OF_VALUES = List.of("text", "json");
    private static final Pattern DOT = Pattern.compile("(?<!\\\\)\\.");
    private static final int NAMED_MAX = 5;
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A file may have a megabyte, and each reader asks about it. */
    private static final Map<String, Boolean> FILES = Collections.synchronizedMap(new WeakHashMap<>());

    @Override
    public Set<String> leaves() {
        return Stream.concat(Stream.of(FILE), OF_VALUES.stream())
                .map("trimtab-lifecycle:"::concat)
                .collect(Collectors.toSet());
    }

    @Override
    public boolean hasSecret(String leaf, String key, String text) {
        return leaf.equals(FILE)
                ? FILES.computeIfAbsent(text, _ -> in(leaf, "", text).findAny().isPresent())
                : in(leaf, key, text).findAny().isPresent();
    }

    /** Whether the value at a path is a secret, or may be one. For an import, which nobody can ask. */
    public static boolean mayBeIn(String path, JsonNode value) {
        return !find(path, value).isEmpty();
    }

    /**
     * Refuses the secrets that a change adds to an entry. One that the entry has already may stay.
     *
     * @param before the entry before the change; a missing node if it is new
     */
    static List<Violation> check(Path place, JsonNode before, JsonNode entry) {
        Set<Found> added = in(entry);
        if (!added.isEmpty()) {
            added.removeAll(in(before));
        }
        String paths =
                added.stream().map(Found::path).distinct().limit(NAMED_MAX).collect(Collectors.joining(", "));
        return added.isEmpty()
                ? List.of()
                : List.of(new Violation(
                        place,
                        "password-in-values",
                        null,
                        "A secret is at " + paths + " in the Helm values, and would reach Git as plain text."
                                + " Give it in the list value, with the leaf secret for a string, or the leaf"
                                + " secret-json for a list, a map or a number. Do that also if it only looks like a secret.",
                        null));
    }

    private static Set<Found> in(JsonNode entry) {
        Set<Found> found = new LinkedHashSet<>();
        entry.findValuesAsText(FILE).forEach(file -> in(FILE, "", file).forEach(found::add));
        for (String leaf : OF_VALUES) {
            entry.findParents(leaf).stream()
                    .flatMap(value -> in(
                            leaf, value.path("path").asText(), value.path(leaf).asText()))
                    .forEach(found::add);
        }
        return found;
    }

    private static Stream<Found> in(String leaf, String path, String text) {
        return find(path, parsed(leaf, text)).stream().filter(Found::isSure);
    }

    /** A text that cannot be read counts as a string. Other rules refuse it. */
    private static JsonNode parsed(String leaf, String text) {
        try {
            return switch (leaf) {
                case FILE -> HelmValues.read(text);
                case "json" -> JSON.readTree(text);
                default -> JSON.getNodeFactory().textNode(text);
            };
        } catch (IllegalArgumentException | JsonProcessingException _) {
            return JSON.getNodeFactory().textNode(text);
        }
    }

    private static List<Found> find(String path, JsonNode value) {
        List<String> names = path.isEmpty() ? List.of() : List.of(DOT.split(path));
        return SecretDocuments.in(names, JSON.convertValue(value, Object.class));
    }
}
