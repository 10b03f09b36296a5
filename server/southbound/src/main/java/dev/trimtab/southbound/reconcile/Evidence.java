package dev.trimtab.southbound.reconcile;

import com.google.common.collect.Maps;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.LeftBehind;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.state.StateReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a device showed of a change that it had confirmed.
 *
 * @param differing the nodes that it has otherwise than they were sent
 * @param unknown the nodes that it does not show, or whose values cannot be read
 * @param leftBehind the deleted nodes that it has, or may have
 */
record Evidence(List<Path> differing, List<Path> unknown, Map<Path, LeftBehind> leftBehind) {
    static final Evidence NONE = new Evidence(List.of(), List.of(), Map.of());

    Evidence and(Evidence later) {
        Map<Path, LeftBehind> all = new LinkedHashMap<>(leftBehind);
        all.putAll(later.leftBehind);
        return new Evidence(
                Stream.concat(differing.stream(), later.differing.stream()).toList(),
                Stream.concat(unknown.stream(), later.unknown.stream()).toList(),
                all);
    }

    /** The part that is about the edits of one transaction. */
    Evidence about(List<Path> touched) {
        Predicate<Path> isTouched = node -> touched.stream().anyMatch(edit -> Nodes.overlap(node, edit));
        return new Evidence(
                differing.stream().filter(isTouched).toList(),
                unknown.stream().filter(isTouched).toList(),
                Maps.filterKeys(leftBehind, isTouched::test));
    }

    TargetResult.Status status() {
        return differing.isEmpty() && !leftBehind.containsValue(LeftBehind.KEPT)
                ? TargetResult.Status.APPLIED
                : TargetResult.Status.DIFFERS;
    }

    /** For the transaction; empty if the device has all of it. It names paths and no values, which a reader may have no right to. */
    String remark() {
        List<String> parts = new ArrayList<>();
        if (!differing.isEmpty()) {
            parts.add("the device shows another value or order at " + StateReport.listed(differing));
        }
        for (LeftBehind why : LeftBehind.values()) {
            List<Path> nodes =
                    List.copyOf(Maps.filterValues(leftBehind, why::equals).keySet());
            if (!nodes.isEmpty()) {
                parts.add(why.words() + ": " + StateReport.listed(nodes));
            }
        }
        if (!unknown.isEmpty()) {
            parts.add(StateReport.NOT_SHOWN + StateReport.listed(unknown));
        }
        return (status() == TargetResult.Status.DIFFERS ? TargetResult.NOT_AS_SENT : "") + String.join("; ", parts);
    }
}
