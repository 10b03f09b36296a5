package dev.trimtab.southbound.diff;

import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.diff.PriorPositions.Position;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Merges our entries of an ordered list with those of others. An entry stays behind just those that it stands behind, or stood behind
 * before it left, unless its user moves it. A new one comes right before the next of ours, or last. Source: ADR 119.
 */
final class MergedOrder {
    private final List<Match> others;
    private final Map<String, Integer> ranks = new HashMap<>();

    /** How many entries of others stand before each entry that the device has. */
    private final Map<Path, Integer> present = new HashMap<>();

    /** @param onDevice all entries in the device's order */
    MergedOrder(List<Match> others, Collection<Path> onDevice) {
        this.others = others;
        others.forEach(other -> ranks.put(PriorPositions.name(other.instance().path()), ranks.size()));
        int ahead = 0;
        for (Path entry : onDevice) {
            present.put(entry, ahead);
            ahead = Math.max(ahead, ranks.getOrDefault(PriorPositions.name(entry), -1) + 1);
        }
    }

    /**
     * All entries in the order that the device is to have.
     *
     * @throws BackendRefusedException if a returning entry cannot have its position
     */
    List<Match> with(List<Match> ours, Map<Path, Position> returning) throws BackendRefusedException {
        List<Match> all = new ArrayList<>();
        List<Match> fresh = new ArrayList<>();
        int ahead = 0;
        Path returnedLast = null;
        int aheadOfReturned = 0;
        for (Match entry : ours) {
            Path path = entry.instance().path();
            Position earlier = returning.get(path);
            Integer wanted = earlier == null ? present.get(path) : Integer.valueOf(ahead(path, earlier));
            if (wanted == null) {
                fresh.add(entry);
                continue;
            }
            if (wanted < (earlier == null ? aheadOfReturned : ahead)) {
                throw noPosition(earlier == null ? Objects.requireNonNull(returnedLast) : path, wanted);
            }
            if (earlier != null) {
                returnedLast = path;
                aheadOfReturned = wanted;
            }
            all.addAll(others.subList(ahead, Math.max(ahead, wanted)));
            ahead = Math.max(ahead, wanted);
            all.addAll(fresh);
            fresh.clear();
            all.add(entry);
        }
        all.addAll(others.subList(ahead, others.size()));
        all.addAll(fresh);
        return all;
    }

    /** Entries that others have added since come behind it where they can. */
    private int ahead(Path entry, Position earlier) throws BackendRefusedException {
        int ahead = 0;
        for (int i = 0; i < earlier.others().size(); i++) {
            Integer rank = ranks.get(earlier.others().get(i));
            if (rank != null && i < earlier.index()) {
                ahead = Math.max(ahead, rank + 1);
            } else if (rank != null && rank < ahead) {
                throw noPosition(entry, rank);
            }
        }
        return ahead;
    }

    private BackendRefusedException noPosition(Path entry, int other) {
        return new BackendRefusedException(
                entry + " cannot return to its position: an entry would end on the other side of "
                        + others.get(other).instance().path()
                        + ", which only the device has. Move that entry on the device, or add the returning one there by hand");
    }
}
