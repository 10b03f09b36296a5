package dev.trimtab.api.sequence;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.engine.validation.ServedModel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Models, and what to do with them.
 *
 * @param upgraded the same models in a release that renders differently
 * @param document has the steps of the {@code setup}, {@code templates} by name, and the choices for each of the {@code variables}
 */
public record Scenario(String name, List<ServedModel> models, List<ServedModel> upgraded, JsonNode document) {
    private static final Pattern VARIABLE = Pattern.compile("\\$([a-z]+(-[a-z]+)*)");

    List<String> setup() {
        return document.path("setup").asText().lines().toList();
    }

    public String template(String template) {
        return document.path("templates").required(template).asText();
    }

    boolean hasVariablesOf(String pattern) {
        return VARIABLE.matcher(pattern)
                .results()
                .allMatch(found -> found.group(1).equals("key")
                        || document.path("variables").has(found.group(1)));
    }

    /** A variable has one value in all of a pattern. {@code $key} is a new key of 128 bits. */
    String expand(String pattern, Random random) {
        Map<String, String> values = new HashMap<>();
        values.put("key", "'%016x%016x'".formatted(random.nextLong(), random.nextLong()));
        String text = pattern;
        while (VARIABLE.matcher(text).find()) {
            text = VARIABLE.matcher(text)
                    .replaceAll(found -> Matcher.quoteReplacement(
                            values.computeIfAbsent(found.group(1), variable -> choose(variable, random))));
        }
        return text;
    }

    private String choose(String variable, Random random) {
        JsonNode choices = document.path("variables").required(variable);
        return choices.path(random.nextInt(choices.size())).asText();
    }

    @Override
    public String toString() {
        return name;
    }
}
