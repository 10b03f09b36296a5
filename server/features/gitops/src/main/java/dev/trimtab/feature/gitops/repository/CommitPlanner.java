package dev.trimtab.feature.gitops.repository;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.access.ownership.Overrides;
import dev.trimtab.access.ownership.Owner;
import dev.trimtab.adapter.git.Remote;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.feature.gitops.authority.AllocatedLeaves;
import dev.trimtab.feature.gitops.authority.Authority;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.Layout;
import dev.trimtab.feature.gitops.files.LiveFiles;
import dev.trimtab.feature.gitops.files.Merge;
import dev.trimtab.feature.gitops.files.Operations;
import dev.trimtab.feature.gitops.files.SecretEntries;
import dev.trimtab.feature.gitops.files.TargetFiles;
import dev.trimtab.feature.gitops.files.Values;
import dev.trimtab.feature.gitops.plan.Planner;
import dev.trimtab.feature.gitops.plan.SyncPlan;
import dev.trimtab.feature.gitops.settings.Repositories;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Makes the operations that give the targets of a repository the files of one commit. For one use. */
final class CommitPlanner {
    private static final int CONFLICTS_MAX = 20;

    private final Services services;
    private final RepositorySettings repository;
    private final Remote remote;
    private final Position before;
    private final Checkout checkout;
    private final boolean isWhole;
    private final Set<TargetId> unrestored;
    private final LeftOut leftOut = new LeftOut();
    private final Map<String, Checkout> bases = new HashMap<>();
    private final Set<String> notApplied = new TreeSet<>();
    private final Map<TargetId, Set<Path>> contested = new HashMap<>();
    private Map<TargetId, Optional<TargetSnapshot>> changed = Map.of();
    private int conflicts;

    /** @param isWhole whether all of Git's values are brought back, and not only those that the commit changes */
    CommitPlanner(
            Services services,
            RepositorySettings repository,
            Remote remote,
            Position before,
            Checkout checkout,
            boolean isWhole) {
        this.services = services;
        this.repository = repository;
        this.remote = remote;
        this.before = before;
        this.checkout = checkout;
        this.isWhole = isWhole;
        unrestored = services.unrestored().all().keySet();
    }

    /** The targets that no plan has. Those with bad files are added. */
    LeftOut leftOut() {
        return leftOut;
    }

    /** The places that the commit changes although Trimtab owns them. */
    Set<String> notApplied() {
        return notApplied;
    }

    /** The tops of the files that have such places. */
    Map<TargetId, Set<Path>> contested() {
        return contested;
    }

    /** The targets that were not restored when the work began. */
    Set<TargetId> unrestored() {
        return unrestored;
    }

    /** What the last plan's change of {@code system} makes of the targets. */
    Map<TargetId, Optional<TargetSnapshot>> changed() {
        return changed;
    }

    /** The targets of the repository, with those that only have files. */
    Set<TargetId> targets() {
        Set<TargetId> targets = new TreeSet<>(services.targetsOf(repository));
        checkout.targets().stream()
                .filter(target -> services.isIn(repository, target))
                .forEach(targets::add);
        return targets;
    }

    /** The plan for those of some targets that are not left out. */
    SyncPlan plan(Principal principal, Set<TargetId> targets) throws BackendException {
        SyncPlan plan = SyncPlan.empty();
        changed = Map.of();
        if (targets.contains(TargetId.SYSTEM)) {
            add(TargetId.SYSTEM, present(TargetId.SYSTEM), plan);
        }
        try {
            changed = Planner.preview(services.transactions(), principal, plan);
        } catch (MistakesException e) {
            refused(plan, e.mistakes());
            return plan(principal, targets);
        }
        for (TargetId target : targets) {
            if (!target.equals(TargetId.SYSTEM)) {
                add(target, changed.getOrDefault(target, present(target)), plan);
            }
        }
        for (TargetId target : targets) {
            if (leftOut.has(target) && checkout.hasFiles(target) && migrates(target)) {
                leftOut.add(TargetId.SYSTEM, "target " + target + " gets another model only together with its files");
                return plan(principal, targets);
            }
        }
        return plan;
    }

    /** Leaves out the targets with mistakes. If somebody has changed what the plan rewrites, the next plan has them again. */
    void refused(SyncPlan plan, List<Mistake> mistakes) {
        if (mistakes.stream().noneMatch(mistake -> mistake.failure() instanceof Failure.Conflict)
                || ++conflicts >= CONFLICTS_MAX) {
            leftOut.addRefused(
                    plan, mistakes, Objects.requireNonNull(repository.follow()).role());
        }
    }

    private Optional<TargetSnapshot> present(TargetId target) {
        return services.targets().find(target).map(TargetView::snapshot);
    }

    private boolean migrates(TargetId target) {
        return changed.getOrDefault(target, Optional.empty())
                .flatMap(after -> present(target)
                        .filter(now -> !now.model().id().equals(after.model().id())))
                .isPresent();
    }

    /** Whether a target's files are other than in the commit before. */
    boolean changesFiles(TargetId target) throws BackendException {
        return !base(before.commit).folder(target).hasSameFiles(checkout.folder(target));
    }

    /** Whether a target exists, and has got no commit yet. */
    boolean isFirstSync(TargetId target) {
        return services.targets().find(target).isPresent() && baseOf(target).isEmpty();
    }

    /** The commit that a target has got last; empty if it has got none, whatever an earlier target of its name had. */
    private String baseOf(TargetId target) {
        return unrestored.contains(target) || services.targets().find(target).isEmpty() ? "" : before.base(target);
    }

    private void add(TargetId target, Optional<TargetSnapshot> snapshot, SyncPlan plan) throws BackendException {
        boolean hasFiles = checkout.hasFiles(target);
        if (leftOut.has(target) || (snapshot.isEmpty() && !hasFiles)) {
            return;
        }
        if (snapshot.isEmpty()) {
            leftOut.add(target, "there is no such target");
            return;
        }
        LiveFiles live = services.authorities().files(snapshot.get());
        String baseCommit = baseOf(target);
        TargetFiles files = checkout.files(target, live.root());
        List<FileException.Fault> unread = files.unread();
        if (!unread.isEmpty()) {
            leftOut.add(target, unread);
            return;
        }
        if (!hasFiles) {
            if (!baseCommit.isEmpty() || !(repository.writesBack() || live.isEmpty())) {
                leftOut.add(
                        target,
                        "the target has no files, so it is left as it is; to empty it, keep " + Layout.REST
                                + " with {}");
            }
            return;
        }
        String own =
                target.equals(TargetId.SYSTEM) ? Layout.file(live.root(), Repositories.entry(repository.name())) : "";
        if (!own.isEmpty()
                && baseCommit.isEmpty()
                && files.id(own) == null
                && services.authorities().of(target).isLocked(Repositories.entry(repository.name()))) {
            leftOut.add(
                    target, "following would remove this repository: add its file " + own + ", as export writes it");
            return;
        }
        TargetFiles base = baseCommit.isEmpty() ? null : base(baseCommit).files(target, live.root());
        List<FileException.Fault> partial = files.partial(base);
        if (!partial.isEmpty()) {
            leftOut.add(target, partial);
            return;
        }
        plan.files().put(target, files);
        try {
            Authority authority = services.authorities().of(target);
            boolean aligns = isWhole || base == null || before.behind.containsKey(target.value()) || migrates(target);
            List<Path> deletedSecrets = new ArrayList<>();
            AllocatedLeaves allocated = services.authorities().allocated(target);
            var merge = new Merge(place -> {
                if (place.theirs() == null && allocated.has(place.path())) {
                    return Merge.Choice.OURS;
                }
                Merge.Choice choice = choice(live, authority, place, base == null, aligns);
                if (choice == Merge.Choice.THEIRS
                        && place.theirs() == null
                        && SecretEntries.areUnknownAt(live.root(), place)) {
                    noteNotApplied(live, place.path());
                    return Merge.Choice.OURS;
                }
                if (choice == Merge.Choice.THEIRS && place.theirs() == null && live.isSecret(place)) {
                    deletedSecrets.add(place.path());
                }
                return choice;
            });
            Operations operations = Operations.of(live, base, files, aligns, merge);
            if (base == null) {
                requireSecrets(live, deletedSecrets);
            }
            plan.operations().addAll(operations.conditions());
            plan.operations().addAll(operations.all());
        } catch (FileException e) {
            leftOut.add(target, e.faults());
        }
    }

    /** Earlier releases of the adapter git wrote files without secrets and did not mark them. No commit has removed these secrets. */
    private void requireSecrets(LiveFiles live, List<Path> missing) throws BackendException {
        for (Path secret : missing) {
            String file = live.target() + "/" + Layout.file(live.root(), secret);
            if (remote.wasWrittenByTrimtab(checkout.commit(), file)) {
                throw new FileException(
                        file,
                        0,
                        "it lacks the secret " + SecretKeys.masked(live.root(), secret)
                                + ", and may come from the adapter git. Export the target, or" + " write " + Mask.TEXT
                                + " as the value; a later commit can delete it");
            }
        }
    }

    private void noteNotApplied(LiveFiles live, Path path) {
        notApplied.add(Position.leaf(live.target(), SecretKeys.masked(live.root(), path)));
    }

    private Checkout base(String commit) throws BackendException {
        if (!commit.equals(checkout.commit()) && !bases.containsKey(commit)) {
            bases.put(commit, new Checkout(remote, services.keys(), commit));
        }
        return bases.getOrDefault(commit, checkout);
    }

    /**
     * What the commit has changed counts, and at first what is missing here.
     *
     * @param aligns whether Git's other values count too, where it owns them
     */
    private Merge.Choice choice(
            LiveFiles live, Authority authority, Merge.Place place, boolean isFirst, boolean aligns) {
        Path path = place.path();
        if (authority.override(path).filter(Overrides.Entry::isPause).isPresent()) {
            if (!Values.same(place.base(), place.theirs())) {
                noteNotApplied(live, path);
            }
            return Merge.Choice.OURS;
        }
        if (authority.isLocked(path) && (aligns || !Values.same(place.base(), place.theirs()))) {
            return Merge.Choice.THEIRS;
        }
        if (isFirst) {
            return place.ours() == null ? Merge.Choice.THEIRS : Merge.Choice.DESCEND;
        }
        if (Values.same(place.base(), place.theirs())) {
            return place.ours() == null || authority.override(path).isPresent()
                    ? Merge.Choice.OURS
                    : Merge.Choice.DESCEND;
        }
        if (!authority.at(path).acceptsCommits()) {
            if (place.theirs() != null
                    && place.ours() == null
                    && authority.owners(path).contains(Owner.GIT)) {
                return Merge.Choice.DESCEND;
            }
            noteNotApplied(live, path);
            contested.computeIfAbsent(live.target(), _ -> new HashSet<>()).add(Layout.top(live.root(), path));
            return Merge.Choice.DESCEND;
        }
        JsonNode theirs = place.theirs();
        boolean isOwnLatch =
                theirs != null && theirs.asText().equals(before.proposed.get(Position.leaf(live.target(), path)));
        return isOwnLatch ? Merge.Choice.OURS : Merge.Choice.THEIRS;
    }
}
