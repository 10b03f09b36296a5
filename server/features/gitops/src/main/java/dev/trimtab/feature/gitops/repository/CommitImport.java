package dev.trimtab.feature.gitops.repository;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.git.Remote;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.command.TargetLockedException;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.TargetView;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.feature.gitops.authority.Authority;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.Layout;
import dev.trimtab.feature.gitops.files.LiveFiles;
import dev.trimtab.feature.gitops.files.Merge;
import dev.trimtab.feature.gitops.files.Operations;
import dev.trimtab.feature.gitops.files.TargetFiles;
import dev.trimtab.feature.gitops.files.Values;
import dev.trimtab.feature.gitops.plan.Plan;
import dev.trimtab.feature.gitops.settings.Owner;
import dev.trimtab.feature.gitops.settings.Repositories;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.Path;
import dev.trimtab.model.ProposedChange;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes one transaction of one commit. A target whose files are bad is left out, and the others go on. For one use. */
final class CommitImport {
    private static final int COMMENT_MAX = 1000;
    private static final int NAME_MAX = 100;
    private static final int CONFLICTS_MAX = 20;
    private static final String WAY_OUT =
            "a later commit cannot lift the protection, because it is applied together with the"
                    + " refused one. Revert the commit that destroys, set protected to false in a commit of its own, and then"
                    + " commit the change again";

    private final Services services;
    private final RepositorySettings repository;
    private final Remote remote;
    private final Position before;
    private final Checkout checkout;
    private final boolean isWhole;
    private final Map<String, Checkout> bases = new HashMap<>();
    private final Map<TargetId, List<FileException.Fault>> faults = new TreeMap<>();
    private final Set<String> notApplied = new TreeSet<>();
    private final Map<TargetId, Set<Path>> contested = new HashMap<>();
    private final Set<TargetId> unrestored;
    /** What the commit's change of {@code system} makes of the targets. */
    private Map<TargetId, Optional<TargetSnapshot>> changed = Map.of();

    private final Set<TargetId> guarded = new HashSet<>();
    private @Nullable TargetId only;
    private boolean marksReverts = true;
    private boolean waits;
    private int conflicts;

    /** @param isWhole whether all files are compared, and not only those that the commit changes */
    CommitImport(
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

    /** Gives the commit to one target that is behind. The others, and the place in the branch, stay as they are. */
    CommitImport only(TargetId target) {
        only = target;
        return this;
    }

    /** Leaves targets out, for these reasons. */
    CommitImport without(Map<TargetId, List<FileException.Fault>> reasons) {
        faults.putAll(reasons);
        return this;
    }

    CommitImport markingReverts(boolean marks) {
        marksReverts = marks;
        return this;
    }

    List<FileException.Fault> faults() {
        return faults.values().stream().flatMap(List::stream).toList();
    }

    /** Whether a target was left out for a lock or an open request for approval, which end without another commit. */
    boolean waits() {
        return waits;
    }

    /** The places that the commit changes although Trimtab owns them. */
    Set<String> notApplied() {
        return notApplied;
    }

    /** The tops of the files that have such places. */
    Map<TargetId, Set<Path>> contested() {
        return contested;
    }

    /**
     * Commits the transaction together with the new position, which it gives.
     *
     * @param isNew false if the commit has been applied before, so that its author has no part in this
     */
    Position run(boolean isNew) throws BackendException {
        return carryOut(isNew, false).after();
    }

    /** In place of {@link #run}; changes nothing. */
    Trial tryOut() throws BackendException {
        Map<TargetId, List<DestructiveEffect>> effects =
                carryOut(true, true).effects().stream().collect(Collectors.groupingBy(this::cause));
        return new Trial(effects, faults, guarded);
    }

    private TargetId cause(DestructiveEffect effect) {
        boolean isRemoved = Optional.empty().equals(changed.get(effect.target()));
        return only != null ? only : isRemoved ? TargetId.SYSTEM : effect.target();
    }

    private record Result(Position after, List<DestructiveEffect> effects) {}

    private Result carryOut(boolean isNew, boolean isDryRun) throws BackendException {
        RepositorySettings.Follow follow = Objects.requireNonNull(repository.follow());
        Remote.Commit commit = remote.commit(checkout.commit());
        // With the prefix, no author gets the roles that are bound to a user of the same name.
        String author =
                isNew ? cut(commit.author(), NAME_MAX) + " <" + cut(commit.email(), NAME_MAX) + ">" : repository.name();
        var principal = new Principal(Follower.AUTHOR + author, Set.of(follow.role()), Authority.OF_GIT);
        String id = "\n\nCommit: " + commit.id();
        String comment = cut(
                        isNew ? commit.message().strip() : "Bring the configuration in line with Git",
                        COMMENT_MAX - id.length())
                + id;
        while (true) {
            Plan plan = plan(principal);
            Position after = after(plan);
            if (plan.operations().isEmpty()) {
                if (!isDryRun) {
                    after.save(services.store(), repository.name());
                    restored(plan);
                }
                return new Result(after, List.of());
            }
            try {
                List<RecordChange> records = isDryRun ? List.of() : records(plan, after);
                Command.Undo undo = isNew && marksReverts && reverts(plan) ? Command.Undo.CLAIMED : Command.Undo.NONE;
                CommitResult result = services.transactions()
                        .commit(new Command(
                                principal, plan.operations(), comment, "", Map.of(), isDryRun, records, undo));
                if (!isDryRun) {
                    restored(plan);
                }
                return new Result(after, result.effects());
            } catch (MistakesException e) {
                if (!isOvertaken(e.mistakes())) {
                    refused(plan, e.mistakes());
                }
            } catch (TargetLockedException e) {
                waits = true;
                leaveOut(plan, List.of(e.target()), e.failure());
            } catch (FailureException e) {
                if (e.failure() instanceof Failure.ApprovalRequired required) {
                    waits |= !required.request().isEmpty();
                    leaveOut(plan, required.targets(), required);
                    continue;
                }
                if (!(e.failure() instanceof Failure.Malformed)) {
                    throw e;
                }
                // Too many operations: the target with the most is left out.
                TargetId largest = Collections.max(
                                plan.operations().stream()
                                        .collect(Collectors.groupingBy(Operation::target, Collectors.counting()))
                                        .entrySet(),
                                Map.Entry.comparingByValue())
                        .getKey();
                fault(largest, e.failure().message());
            }
        }
    }

    /** Whether the commit is a revert, or brings one that has waited. */
    private boolean reverts(Plan plan) throws BackendException {
        for (TargetId target :
                plan.operations().stream().map(Operation::target).distinct().toList()) {
            if (before.behind.containsKey(target.value())
                    && new Backlog(remote, before, target, checkout.commit()).hasRevert()) {
                return true;
            }
        }
        return !checkout.commit().equals(before.commit) && Backlog.isRevert(remote, checkout.commit());
    }

    /** Whether somebody has changed what the plan rewrites, so that it is made again. */
    private boolean isOvertaken(List<Mistake> mistakes) {
        return mistakes.stream().anyMatch(mistake -> mistake.failure() instanceof Failure.Conflict)
                && ++conflicts < CONFLICTS_MAX;
    }

    private boolean isApplied(Plan plan, TargetId target) {
        return plan.files().containsKey(target) && !faults.containsKey(target);
    }

    /** The position, and a mark for each target that the commit adds without the files that a repository may have for it. */
    private List<RecordChange> records(Plan plan, Position after) {
        List<RecordChange> records = new ArrayList<>(after.changes(services.store(), repository.name()));
        changed.getOrDefault(TargetId.SYSTEM, Optional.empty()).ifPresent(system -> {
            Repositories repositories = services.authorities().repositories(system.root());
            changed.keySet().stream()
                    .filter(target -> services.targets().find(target).isEmpty() && !isApplied(plan, target))
                    .filter(target -> repositories
                            .of(target)
                            .filter(one -> one.follow() != null || one.writesBack())
                            .isPresent())
                    .forEach(target -> records.add(services.unrestored().marking(target, UnreadTargets.NOT_READ_YET)));
        });
        return records;
    }

    private void restored(Plan plan) {
        unrestored.stream().filter(target -> isApplied(plan, target)).forEach(services.unrestored()::restored);
    }

    /** The commit that a target has got last; empty if it has got none, whatever an earlier target of its name had. */
    private String baseOf(TargetId target) {
        return unrestored.contains(target) || services.targets().find(target).isEmpty() ? "" : before.base(target);
    }

    /** They are tried again at each poll. A target that is only removed has no operation of its own. */
    private void leaveOut(Plan plan, Collection<TargetId> waiting, Failure reason) {
        Set<TargetId> writers =
                plan.operations().stream().map(Operation::target).collect(Collectors.toSet());
        List<TargetId> named = waiting.stream().filter(writers::contains).toList();
        (named.isEmpty() ? writers : named).forEach(target -> fault(target, reason.message()));
    }

    private static String cut(String text, int max) {
        return text.length() <= max
                ? text
                : text.substring(0, Character.isHighSurrogate(text.charAt(max - 2)) ? max - 2 : max - 1) + "…";
    }

    /** A change can also break a target that it does not write, through a reference. Then it is not known which part does. */
    private void refused(Plan plan, List<Mistake> mistakes) {
        Set<TargetId> writers =
                plan.operations().stream().map(Operation::target).collect(Collectors.toSet());
        boolean namesWriter = mistakes.stream().map(Mistake::target).anyMatch(writers::contains);
        for (TargetId target : writers) {
            List<Mistake> its = mistakes.stream()
                    .filter(mistake -> !namesWriter || mistake.target().equals(target))
                    .map(this::withRole)
                    .toList();
            if (!its.isEmpty()) {
                faults.put(target, plan.faults(its));
            }
            if (its.stream().anyMatch(CommitImport::isProtection)) {
                guarded.add(target);
                List<FileException.Fault> all = new ArrayList<>(plan.faults(its));
                FileException.Fault first = all.getFirst();
                all.set(0, new FileException.Fault(first.file(), first.line(), first.reason() + " In Git, " + WAY_OUT));
                faults.put(target, all);
            }
        }
    }

    private static boolean isProtection(Mistake mistake) {
        return mistake.failure() instanceof Failure.Invalid invalid
                && invalid.violations().stream().anyMatch(one -> ProposedChange.PROTECTED.equals(one.rule()));
    }

    /** A target does not exist for a role without any right on it. */
    private Mistake withRole(Mistake mistake) {
        boolean isRight = mistake.failure() instanceof Failure.Denied || mistake.failure() instanceof Failure.NotFound;
        return isRight
                ? new Mistake(
                        mistake.operation(),
                        mistake.target(),
                        new Failure.Denied("the role "
                                + Objects.requireNonNull(repository.follow()).role() + " may not make this change: "
                                + mistake.failure().message()))
                : mistake;
    }

    private Plan plan(Principal principal) throws BackendException {
        Plan plan = Plan.empty();
        Set<TargetId> targets = new TreeSet<>(services.targetsOf(repository));
        checkout.targets().stream()
                .filter(target -> services.isIn(repository, target))
                .forEach(targets::add);
        if (only != null) {
            targets.retainAll(Set.of(only));
        }
        changed = Map.of();
        if (targets.remove(TargetId.SYSTEM)) {
            add(TargetId.SYSTEM, services.targets().find(TargetId.SYSTEM).map(TargetView::snapshot), plan);
        }
        if (!plan.operations().isEmpty()) {
            Preview preview = services.transactions().preview(new Command(principal, plan.operations()));
            List<Mistake> mistakes = Stream.concat(preview.refused().stream(), preview.broken().stream())
                    .filter(mistake -> mistake.target().equals(TargetId.SYSTEM))
                    .toList();
            if (mistakes.isEmpty()) {
                changed = preview.targets();
            } else if (isOvertaken(mistakes)) {
                return plan(principal);
            } else {
                refused(plan, mistakes);
                plan.operations().clear();
            }
        }
        for (TargetId target : targets) {
            add(
                    target,
                    changed.getOrDefault(target, services.targets().find(target).map(TargetView::snapshot)),
                    plan);
        }
        return plan;
    }

    private void add(TargetId target, Optional<TargetSnapshot> snapshot, Plan plan) throws BackendException {
        boolean hasFiles = checkout.hasFiles(target);
        if (faults.containsKey(target) || (snapshot.isEmpty() && !hasFiles)) {
            return;
        }
        if (snapshot.isEmpty()) {
            fault(target, "there is no such target");
            return;
        }
        var live = LiveFiles.of(snapshot.get());
        String baseCommit = baseOf(target);
        TargetFiles files = checkout.files(target, live.root());
        List<FileException.Fault> unread = files.unread();
        if (!unread.isEmpty()) {
            faults.put(target, unread);
            return;
        }
        if (!hasFiles) {
            if (!baseCommit.isEmpty() || !(repository.writesBack() || live.isEmpty())) {
                fault(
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
            fault(target, "following would remove this repository: add its file " + own + ", as export writes it");
            return;
        }
        TargetFiles base = baseCommit.isEmpty() ? null : base(baseCommit).files(target, live.root());
        plan.files().put(target, files);
        try {
            Authority authority = services.authorities().of(target);
            boolean isBehind = before.behind.containsKey(target.value());
            List<Path> deletedSecrets = new ArrayList<>();
            var merge = new Merge(place -> {
                Merge.Choice choice = choice(live, authority, place, base == null);
                if (choice == Merge.Choice.THEIRS && place.theirs() == null && live.isSecret(place.path())) {
                    deletedSecrets.add(place.path());
                }
                return choice;
            });
            Operations operations = Operations.of(live, base, files, isWhole || isBehind, merge);
            if (base == null) {
                requireSecrets(live, deletedSecrets);
            }
            plan.operations().addAll(operations.conditions());
            plan.operations().addAll(operations.all());
        } catch (FileException e) {
            faults.put(target, e.faults());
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
                        "it lacks the secret " + secret + ", and may come from the adapter git. Export the target, or"
                                + " write " + Mask.TEXT + " as the value; a later commit can delete it");
            }
        }
    }

    private Checkout base(String commit) throws BackendException {
        if (!commit.equals(checkout.commit()) && !bases.containsKey(commit)) {
            bases.put(commit, new Checkout(remote, services.keys(), commit));
        }
        return bases.getOrDefault(commit, checkout);
    }

    /** Git's values always count where it owns them. Elsewhere only what the commit has changed does, and at first what is missing here. */
    private Merge.Choice choice(LiveFiles live, Authority authority, Merge.Place place, boolean isFirst) {
        Path path = place.path();
        if (authority.isLocked(path)) {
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
            notApplied.add(Position.leaf(live.target(), path));
            contested.computeIfAbsent(live.target(), _ -> new HashSet<>()).add(Layout.top(live.root(), path));
            return Merge.Choice.DESCEND;
        }
        JsonNode theirs = place.theirs();
        boolean isOwnLatch =
                theirs != null && theirs.asText().equals(before.proposed.get(Position.leaf(live.target(), path)));
        return isOwnLatch ? Merge.Choice.OURS : Merge.Choice.THEIRS;
    }

    private void fault(TargetId target, String reason) {
        faults.put(target, List.of(new FileException.Fault(target.value(), 0, reason)));
    }

    private Position after(Plan plan) {
        Position after = before.copy();
        if (only != null) {
            if (isApplied(plan, only)) {
                after.behind.put(only.value(), checkout.commit());
            }
            return after;
        }
        after.isUnsigned = false;
        after.behind.clear();
        after.firstMissed.clear();
        faults.keySet().forEach(target -> after.leaveBehind(target, before, checkout.commit()));
        after.known.clear();
        plan.files().keySet().forEach(target -> after.known.add(target.value()));
        after.moveTo(checkout.commit());
        return after;
    }
}
