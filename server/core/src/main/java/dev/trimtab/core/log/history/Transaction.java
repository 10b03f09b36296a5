package dev.trimtab.core.log.history;

import com.google.common.collect.Maps;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Actor;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.IdempotencyKey;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A committed transaction, as the history shows it.
 *
 * @param index place in the log, from 1
 * @param time when the server proposed it
 * @param principal subject of who made it
 * @param account as in {@link Actor}
 * @param comment why; empty when nothing was said
 * @param idempotencyKey with what it stands for
 * @param targets what it changed, by target in the order of their names
 * @param unchanged the targets that its author wrote to without a change; only kept with a comment
 */
public record Transaction(
        long index,
        Instant time,
        String principal,
        @Nullable String account,
        String comment,
        IdempotencyKey idempotencyKey,
        Map<TargetId, TargetChange> targets,
        Set<TargetId> unchanged) {
    public Transaction {
        targets = Collections.unmodifiableMap(new TreeMap<>(targets));
    }

    /** One whose author has no account at an identity provider. */
    public Transaction(
            long index,
            Instant time,
            String principal,
            String comment,
            IdempotencyKey idempotencyKey,
            Map<TargetId, TargetChange> targets) {
        this(index, time, principal, null, comment, idempotencyKey, targets, Set.of());
    }

    public Actor author() {
        return new Actor(principal, account);
    }

    /**
     * The comment for a reader of some targets. It is empty unless those are all that the author has written to, since it can speak of any of
     * them. The output of services does not count: the author need not know where that goes.
     */
    public String commentFor(Predicate<TargetId> isReadable) {
        Map<TargetId, TargetChange> own = Maps.filterValues(targets, change -> !change.isOnlyRendered());
        return comment.isEmpty()
                        || Stream.concat((own.isEmpty() ? targets : own).keySet().stream(), unchanged.stream())
                                .allMatch(isReadable)
                ? comment
                : "";
    }

    /** The comment for a user. The target {@code system} has the entries of all tenants, so there each edit has to be readable. */
    public String commentFor(Principal reader, Authorizer authorizer, EarlierTargets earlier) {
        return commentFor(target -> {
            PolicyDecision decision = authorizer.decide(reader, Action.READ, target);
            return target.equals(TargetId.SYSTEM)
                    ? Objects.requireNonNull(targets.get(target)).edits().stream()
                            .map(Edit::path)
                            .allMatch(decision::allows)
                    : decision.allowsAnything()
                            && (earlier.addedBy(target) <= index || EarlierTargets.areShownTo(reader, authorizer));
        });
    }

    public Transaction commented(String other) {
        return new Transaction(index, time, principal, account, other, idempotencyKey, targets, unchanged);
    }

    /** The same, once its place is known. */
    public Transaction at(long place) {
        return new Transaction(place, time, principal, account, comment, idempotencyKey, targets, unchanged);
    }

    /** Its changes of some targets. */
    public Transaction only(Predicate<TargetId> isKept) {
        return new Transaction(
                index,
                time,
                principal,
                account,
                comment,
                idempotencyKey,
                Maps.filterKeys(targets, isKept::test),
                unchanged);
    }

    /** The same, saying where something was changed and not what. */
    public Transaction withoutEdits() {
        Map<TargetId, TargetChange> bare = new TreeMap<>();
        targets.forEach((target, change) -> bare.put(
                target, new TargetChange(change.model(), change.revision(), List.of()).with(change.lineage())));
        return new Transaction(index, time, principal, account, comment, idempotencyKey, bare, unchanged);
    }

    /** The revision each target came to. */
    public Map<TargetId, Revision> revisions() {
        Map<TargetId, Revision> revisions = new TreeMap<>();
        targets.forEach((target, change) -> revisions.put(target, change.revision()));
        return revisions;
    }
}
