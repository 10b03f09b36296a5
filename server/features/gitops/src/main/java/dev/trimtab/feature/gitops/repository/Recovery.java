package dev.trimtab.feature.gitops.repository;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.access.ownership.Owner;
import dev.trimtab.access.policy.RestoredBindings;
import dev.trimtab.adapter.git.GitSettings;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.api.restore.BackgroundWork;
import dev.trimtab.changes.Change;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.log.backup.LastRestore;
import dev.trimtab.core.port.resume.UnfinishedWork;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.documents.Sealed;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.feature.gitops.authority.Authority;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.LiveFiles;
import dev.trimtab.feature.gitops.files.SealingKeys;
import dev.trimtab.feature.gitops.plan.Planner;
import dev.trimtab.feature.gitops.plan.SyncPlan;
import dev.trimtab.feature.gitops.settings.Repositories;
import dev.trimtab.feature.gitops.settings.RepositorySettings;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.diff.Nodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;

/**
 * Restores a deployment into an empty server, from a repository and from all others that its {@code system} names. It is one transaction,
 * which also stores the sealing keys. Thread-safe. Source: docs/adr/0085.
 */
public record Recovery(Services services, Planner planner, RestoredBindings bindings) {
    /** The parts of {@code system} that an empty server may have: those of its plugins, and the login of the repository. */
    private static final Set<String> PREPARED = Set.of("models", "credentials");

    private static final String BEING_RECOVERED = "its recovery has not finished";

    /**
     * What to restore.
     *
     * @param accounts the names of the accounts that the server has
     * @param strangers those of them that must get no restored binding
     * @param holds whether backends are compared first, and all that acts by itself is paused
     * @param commit that the branch must be at, and that then needs no signature; empty for any
     * @param allocatesAgain whether instances get new values for the allocated leaves that their files lack
     */
    public record Request(
            GitSettings git,
            List<Sealed.Key> keys,
            Set<String> accounts,
            Set<String> strangers,
            boolean allocatesAgain,
            boolean holds,
            String commit) {}

    /**
     * What was restored.
     *
     * @param rollouts a sentence for each rollout that was under way
     * @param unrestored the targets that did not get their configuration, each with the reason
     * @param notInGit a sentence for each kind of thing that does not come back
     */
    public record Result(
            String commit,
            CommitResult transaction,
            List<String> rollouts,
            SortedMap<TargetId, String> unrestored,
            List<String> notInGit) {}

    /**
     * Restores the newest commit of each branch.
     *
     * @throws FileException with what is wrong in the files of the given repository; nothing is changed then
     */
    public Result run(Principal principal, Request request) {
        requireEmpty();
        SealingKeys keys = services.keys().with(request.keys());
        try (var sources = new RecoverySources(services, keys)) {
            RecoverySources.Read given = sources.read(request.git());
            if (!request.commit().isEmpty()
                    && !request.commit().equals(given.checkout().commit())) {
                throw new BackendRefusedException("the newest commit of the branch is "
                        + given.checkout().commit() + ", and not " + request.commit());
            }
            if (given.checkout().hasFiles(TargetId.SYSTEM)) {
                requireEmptySystem();
            }
            return restore(
                    principal, request, keys, given.checkout(), new RecoveredFiles(sources, request.git(), given));
        } catch (BackendException e) {
            throw new Failure.FailedPrecondition(String.valueOf(e.getMessage())).asException();
        }
    }

    private void requireEmpty() {
        services.targets().requireLoaded(_ -> true);
        for (TargetView view : services.targets().all()) {
            TargetId target = view.snapshot().target();
            if (!target.equals(TargetId.SYSTEM)
                    && !LiveFiles.of(view.snapshot()).isEmpty()) {
                throw notEmpty("target " + target);
            }
        }
    }

    /** Without files of {@code system}, the targets have to be added by hand first. */
    private void requireEmptySystem() {
        if (DataNode.root(services.targets().require(TargetId.SYSTEM), Content.CONFIG)
                        .at("system")
                        .node()
                instanceof DataContainerNode system) {
            system.body().stream()
                    .map(part -> part.name().getNodeType().getLocalName())
                    .filter(part -> !PREPARED.contains(part))
                    .sorted()
                    .findFirst()
                    .ifPresent(part -> {
                        throw notEmpty("/system/" + part + " of target system");
                    });
        }
    }

    private static FailureException notEmpty(String place) {
        return new Failure.FailedPrecondition("the server is not empty: " + place
                        + " has a configuration. Use 'plan' and 'apply --plan' on a checkout")
                .asException();
    }

    private Result restore(Principal principal, Request request, SealingKeys keys, Checkout given, RecoveredFiles files)
            throws BackendException {
        var restorer = Authority.git(principal.subject(), principal.groups()).from(principal.origin());
        SortedMap<TargetId, TargetSnapshot> targets = afterSystem(restorer, planner.with(keys), given);
        TargetSnapshot system = Objects.requireNonNull(targets.remove(TargetId.SYSTEM));
        Repositories repositories = services.authorities().repositories(system.root());
        if (request.commit().isEmpty()) {
            files.requireSignature(repositories);
        }
        targets.keySet().stream()
                .filter(target -> services.targets().find(target).isEmpty()
                        || repositories.of(target).isPresent())
                .forEach(target -> files.add(target, repositories));
        bindings.refuseHeirs(system, request.strangers());
        Set<String> orphans = new TreeSet<>(RestoredBindings.users(system).keySet());
        orphans.removeAll(request.accounts());
        List<RecordChange> records = new ArrayList<>(keys.changes());
        records.add(bindings.recording(orphans));
        records.add(LastRestore.table(services.store())
                .change(Table.ONLY, report(request, system, services.store().lastIndex())));
        Set<TargetId> held = request.holds() ? targets.keySet() : Set.of();
        // A target that was added by hand has a running backend, which must stop before the commit.
        held.stream()
                .filter(target -> services.targets().find(target).isPresent() && files.isRestored(target))
                .forEach(target -> services.unrestored().mark(target, BEING_RECOVERED));
        String comment = "Recover from " + request.git().repository() + "\n\nCommit: " + given.commit();
        while (true) {
            try {
                SyncPlan plan =
                        withRollouts(planner.with(keys).plan(restorer, files.folders(), false), files.rollouts());
                List<RecordChange> all = new ArrayList<>(records);
                all.addAll(positions(repositories, files));
                files.unrestored()
                        .forEach((target, reason) ->
                                all.add(services.unrestored().marking(target, reason)));
                held.stream()
                        .filter(files::isRestored)
                        .forEach(target -> all.add(services.unrestored().marking(target, BEING_RECOVERED)));
                CommitResult result = commit(restorer, plan, comment, all, request.allocatesAgain());
                LastRestore.table(services.store()).put(Table.ONLY, report(request, system, result.index()));
                services.unrestored().hold(held);
                return new Result(
                        given.commit(),
                        result,
                        goOn(principal, files, request.holds()),
                        files.unrestored(),
                        notInGit(orphans, repositories));
            } catch (FileException e) {
                if (!files.leaveOut(e.faults())) {
                    throw e;
                }
            }
        }
    }

    private LastRestore report(Request request, TargetSnapshot system, long transaction) {
        return new LastRestore(
                services.clock().instant(),
                true,
                request.holds(),
                transaction + 1,
                BackgroundWork.configured(section -> request.holds()
                        && !Nodes.at(system, Path.parse("/system").child(section))
                                .isEmpty()),
                "");
    }

    /** All targets as they are once {@code system} is restored. */
    private SortedMap<TargetId, TargetSnapshot> afterSystem(Principal restorer, Planner withKeys, Checkout given) {
        SortedMap<TargetId, TargetSnapshot> targets = new TreeMap<>();
        services.targets().all().forEach(view -> targets.put(view.snapshot().target(), view.snapshot()));
        if (given.hasFiles(TargetId.SYSTEM)) {
            SyncPlan plan = withKeys.plan(restorer, Map.of(TargetId.SYSTEM, given.folder(TargetId.SYSTEM)), false);
            withKeys.afterSystem(restorer, plan)
                    .forEach((target, after) -> targets.compute(target, (_, _) -> after.orElse(null)));
        }
        return targets;
    }

    private static SyncPlan withRollouts(SyncPlan plan, List<UnfinishedWork.Item> rollouts) {
        rollouts.forEach(rollout ->
                plan.operations().addAll(rollout.operations(path -> leaf(plan, new TargetId(rollout.target()), path))));
        return plan;
    }

    private CommitResult commit(
            Principal restorer, SyncPlan plan, String comment, List<RecordChange> records, boolean allocatesAgain) {
        try {
            Command command = new Command(restorer, plan.operations(), comment, "", plan.revisions(), false)
                    .with(records)
                    .from(allocatesAgain ? Source.RECOVERY_WITH_ALLOCATION : Source.RECOVERY);
            return services.changes().make(Change.of(command)).result();
        } catch (MistakesException e) {
            throw Planner.refusal(plan, e);
        }
    }

    /** Lets the backends of the restored targets and their rollouts go on, and gives a sentence for each rollout. */
    private List<String> goOn(Principal principal, RecoveredFiles files, boolean holds) {
        files.unrestored().keySet().forEach(services.unrestored()::marked);
        services.unrestored().all().keySet().stream()
                .filter(files::isRestored)
                .forEach(services.unrestored()::restored);
        return files.rollouts().stream()
                .map(rollout -> rollout.resume(principal, holds))
                .toList();
    }

    private static List<String> notInGit(Set<String> orphans, Repositories repositories) {
        List<String> missing = new ArrayList<>();
        missing.add("accounts and their tokens"
                + (orphans.isEmpty()
                        ? ""
                        : ". Bindings name " + RestoredBindings.some(orphans)
                                + "; a new account with such a name needs --inherit-bindings"));
        missing.add("a commit that was not confirmed yet, and what was committed after it");
        missing.add("history, audit log, change sets, approval requests, overrides, adapters' ledgers, and running"
                + " workflows other than rollouts");
        repositories.all().stream()
                .filter(one -> !one.writesBack()
                        && (one.follow() == null || one.rules().stream().anyMatch(rule -> rule.owner() != Owner.GIT)))
                .forEach(one -> missing.add("what was written through Trimtab to the targets of the repository "
                        + one.name() + ", which has no write-back"));
        return missing;
    }

    private static Optional<String> leaf(SyncPlan plan, TargetId target, Path path) {
        return Optional.ofNullable(plan.files().get(target))
                .map(files -> files.value(path))
                .map(JsonNode::asText);
    }

    /** The restored settings go on following from the commits that were read. */
    private List<RecordChange> positions(Repositories repositories, RecoveredFiles files) {
        List<RecordChange> records = new ArrayList<>();
        for (RepositorySettings repository : repositories.all()) {
            files.commit(repository, repositories).ifPresent(commit -> {
                Position position = Position.start(repository);
                files.folders().keySet().stream()
                        .filter(target -> files.isRestored(target)
                                && repositories.of(target).equals(Optional.of(repository)))
                        .forEach(target -> position.known.add(target.value()));
                position.follows = repository.follow() != null;
                position.moveTo(commit);
                position.latched = services.clock().instant().getEpochSecond();
                records.addAll(position.changes(services.store(), repository.name()));
            });
        }
        return records;
    }
}
