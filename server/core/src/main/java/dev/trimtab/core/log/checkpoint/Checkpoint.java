package dev.trimtab.core.log.checkpoint;

import dev.trimtab.core.log.Base;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The metadata of a checkpoint: the state of the log after one transaction, without the configurations.
 *
 * @param transaction the last one that is in it
 * @param id of that transaction's append: it tells whether the checkpoint belongs to a log
 * @param held revisions of which the backends may hold something, when it was made
 * @param earlier the configurations of those that are older than the target's own; one may be missing because nobody needs it
 * @param removed where the revisions of targets that are gone go on
 * @param keys the oldest first
 * @param erasure number of the newest erasure before it; none of its configurations has what was erased until then
 */
public record Checkpoint(
        long transaction,
        UUID id,
        List<SavedTarget> targets,
        Map<TargetId, Set<Revision>> held,
        List<SavedTarget> earlier,
        Map<TargetId, Base> removed,
        List<UsedKey> keys,
        long erasure) {
    public Checkpoint {
        targets = List.copyOf(targets);
        held = Map.copyOf(held);
        earlier = List.copyOf(earlier);
        removed = Map.copyOf(removed);
        keys = List.copyOf(keys);
    }

    /** Whether everything that the backends may hold by now is in it, or comes after it. */
    public boolean has(Map<TargetId, Set<Revision>> heldNow) {
        return targets.stream()
                .allMatch(saved -> heldNow.getOrDefault(saved.target(), Set.of()).stream()
                        .allMatch(revision -> revision.compareTo(saved.base().revision()) >= 0
                                || held.getOrDefault(saved.target(), Set.of()).contains(revision)));
    }
}
