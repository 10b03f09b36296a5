package dev.trimtab.core.transaction;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Origin;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.WriteCheck;
import dev.trimtab.core.catalog.TargetCatalog;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetLockedException;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.store.RecordStore;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.core.target.Targets;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Locks the targets of a commit that has to be confirmed, and refuses other changes of them. Thread-safe. See ADR 80. */
final class CommitLocks implements WriteCheck {
    private final RecordStore store;
    private final Targets targets;
    private final Authorizer authorizer;

    /** Targets that have had a lock since this node leads. Changes of the others cost nothing here. */
    private final Set<TargetId> everLocked = ConcurrentHashMap.newKeySet();

    CommitLocks(RecordStore store, Targets targets, Authorizer authorizer) {
        this.store = store;
        this.targets = targets;
        this.authorizer = authorizer;
    }

    /** Takes over the locks of the leader before. */
    void lead() {
        CommitRecord.all(store)
                .forEach(stored -> everLocked.addAll(stored.commit().locked()));
    }

    @Override
    public List<RecordChange> check(WriteCheck.Write write) {
        Command command = write.command();
        Confirmation confirmation = command.confirmation();
        if (command.dryRun()
                || (confirmation == null && everLocked.isEmpty())
                || Canonicalization.isBy(command.principal())) {
            return List.of();
        }
        NavigableSet<TargetId> wanted = wanted(write);
        List<TargetId> contested = wanted.stream().filter(everLocked::contains).toList();
        contested.forEach(target -> requireUnlocked(command.principal(), target));
        if (confirmation != null) {
            return lock(write, confirmation, wanted);
        }
        // A lock may be on its way to the log. Then the store refuses this command, and it is checked again.
        return contested.stream()
                .map(target -> new RecordChange(CommitRecord.lockKey(target), RecordChange.ABSENT, Optional.empty()))
                .toList();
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

    private List<RecordChange> lock(WriteCheck.Write write, Confirmation confirmation, NavigableSet<TargetId> wanted) {
        if (wanted.isEmpty()) {
            return List.of();
        }
        everLocked.addAll(wanted);
        TargetId anchor =
                wanted.stream().filter(write.parts()::containsKey).findFirst().orElseGet(wanted::first);
        Candidate.Part part = write.parts().get(anchor);
        long revision =
                part == null ? 0 : part.ground().base().revision().next().value();
        String author = write.command().principal().subject();
        Instant deadline = write.time().plus(confirmation.within());
        return new CommitRecord(confirmation.id(), author, deadline, anchor, revision, wanted).creation();
    }

    /** The targets that a command writes to, changes, adds, removes or gives another model. */
    private NavigableSet<TargetId> wanted(WriteCheck.Write write) {
        NavigableSet<TargetId> wanted = new TreeSet<>(write.parts().keySet());
        // A client's write is refused even if it changes nothing. The server's own is not: the plugin folder repeats
        // itself at each start.
        if (write.command().confirmation() != null
                || !write.command().principal().origin().equals(Origin.SERVER)) {
            write.command().operations().stream()
                    .filter(operation -> !(operation instanceof Operation.Require))
                    .forEach(operation -> wanted.add(operation.target()));
        }
        Candidate.Part system = write.parts().get(TargetId.SYSTEM);
        if (system != null) {
            var catalog = new TargetCatalog(system.tree().served());
            NormalizedNode after = system.tip().getRootNode().dataAfter();
            Set<TargetId> known =
                    targets.all().stream().map(view -> view.snapshot().target()).collect(Collectors.toSet());
            catalog.touched(system.edits(), known, after).stream()
                    .filter(target -> !catalog.find(target, write.system())
                            .map(TargetSettings::model)
                            .equals(catalog.find(target, after).map(TargetSettings::model)))
                    .forEach(wanted::add);
        }
        return wanted;
    }
}
