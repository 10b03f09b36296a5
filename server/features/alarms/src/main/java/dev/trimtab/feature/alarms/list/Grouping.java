package dev.trimtab.feature.alarms.list;

import dev.trimtab.core.target.Selector;
import dev.trimtab.core.target.TargetLabels;
import dev.trimtab.model.TargetId;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Groups alarms that have no known common cause, by their type and a label of their targets.
 *
 * @param label empty for no grouping
 * @param values of the label, by target
 */
public record Grouping(String label, Map<TargetId, String> values) {
    public static final Grouping NONE = new Grouping("", Map.of());

    /** An alarm type, and a value of the label; that is empty for targets without it. */
    public record Key(String type, String value) {
        public String id() {
            return type + ":" + value;
        }
    }

    /** With the values among these labels. */
    public Grouping in(TargetLabels labels) {
        return label.isEmpty()
                ? this
                : new Grouping(
                        label,
                        labels.matching(Selector.parse("*"))
                                .collect(Collectors.toMap(
                                        target -> target,
                                        target -> labels.of(target).getOrDefault(label, ""))));
    }

    public Key keyOf(Alarm alarm) {
        return new Key(alarm.id().type(), values.getOrDefault(alarm.id().target(), ""));
    }
}
