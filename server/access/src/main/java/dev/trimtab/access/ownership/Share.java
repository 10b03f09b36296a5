package dev.trimtab.access.ownership;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One owner's part in a value.
 *
 * @param why a phrase for people
 * @param details the same for programs, by the names that the API has for them
 */
public record Share(Owner owner, String why, Map<String, Object> details) {
    public Share(Owner owner, String why) {
        this(owner, why, Map.of());
    }

    /** With one more detail, unless that is empty or false. */
    public Share with(String name, Object detail) {
        if (detail.equals("") || detail.equals(false)) {
            return this;
        }
        Map<String, Object> more = new LinkedHashMap<>(details);
        more.put(name, detail);
        return new Share(owner, why, more);
    }
}
