package dev.trimtab.core.log.history;

import com.google.common.collect.Maps;
import dev.trimtab.core.command.IdempotencyKey;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A committed transaction, as the history shows it.
 *
 * @param index place in the log, from 1
 * @param time when the server proposed it
 * @param principal subject of who made it
 * @param comment why; empty when nothing was said
 * @param idempotencyKey with what it stands for
 * @param targets what it changed, by target in the order of their names
 */
public record Transaction(
        long index,
        Instant time,
        String principal,
        String comment,
        IdempotencyKey idempotencyKey,
        Map<TargetId, TargetChange> targets) {
    public Transaction {
        targets = Collections.unmodifiableMap(new TreeMap<>(targets));
    }

    /** The same, once its place is known. */
    public Transaction at(long place) {
        return new Transaction(place, time, principal, comment, idempotencyKey, targets);
    }

    /** Its changes of some targets. */
    public Transaction only(Predicate<TargetId> isKept) {
        return new Transaction(index, time, principal, comment, idempotencyKey, Maps.filterKeys(targets, isKept::test));
    }

    /** The same, saying where something was changed and not what. */
    public Transaction withoutEdits() {
        Map<TargetId, TargetChange> bare = new TreeMap<>();
        targets.forEach(
                (target, change) -> bare.put(target, new TargetChange(change.model(), change.revision(), List.of())));
        return new Transaction(index, time, principal, comment, idempotencyKey, bare);
    }

    /** The revision each target came to. */
    public Map<TargetId, Revision> revisions() {
        Map<TargetId, Revision> revisions = new TreeMap<>();
        targets.forEach((target, change) -> revisions.put(target, change.revision()));
        return revisions;
    }
}
