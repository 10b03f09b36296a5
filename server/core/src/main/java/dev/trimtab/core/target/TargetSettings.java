package dev.trimtab.core.target;

import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * One entry of {@code /system/targets/target}.
 *
 * @param backends how to reach each backend, by its name; none for a target whose intended configuration is all there is
 */
public record TargetSettings(TargetId target, ModelId model, Map<String, ConnectionSettings> backends) {
    public TargetSettings {
        backends = Collections.unmodifiableSortedMap(new TreeMap<>(backends));
    }

    /** Whether its configuration only follows its device. */
    public boolean isObserved() {
        return backends.values().stream().anyMatch(ConnectionSettings::isObserved);
    }
}
