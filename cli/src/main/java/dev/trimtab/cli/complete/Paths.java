package dev.trimtab.cli.complete;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.client.Schemas;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.RefusedException;
import dev.trimtab.contract.targets.TargetsApi;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Paths of one target, as far as they are typed: names come from its model, and the values of keys from its configuration. */
final class Paths {
    /** The list, the keys that are typed, the key at the cursor, and the begin of its value. */
    private static final Pattern IN_KEY =
            Pattern.compile("(.*?/?)((?:\\[(?:[^\\]\\\\]|\\\\.)*\\])*)\\[([^\\]=]*)(?:=((?:[^\\]\\\\]|\\\\.)*))?");
    /** How often the only way on is gone by itself. */
    private static final int STEPS_MAX = 8;

    private final ApiClient api;
    private final String target;
    private final Schemas schemas;

    Paths(ApiClient api, String target) {
        this.api = api;
        this.target = target;
        schemas = Schemas.of(api, target);
    }

    /** Where there is one way to go on only, those after it. */
    List<Candidate> startingWith(String typed) {
        List<Candidate> found = next(typed);
        for (int i = 0; i < STEPS_MAX && found.size() == 1 && !found.getFirst().whole(); i++) {
            List<Candidate> further = next(found.getFirst().word());
            if (further.isEmpty()) {
                return found;
            }
            found = further;
        }
        return found;
    }

    private List<Candidate> next(String typed) {
        Matcher key = IN_KEY.matcher(typed);
        if (key.matches()) {
            return values(key.group(1), key.group(2), key.group(3), key.group(4) == null ? "" : key.group(4));
        }
        int end = parentEnd(typed);
        String parent = typed.substring(0, end);
        String name = typed.substring(end).replaceFirst("^/", "");
        return names(parent, name);
    }

    /** Where the part of the path ends in which the name at the cursor is looked for. */
    private static int parentEnd(String typed) {
        return typed.endsWith("]") ? typed.length() : lastSlash(typed);
    }

    /** The last slash that is in no key. */
    private static int lastSlash(String typed) {
        int last = 0;
        boolean inKey = false;
        for (int i = 0; i < typed.length(); i++) {
            char c = typed.charAt(i);
            if (c == '\\') {
                i++;
            } else if (inKey || c == '[') {
                inKey = c != ']';
            } else if (c == '/') {
                last = i;
            }
        }
        return last;
    }

    private List<Candidate> names(String parent, String begin) {
        JsonNode schema = schemas.at(new ConfigPath(parent));
        JsonNode node = schema.has("items") ? schema.path("items") : schema;
        List<Candidate> found = new ArrayList<>();
        node.path("properties").properties().forEach(child -> {
            if (child.getKey().startsWith(begin)) {
                found.add(named(parent + "/" + child.getKey(), child.getValue()));
            }
        });
        return found;
    }

    private static Candidate named(String path, JsonNode schema) {
        return switch (schema.path("x-yang-kind").asText()) {
            case "list" ->
                schema.has("x-yang-key") ? Candidate.begin(path + "[" + keys(schema)[0] + "=") : Candidate.whole(path);
            case "container" -> Candidate.begin(path + "/");
            default -> Candidate.whole(path);
        };
    }

    private static String[] keys(JsonNode schema) {
        return schema.path("x-yang-key").asText().split(" ", -1);
    }

    private List<Candidate> values(String list, String before, String key, String begin) {
        String[] keys = keys(schemas.at(new ConfigPath(list)));
        var typed = new ConfigPath(list + before).elements().getLast().keys();
        JsonNode entries = entries(new ConfigPath(list));
        List<Candidate> found = new ArrayList<>();
        for (JsonNode entry : entries) {
            String value = entry.path(key).asText().replaceAll("[\\]\\\\]", "\\\\$0");
            boolean same = typed.entrySet().stream()
                    .allMatch(each -> entry.path(each.getKey()).asText().equals(each.getValue()));
            if (same && value.startsWith(begin)) {
                String path = list + before + "[" + key + "=" + value + "]";
                found.add(
                        typed.size() + 1 == keys.length
                                ? Candidate.whole(path)
                                : Candidate.begin(path + "[" + keys[typed.size() + 1] + "="));
            }
        }
        return found.stream().distinct().toList();
    }

    /** None where what the list is in does not exist yet. */
    private JsonNode entries(ConfigPath list) {
        try {
            return Call.at(TargetsApi.GET_DATA, target, list).query("depth", 1).json(api);
        } catch (RefusedException _) {
            return MissingNode.getInstance();
        }
    }
}
