package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The kinds of keys in the model, and how each is made of a name in NetBox. Source: ADR 100. */
enum Names {
    SITE("[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?", "[^a-z0-9]+", 40),
    HOST("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?", "[^a-z0-9]+", 63),
    LABEL("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}", "[^A-Za-z0-9_.]+", 64),
    PORT("[A-Za-z0-9][A-Za-z0-9_.:/-]{0,63}", "[^A-Za-z0-9_.:/]+", 64);

    private final String valid;
    private final String invalidPart;
    private final int lengthMax;

    Names(String valid, String invalidPart, int lengthMax) {
        this.valid = valid;
        this.invalidPart = invalidPart;
        this.lengthMax = lengthMax;
    }

    boolean isKey(String name) {
        return name.matches(valid);
    }

    /** A key that looks like the name, and ends with the suffix. */
    String derive(String name, String suffix) {
        String plain = Normalizer.normalize(name, Normalizer.Form.NFKD).replaceAll("\\p{M}", "");
        String key = (this == SITE || this == HOST ? plain.toLowerCase(Locale.ROOT) : plain)
                .replaceAll(invalidPart, "-")
                .replaceFirst("^[^A-Za-z0-9]+", "");
        key = key.substring(0, Math.min(key.length(), lengthMax - suffix.length()))
                .replaceFirst("-$", "");
        return (key.isEmpty() ? "unnamed" : key) + suffix;
    }

    /** The name itself, or a derived key, that is not taken yet. It is taken afterwards. */
    String free(String name, Set<String> taken) {
        String key = isKey(name) ? name : derive(name, "");
        for (int number = 2; !taken.add(key); number++) {
            key = derive(name, "-" + number);
        }
        return key;
    }

    /** What NetBox calls the object of a list entry; empty for a device without a name. */
    static String inNetBox(JsonNode entry) {
        return entry.path("unnamed").asBoolean()
                ? ""
                : entry.path("display-name").asText(entry.path("name").asText()).strip();
    }

    /** The key of the entry that a nested object stands for, or its name if there is none. Null if that cannot be told. */
    static @Nullable JsonNode keyOf(List<ConfigNode> entries, JsonNode nested) {
        if (!nested.isObject()) {
            return NullNode.getInstance();
        }
        String name = nested.path("name").asText("");
        List<String> keys = entries.stream()
                .filter(entry -> inNetBox(entry.subtree()).equals(name))
                .map(entry -> entry.key("name"))
                .distinct()
                .toList();
        return name.isEmpty() || keys.size() > 1 ? null : TextNode.valueOf(keys.isEmpty() ? name : keys.getFirst());
    }
}
