package dev.trimtab.api.platform;

import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tells the alarms and the broken compliance rules of targets, without access control. Thread-safe. */
public interface Faults {
    /**
     * An alarm, or a violation of a compliance rule.
     *
     * @param name the alarm's type, or the name of the rule
     * @param qualifier tells alarms of one type and place apart
     * @param rule the entry of the compliance rule in {@code system}; null for an alarm
     */
    record Fault(
            TargetId target,
            String path,
            String name,
            String qualifier,
            String state,
            @Nullable Path rule) {}

    /** The faults at one moment. They are not {@code isComplete} while a source of alarms has not been checked lately. */
    record Found(List<Fault> faults, boolean isComplete) {}

    Found at(Set<TargetId> targets);

    /** Whether an alarm's type or a compliance rule has this name. */
    boolean has(String name);
}
