package dev.trimtab.feature.gitops.plan;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.history.VisibleChanges;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.Failure.FailedPrecondition.Place;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.gitops.authority.AllocatedLeaves;
import dev.trimtab.feature.gitops.authority.Authorities;
import dev.trimtab.feature.gitops.authority.Authority;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.LiveFiles;
import dev.trimtab.feature.gitops.files.Merge;
import dev.trimtab.feature.gitops.files.Operations;
import dev.trimtab.feature.gitops.files.SealingKeys;
import dev.trimtab.feature.gitops.files.TargetFiles;
import dev.trimtab.feature.gitops.files.TargetFolder;
import dev.trimtab.feature.gitops.latch.Observer;
import dev.trimtab.feature.gitops.settings.LatchPolicy;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares files with the configuration, as somebody may see it. Thread-safe. */
public record Planner(
        TransactionService transactions,
        ReadService reads,
        VisibleChanges visible,
        Authorities authorities,
        Observer observer,
        SealingKeys keys) {
    /** The same with other sealing keys. */
    public Planner with(SealingKeys others) {
        return new Planner(transactions, reads, visible, authorities, observer, others);
    }

    /**
     * Makes a plan for the targets that have files. It is not validated yet.
     *
     * @param prunes whether what the files lack is removed
     * @throws FileException with the files that cannot be read
     */
    public SyncPlan plan(Principal principal, Map<TargetId, TargetFolder> folders, boolean prunes) {
        SyncPlan plan = SyncPlan.empty();
        TargetFolder system = folders.get(TargetId.SYSTEM);
        if (system != null
                && (system.hasFiles()
                        || reads.find(principal, Action.READ, TargetId.SYSTEM).isPresent())) {
            add(principal, reads.read(principal, Action.READ, TargetId.SYSTEM), system, prunes, plan);
        }
        Map<TargetId, Optional<TargetSnapshot>> changed = afterSystem(principal, plan);
        List<FileException.Fault> faults = new ArrayList<>();
        folders.forEach((target, folder) -> {
            Optional<VisibleTarget> live = changed.containsKey(target)
                    ? changed.get(target).flatMap(snapshot -> reads.with(principal, snapshot))
                    : reads.find(principal, Action.READ, target);
            try {
                if (live.isPresent() && !target.equals(TargetId.SYSTEM)) {
                    add(principal, live.get(), folder, prunes, plan);
                } else if (live.isEmpty() && folder.hasFiles()) {
                    throw new FileException(
                            target.value(), 0, "there is no such target, and no file in system adds it");
                }
            } catch (FileException e) {
                faults.addAll(e.faults());
            }
        });
        if (!faults.isEmpty()) {
            throw new FileException(faults);
        }
        if (plan.files().isEmpty()) {
            throw new Failure.Malformed(
                            Path.ROOT,
                            "there are no files of a target: expected a folder for each, as export writes them")
                    .asException();
        }
        plan.revisions()
                .keySet()
                .removeIf(target -> reads.find(principal, Action.READ, target).isEmpty());
        return plan;
    }

    /** The targets that the plan's change of {@code system} adds, migrates or removes. */
    public Map<TargetId, Optional<TargetSnapshot>> afterSystem(Principal principal, SyncPlan plan) {
        try {
            return preview(transactions, principal, plan);
        } catch (MistakesException e) {
            throw refusal(plan, e);
        }
    }

    /** The same, with a {@link MistakesException} for what is wrong in {@code system}. */
    public static Map<TargetId, Optional<TargetSnapshot>> preview(
            TransactionService transactions, Principal principal, SyncPlan plan) {
        if (plan.operations().isEmpty()) {
            return Map.of();
        }
        Preview preview = transactions.previews().preview(new Command(principal, plan.operations()));
        List<Mistake> mistakes = Stream.concat(preview.refused().stream(), preview.broken().stream())
                .filter(mistake -> mistake.target().equals(TargetId.SYSTEM))
                .toList();
        if (!mistakes.isEmpty()) {
            throw new MistakesException(mistakes);
        }
        return preview.targets();
    }

    private void add(Principal principal, VisibleTarget target, TargetFolder folder, boolean prunes, SyncPlan plan) {
        LiveFiles.reserveMemory(List.of(target));
        LiveFiles live = authorities.files(target);
        var files = new TargetFiles(live.target(), live.root(), folder, keys);
        if (!folder.hasFiles()) {
            files.requireComplete();
            return;
        }
        List<FileException.Fault> partial = prunes && !live.hidesValues(Path.ROOT) ? files.partial(null) : List.of();
        Authority authority = authorities.of(live.target());
        PolicyDecision writer = visible.authorizer().effective(principal, Action.PROPOSE, live.target());
        AllocatedLeaves allocated = authorities.allocated(live.target());
        List<Path> hidden = live.hiddenEntries();
        var merge = new Merge(place -> {
            if (place.theirs() == null && hidden.stream().anyMatch(place.path()::contains)) {
                plan.notes().kept().add(new Place(live.target(), files.masked(place.path())));
                return Merge.Choice.OURS;
            }
            if (place.theirs() == null && (allocated.has(place.path()) || live.isRenderedOnly(place.path()))) {
                return Merge.Choice.DESCEND;
            }
            if (place.theirs() != null && isUnknown(live, place) && !writer.allows(place.path())) {
                plan.notes().uncompared().add(new Place(live.target(), files.masked(place.path())));
                return Merge.Choice.OURS;
            }
            if (place.theirs() == null && (!prunes || live.isClaimed(place.path()))) {
                plan.notes().kept().add(new Place(live.target(), files.masked(place.path())));
                return prunes ? Merge.Choice.DESCEND : Merge.Choice.OURS;
            }
            if (place.theirs() == null && !partial.isEmpty()) {
                throw new FileException(partial);
            }
            if (place.ours() != null && place.theirs() != null && live.isSecret(place)) {
                plan.notes().secrets().add(new Place(live.target(), files.masked(place.path())));
            }
            return isInsideItsStep(authority, live.target(), place) ? Merge.Choice.OURS : Merge.Choice.THEIRS;
        });
        List<Operation> operations = Operations.ofClient(live, files, merge).all();
        operations.stream()
                .map(Operation::path)
                .distinct()
                .filter(live::hides)
                .forEach(path -> plan.notes().unseen().add(new Place(live.target(), files.masked(path))));
        plan.files().put(live.target(), files);
        plan.operations().addAll(operations);
        if (!operations.isEmpty()) {
            plan.revisions().put(live.target(), target.revision());
        }
    }

    /** Whether the reader cannot tell if the configuration has the value of the files. */
    private static boolean isUnknown(LiveFiles live, Merge.Place place) {
        boolean isMasked = place.ours() != null
                && live.isSecret(place)
                && !live.visible().visibility().reveals(place.path());
        return isMasked || !live.wouldShow(place.path());
    }

    private boolean isInsideItsStep(Authority authority, TargetId target, Merge.Place place) {
        LatchPolicy policy = authority.at(place.path()).latch();
        BigDecimal latched = LatchPolicy.number(place.theirs());
        if (policy == null || latched == null || place.ours() == null) {
            return false;
        }
        try {
            BigDecimal observed = observer.observed(policy, target, place.path());
            return observed != null && policy.side(observed, latched) == 0;
        } catch (FailureException _) {
            return false; // the repository's state tells what is wrong with the policy
        }
    }

    /**
     * What a plan would change, as a dry run tells it to its maker. That Git owns the values, or that a target is locked now, is an objection and no
     * refusal: a plan is made for a merge request too.
     */
    public CommitResult dryRun(Principal principal, SyncPlan plan, Map<TargetId, Lineage> lineages) {
        if (plan.operations().isEmpty()) {
            return new CommitResult(0, Instant.EPOCH, Map.of());
        }
        try {
            CommitResult result = transactions.tryOut(
                    new Command(principal, plan.operations(), "", "", plan.revisions(), true).withLineages(lineages));
            result.requireNoDenialBut(Check.LOCK, Check.OWNERSHIP);
            return result;
        } catch (MistakesException e) {
            throw refusal(plan, e);
        }
    }

    /**
     * A target's part of the {@link #dryRun} without the values of secrets: a plan is saved and passed around. Masked, a changed secret looks
     * like an unchanged one, so each gets an edit of its own.
     */
    public TargetChange shown(Principal principal, SyncPlan plan, TargetId target, TargetChange change) {
        TargetChange masked = visible.of(change, principal, target, Planner::withoutSecrets);
        List<Edit> edits = new ArrayList<>(masked.edits());
        Set<Path> listed = edits.stream().map(Edit::path).collect(Collectors.toSet());
        plan.notes().secrets().stream()
                .filter(secret -> secret.target().equals(target) && !listed.contains(secret.path()))
                .forEach(secret -> edits.add(new Edit.Put(secret.path(), Mask.JSON, Mask.JSON)));
        return new TargetChange(masked.model(), masked.revision(), edits, masked.migrated());
    }

    private static Visibility withoutSecrets(Visibility seen) {
        return new Visibility() {
            @Override
            public boolean visible(Path path) {
                return seen.visible(path);
            }

            @Override
            public boolean seesAllOf(Path path) {
                return seen.seesAllOf(path);
            }
        };
    }

    /** What breaks the model is told with file and line; anything else stays what it is. */
    public static RuntimeException refusal(SyncPlan plan, MistakesException e) {
        return e.failure() instanceof Failure.Invalid || e.failure() instanceof Failure.Malformed
                ? new FileException(plan.faults(e.mistakes()))
                : e;
    }
}
