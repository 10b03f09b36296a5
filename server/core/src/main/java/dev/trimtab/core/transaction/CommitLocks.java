package dev.trimtab.core.transaction;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.command.TargetLockedException;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Locks the targets of a commit that has to be confirmed, and refuses other changes of them. Thread-safe. See ADR 80. */
final class CommitLocks implements AdmissionCheck {
    private final ConfigStore store;
    private final Authorizer authorizer;

    /** Targets that have had a lock since this node leads. Changes of the others cost nothing here. */
    private final Set<TargetId> everLocked = ConcurrentHashMap.newKeySet();

    CommitLocks(ConfigStore store, Authorizer authorizer) {
        this.store = store;

        this.authorizer = authorizer;
    }

    /** Takes over the locks of the leader before. */
    void lead() {
        CommitRecord.all(store)
                .forEach(stored -> everLocked.addAll(stored.commit().locked()));
    }

    @Override
    public Check place() {
        return Check.LOCK;
    }

    @Override
    public Verdict check(Write write) {
        Command command = write.command();
        Confirmation confirmation = command.confirmation();
        if (confirmation == null && everLocked.isEmpty()) {
            return Verdict.ALLOW;
        }
        NavigableSet<TargetId> wanted = wanted(write);
        Set<String> ending = command.records().stream().map(RecordChange::key).collect(Collectors.toSet());
        List<TargetId> contested = wanted.stream()
                .filter(target -> everLocked.contains(target) && !ending.contains(Confirmation.LOCKS + target.value()))
                .toList();
        if (write.source().is(Trait.STOPS)
                && confirmation == null
                && (!write.changesSystem() || leavesUndoPossible(write))) {
            return Verdict.ALLOW;
        }
        contested.forEach(target -> requireUnlocked(command.principal(), target));
        if (command.dryRun()) {
            return Verdict.ALLOW;
        }
        // A lock may be on its way to the log. Then the store refuses this command, and it is checked again.
        NavigableSet<TargetId> locked = confirmation == null ? new TreeSet<>() : lockable(write, wanted);
        List<RecordChange> records =
                new ArrayList<>(confirmation == null ? List.of() : lock(write, confirmation, locked));
        contested.stream()
                .filter(target -> !locked.contains(target))
                .map(target -> CommitRecord.locks(store).change(target.value(), Optional.empty(), Optional.empty()))
                .forEach(records::add);
        return new Verdict.Allow(records);
    }

    /** A target that gets only the renderer's output is locked only by an author who may write to it. Others share it. */
    private NavigableSet<TargetId> lockable(Write write, NavigableSet<TargetId> wanted) {
        NavigableSet<TargetId> locked = new TreeSet<>(wanted);
        write.parts().forEach((target, part) -> {
            if (part.change().isOnlyRendered()
                    && !authorizer
                            .decide(write.command().principal(), Action.WRITE, target)
                            .allowsAnything()) {
                locked.remove(target);
            }
        });
        return locked.isEmpty() ? wanted : locked;
    }

    /** A stop in {@code system} passes a lock, unless the waiting commit has changed the same place: it could then not be undone. */
    private boolean leavesUndoPossible(Write stop) {
        List<Edit> edits = stop.parts().values().stream()
                .flatMap(part -> part.edits().stream())
                .toList();
        return CommitRecord.of(TargetId.SYSTEM, store)
                .map(stored -> stored.commit()
                        .transaction(store)
                        .map(waiting -> waiting.targets().get(TargetId.SYSTEM))
                        .map(TargetChange::edits)
                        .orElse(List.of()))
                .filter(waiting -> waiting.stream()
                        .noneMatch(theirs -> edits.stream()
                                .anyMatch(own -> theirs.path().contains(own.path())
                                        || own.path().contains(theirs.path()))))
                .isPresent();
    }

    void requireUnlocked(Principal principal, TargetId target) {
        CommitRecord.of(target, store).map(CommitRecord.Stored::commit).ifPresent(commit -> {
            throw new TargetLockedException(
                    target,
                    maySee(principal, target)
                            ? "target " + target + " is locked: commit '" + commit.id() + "' of " + commit.author()
                                    + " waits for confirmation until "
                                    + commit.deadline().truncatedTo(ChronoUnit.SECONDS)
                                    + "; confirm or cancel it first"
                            : "a target of this change is locked by a commit that waits for confirmation");
        });
    }

    /** Whether the principal may know of a commit that locks the target. */
    boolean maySee(Principal principal, TargetId target) {
        return authorizer.decide(principal, Action.READ, target).allowsAnything()
                || authorizer.decide(principal, Action.WRITE, target).allowsAnything();
    }

    private List<RecordChange> lock(Write write, Confirmation confirmation, NavigableSet<TargetId> wanted) {
        if (wanted.isEmpty()) {
            return List.of();
        }
        everLocked.addAll(wanted);
        TargetId anchor =
                wanted.stream().filter(write.parts()::containsKey).findFirst().orElseGet(wanted::first);
        Candidate.Part part = write.parts().get(anchor);
        long revision = part == null ? 0 : part.baseSnapshot().nextRevision().value();
        String author = write.command().principal().subject();
        Instant deadline = write.time().plus(confirmation.within());
        Set<TargetId> unchanged = Sets.difference(
                wanted, Sets.union(write.parts().keySet(), write.modelChanges().keySet()));
        Map<TargetId, Long> unlocked = Map.copyOf(Maps.transformValues(
                Maps.filterKeys(write.parts(), target -> !wanted.contains(target)),
                other -> other.baseSnapshot().nextRevision().value()));
        return new CommitRecord(
                        confirmation.id(),
                        author,
                        write.time(),
                        deadline,
                        anchor,
                        revision,
                        wanted,
                        unchanged,
                        unlocked,
                        null)
                .creation(store);
    }

    /** The targets that a command writes to, changes, adds, removes or gives another model. */
    private NavigableSet<TargetId> wanted(Write write) {
        NavigableSet<TargetId> wanted = new TreeSet<>(write.parts().keySet());
        // A client's write is refused even if it changes nothing. The server's own is not: the plugin folder repeats
        // itself at each start.
        if (write.command().confirmation() != null || write.source().is(Trait.INTERACTIVE)) {
            write.command().operations().stream()
                    .filter(operation -> !(operation instanceof Operation.Require))
                    .forEach(operation -> wanted.add(operation.target()));
        }
        wanted.addAll(write.modelChanges().keySet());
        return wanted;
    }
}
