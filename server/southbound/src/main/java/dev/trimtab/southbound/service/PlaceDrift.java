package dev.trimtab.southbound.service;

import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.service.BackendDrift.VisibleDrift;
import dev.trimtab.southbound.state.StateReport;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A target's drift at the places that some operations write, as one principal may see it.
 *
 * @param unmanaged the entries that an operation deletes, and that only the device has
 * @param unknown why some of the places could not be compared; empty if all could
 */
public record PlaceDrift(TargetId target, List<Edit> edits, List<Path> unmanaged, String unknown) {
    static PlaceDrift unknown(TargetId target, String reason) {
        return new PlaceDrift(target, List.of(), List.of(), reason);
    }

    static PlaceDrift of(TargetId target, WrittenPlaces places, List<VisibleDrift> all, List<Path> unmanaged) {
        List<Edit> edits = all.stream()
                .flatMap(one -> one.edits().stream())
                .filter(places::contains)
                .distinct()
                .toList();
        return new PlaceDrift(
                target,
                edits,
                unmanaged.stream()
                        .filter(entry ->
                                edits.stream().noneMatch(edit -> edit.path().contains(entry)))
                        .toList(),
                all.isEmpty()
                        ? "it is not connected yet"
                        : all.stream()
                                .map(one -> whyUnknown(one, places))
                                .filter(reason -> !reason.isEmpty())
                                .distinct()
                                .collect(Collectors.joining("; ")));
    }

    private static String whyUnknown(VisibleDrift drift, WrittenPlaces places) {
        if (drift.checked().isEmpty()) {
            return drift.reason().isEmpty() ? "a backend could not be compared" : drift.reason();
        }
        if (drift.isCut()) {
            return "it has more differences than one comparison lists";
        }
        List<Path> hidden = drift.unknown().stream().filter(places::contains).toList();
        return hidden.isEmpty() ? "" : StateReport.notShown(hidden);
    }

    boolean hasFindings() {
        return !edits.isEmpty() || !unmanaged.isEmpty() || !unknown.isEmpty();
    }
}
