package dev.trimtab.feature.gitops.repository;

import com.google.common.collect.Sets;
import dev.trimtab.adapter.git.Remote;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.changes.Change;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.BlockedException;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.ConsentRequiredException;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Objection;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.command.TargetLockedException;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.feature.gitops.authority.Authority;
import dev.trimtab.feature.gitops.plan.SyncPlan;
import dev.trimtab.feature.gitops.settings.Repositories;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Makes a transaction of one commit. A target that cannot get it is left out, and the others go on. For one use. */
final class CommitImport {
    private final Services services;
    private final RepositorySettings repository;
    private final Remote remote;
    private final Position before;
    private final Checkout checkout;
    private final CommitPlanner planner;
    private final LeftOut leftOut;
    /** The targets that were valid together when some of them were left out for an approval. */
    private final Set<TargetId> together = new HashSet<>();

    private @Nullable TargetId only;
    private boolean marksReverts = true;
    private boolean asksForAll;
    private Consent accepted = Consent.NONE;

    /** @param isWhole whether all of Git's values are brought back, and not only those that the commit changes */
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
        planner = new CommitPlanner(services, repository, remote, before, checkout, isWhole);
        leftOut = planner.leftOut();
    }

    /** Gives the commit to one target that is behind. The others, and the place in the branch, stay as they are. */
    CommitImport only(TargetId target) {
        only = target;
        return this;
    }

    CommitImport without(LeftOut reasons) {
        leftOut.addAll(reasons);
        return this;
    }

    /** Allows what a person has accepted, beside the repository's standing consent. */
    CommitImport accepting(Consent given) {
        accepted = given;
        return this;
    }

    CommitImport markingReverts(boolean marks) {
        marksReverts = marks;
        return this;
    }

    /** Tells what the import has left aside. */
    CommitPlanner planner() {
        return planner;
    }

    /**
     * Commits the transaction together with the new position, which it gives. What needs approval is asked for afterwards, together with
     * what could not go on without it.
     */
    Position run() throws BackendException {
        Position after = carryOut(false).after();
        if (!leftOut.targets().removeAll(together)) {
            return after;
        }
        CommitImport rest = new CommitImport(services, repository, remote, after, checkout, false)
                .without(leftOut)
                .accepting(accepted);
        rest.asksForAll = true;
        after = rest.run();
        leftOut.addAll(rest.leftOut);
        return after;
    }

    /** In place of {@link #run}; changes nothing. */
    Trial tryOut() throws BackendException {
        return new Trial(carryOut(true).effects().stream().collect(Collectors.groupingBy(this::cause)), leftOut);
    }

    private TargetId cause(DestructiveEffect effect) {
        boolean isRemoved = Optional.empty().equals(planner.changed().get(effect.target()));
        return only != null ? only : isRemoved ? TargetId.SYSTEM : effect.target();
    }

    private record Result(Position after, List<DestructiveEffect> effects) {}

    private Result carryOut(boolean isDryRun) throws BackendException {
        Set<TargetId> all = planner.targets();
        Set<TargetId> targets = only == null ? all : Sets.intersection(all, Set.of(only));
        while (true) {
            SyncPlan plan = planner.plan(principal(Credit.of(repository, checkout.commit()), all), targets);
            Position after = after(plan);
            if (plan.operations().isEmpty()) {
                if (!isDryRun) {
                    after.save(services.store(), repository.name());
                    restored(plan);
                }
                return new Result(after, List.of());
            }
            Credit credit = credit(plan);
            Command command = new Command(
                            principal(credit, all), plan.operations(), credit.comment(), "", Map.of(), isDryRun)
                    .with(isDryRun ? List.of() : records(plan, after))
                    .from(marksReverts && reverts(plan) ? Source.GIT_REVERT : Source.GIT)
                    .allowing(Objects.requireNonNull(repository.follow())
                            .consent()
                            .and(accepted));
            if (!isDryRun && !deletesNothingUnasked(plan, command)) {
                continue;
            }
            Optional<CommitResult> result = commit(plan, command);
            if (result.isPresent()) {
                if (!isDryRun) {
                    restored(plan);
                }
                return new Result(after, result.get().effects());
            }
        }
    }

    /** False if the first sync of a target would delete something, or is refused. No standing consent covers such a deletion. */
    private boolean deletesNothingUnasked(SyncPlan plan, Command command) {
        List<TargetId> first =
                plan.writers().stream().filter(planner::isFirstSync).toList();
        if (first.isEmpty() || accepted.allows(DestructiveEffect.Kind.DELETE)) {
            return true;
        }
        CommitResult tried = commit(plan, command.asDryRun()).orElse(null);
        if (tried == null) {
            return false;
        }
        for (Objection objection : tried.objections()) {
            // A pending commit may be cancelled, and take away what would be deleted.
            if (objection instanceof Objection.Denial denial
                    && denial.refusal() instanceof TargetLockedException lock) {
                leftOut.addLocked(writers(plan, List.of(lock.target())), lock.failure());
                return false;
            }
        }
        if (!tried.objections().isEmpty()) {
            return true; // it goes to approvers, who see the deletions in the request
        }
        boolean deletesNothing = true;
        for (TargetId target : first) {
            TargetChange change = tried.targets().get(target);
            List<DestructiveEffect> effects = new ArrayList<>(
                    change == null
                            ? List.of()
                            : FirstDeletions.of(
                                    target,
                                    change,
                                    Objects.requireNonNull(plan.files().get(target))));
            if (!effects.isEmpty()) {
                command.terms().consent().lackingFor(tried.effects()).stream()
                        .filter(effect -> cause(effect).equals(target))
                        .forEach(effects::add);
                leftOut.addUnaccepted(target, effects, repository.name());
                deletesNothing = false;
            }
        }
        return deletesNothing;
    }

    /** Empty if it is refused; the next plan then lacks the targets that were in the way. */
    private Optional<CommitResult> commit(SyncPlan plan, Command command) {
        try {
            return Optional.of(services.changes().make(Change.of(command)).result());
        } catch (MistakesException e) {
            planner.refused(plan, e.mistakes());
        } catch (ConsentRequiredException e) {
            Map<TargetId, List<DestructiveEffect>> byWriter = new HashMap<>();
            e.effects()
                    .forEach(effect -> writers(plan, List.of(cause(effect)))
                            .forEach(writer -> byWriter.computeIfAbsent(writer, _ -> new ArrayList<>())
                                    .add(effect)));
            byWriter.forEach((writer, effects) -> leftOut.addUnaccepted(writer, effects, repository.name()));
        } catch (TargetLockedException e) {
            leftOut.addLocked(writers(plan, List.of(e.target())), e.failure());
        } catch (FailureException e) {
            switch (e.failure()) {
                case Failure.ApprovalRequired required -> unapproved(plan, command, required);
                case Failure.Malformed tooMany -> leftOut.add(largest(plan), tooMany.message());
                case Failure.NoRoom full ->
                    writers(plan, List.of(full.target())).forEach(target -> leftOut.add(target, full.message()));
                case Failure.FailedPrecondition(String why, var places)
                when e instanceof BlockedException blocked && blocked.check() == Check.OWNERSHIP ->
                    planner.refused(
                            plan,
                            List.of(new Mistake(
                                    0,
                                    places.getFirst().target(),
                                    new Failure.Malformed(places.getFirst().path(), why))));
                default -> throw e;
            }
        }
        return Optional.empty();
    }

    private void unapproved(SyncPlan plan, Command command, Failure.ApprovalRequired required) {
        Set<TargetId> held = writers(plan, required.targets());
        if (!required.request().isEmpty()) {
            leftOut.addUnapproved(plan.writers(), required);
        } else if (asksForAll || held.equals(plan.writers())) {
            leftOut.addUnapproved(
                    plan.writers(),
                    services.changeRequests().gate().requestWhole(command).orElse(required));
        } else {
            together.addAll(plan.writers());
            leftOut.addUnapproved(held, required);
        }
    }

    /** Those whose operations change some targets. One that is removed or migrated may have none of its own. */
    private static Set<TargetId> writers(SyncPlan plan, List<TargetId> changed) {
        Set<TargetId> writers = plan.writers();
        Set<TargetId> named = changed.stream()
                .map(target -> writers.contains(target) ? target : TargetId.SYSTEM)
                .filter(writers::contains)
                .collect(Collectors.toSet());
        return named.isEmpty() ? writers : named;
    }

    private static TargetId largest(SyncPlan plan) {
        Map<TargetId, Long> counts =
                plan.operations().stream().collect(Collectors.groupingBy(Operation::target, Collectors.counting()));
        return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    private Principal principal(Credit credit, Set<TargetId> targets) {
        RepositorySettings.Follow follow = Objects.requireNonNull(repository.follow());
        Set<TargetId> referable = new HashSet<>(targets);
        follow.referredTargets().forEach(target -> referable.add(new TargetId(target)));
        return Authority.git(credit.subject(), Set.of(follow.role())).referringOnlyTo(referable);
    }

    /** Goes to the newest commit that has changed one of the plan's targets. */
    private Credit credit(SyncPlan plan) throws BackendException {
        String newest = "";
        for (TargetId target : plan.writers()) {
            String commit = lastChange(target);
            if (newest.isEmpty() || (!commit.isEmpty() && !commit.equals(newest) && remote.leadsTo(newest, commit))) {
                newest = commit;
            }
        }
        return newest.isEmpty() ? Credit.of(repository, checkout.commit()) : Credit.of(remote.commit(newest));
    }

    /** The newest commit with a change that a target has not got; empty if there is none. A signature vouches for unsigned changes. */
    private String lastChange(TargetId target) throws BackendException {
        String commit = checkout.commit();
        if (!before.behind.containsKey(target.value())) {
            return commit.equals(before.commit) ? "" : commit;
        }
        return only != null || before.isUnsigned || planner.changesFiles(target)
                ? commit
                : before.lastChange.getOrDefault(target.value(), commit);
    }

    /** Whether the commit is a revert, or brings one that has waited. */
    private boolean reverts(SyncPlan plan) throws BackendException {
        for (TargetId target : plan.writers()) {
            if (before.behind.containsKey(target.value())
                    && new Backlog(remote, before, target, checkout.commit()).hasRevert()) {
                return true;
            }
        }
        return !checkout.commit().equals(before.commit) && Backlog.isRevert(remote, checkout.commit());
    }

    private boolean isApplied(SyncPlan plan, TargetId target) {
        return plan.files().containsKey(target) && !leftOut.has(target);
    }

    /** The position, and a mark for each target that the commit adds without the files that a repository may have for it. */
    private List<RecordChange> records(SyncPlan plan, Position after) {
        List<RecordChange> records = new ArrayList<>(after.changes(services.store(), repository.name()));
        planner.changed().getOrDefault(TargetId.SYSTEM, Optional.empty()).ifPresent(system -> {
            Repositories repositories = services.authorities().repositories(system.root());
            planner.changed().keySet().stream()
                    .filter(target -> services.targets().find(target).isEmpty() && !isApplied(plan, target))
                    .filter(target -> repositories
                            .of(target)
                            .filter(one -> one.follow() != null || one.writesBack())
                            .isPresent())
                    .forEach(target -> records.add(services.unrestored().marking(target, UnreadTargets.NOT_READ_YET)));
        });
        return records;
    }

    private void restored(SyncPlan plan) {
        planner.unrestored().stream()
                .filter(target -> isApplied(plan, target))
                .forEach(services.unrestored()::restored);
    }

    private Position after(SyncPlan plan) throws BackendException {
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
        after.lastChange.clear();
        for (TargetId target : leftOut.targets()) {
            after.leaveBehind(target, before, checkout.commit());
            after.lastChange.put(target.value(), lastChange(target));
        }
        after.known.clear();
        plan.files().keySet().forEach(target -> after.known.add(target.value()));
        after.moveTo(checkout.commit());
        return after;
    }
}
