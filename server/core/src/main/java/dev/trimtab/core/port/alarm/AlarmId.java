package dev.trimtab.core.port.alarm;

import com.google.common.hash.Hashing;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** The key of an alarm. Source: RFC 8632, section 3.4. */
public record AlarmId(Resource resource, String type, String qualifier) {
    public static final String RESOURCE = "resource";
    private static final int QUALIFIER_MAX = 400;

    public AlarmId {
        // As a key in a path, a lone star would stand for every entry.
        qualifier = qualifier.equals(PathElement.ANY) ? "(*)" : Finding.printable(qualifier, QUALIFIER_MAX);
    }

    /** From the keys of a list entry. */
    public static AlarmId of(Map<String, String> keys) {
        return new AlarmId(
                Resource.parse(keys.getOrDefault(RESOURCE, "")),
                keys.getOrDefault("alarm-type-id", ""),
                keys.getOrDefault("alarm-type-qualifier", ""));
    }

    /** As the keys of a list entry. */
    public Map<String, String> keys() {
        return Map.of(RESOURCE, resource.toString(), "alarm-type-id", type, "alarm-type-qualifier", qualifier);
    }

    /** A short name for it, which is the same on every server. */
    public String digest() {
        return Hashing.sha256()
                .hashString(resource + "\n" + type + "\n" + qualifier, StandardCharsets.UTF_8)
                .toString()
                .substring(0, 24);
    }

    public TargetId target() {
        return resource.target();
    }

    @Override
    public String toString() {
        return type + " " + resource + (qualifier.isEmpty() ? "" : " " + qualifier);
    }
}
