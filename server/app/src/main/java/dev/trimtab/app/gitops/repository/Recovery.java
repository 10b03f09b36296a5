package dev.trimtab.app.gitops.repository;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.git.GitSettings;
import dev.trimtab.adapter.git.Remote;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.app.gitops.authority.Authority;
import dev.trimtab.app.gitops.files.LiveFiles;
import dev.trimtab.app.gitops.plan.Plan;
import dev.trimtab.app.gitops.plan.Planner;
import dev.trimtab.app.gitops.settings.Repositories;
import dev.trimtab.app.gitops.settings.RepositorySettings;
import dev.trimtab.app.rollout.Resumption;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.TargetView;
import dev.trimtab.document.Sealed;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.jgit.util.FileUtils;

/** Restores a deployment from a repository into an empty server, in one transaction. Thread-safe. */
public record Recovery(Services services, Planner planner) {
    /**
     * What was restored.
     *
     * @param rollouts a sentence for each rollout that was under way
     */
    public record Result(String commit, CommitResult transaction, List<String> rollouts) {}

    /**
     * Restores the newest commit of a branch.
     *
     * @throws FileException with what is wrong in its files; nothing is restored then
     */
    public Result run(Principal principal, GitSettings git, List<Sealed.Key> keys) {
        services.targets().requireLoaded(_ -> true);
        for (TargetView view : services.targets().all()) {
            TargetId target = view.snapshot().target();
            if (!target.equals(TargetId.SYSTEM)
                    && !LiveFiles.of(view.snapshot()).isEmpty()) {
                throw new Failure.FailedPrecondition("the server is not empty: target " + target
                                + " has a configuration. Use 'plan' and 'apply --plan' on a checkout")
                        .asException();
            }
        }
        keys.reversed().forEach(services.keys()::add);
        java.nio.file.Path clone = services.clones().resolve("recovery-" + UUID.randomUUID());
        try (Remote remote = services.open(git, git.credentials(), clone)) {
            String head = remote.fetch()
                    .orElseThrow(() -> new BackendRefusedException("the repository has no branch " + git.branch()));
            return restore(principal, git, new Checkout(remote, services.keys(), head));
        } catch (BackendException e) {
            throw new Failure.FailedPrecondition(String.valueOf(e.getMessage())).asException();
        } finally {
            delete(clone);
        }
    }

    private Result restore(Principal principal, GitSettings git, Checkout checkout) {
        var restorer = new Principal(principal.subject(), principal.groups(), Authority.OF_GIT, principal.origin());
        Plan files = planner.plan(restorer, checkout.all(), false);
        List<Resumption> rollouts = RolloutProgress.read(checkout.all().get(RolloutProgress.FILE));
        List<Operation> operations = new ArrayList<>(files.operations());
        rollouts.forEach(rollout ->
                operations.addAll(rollout.operations(path -> leaf(files, new TargetId(rollout.target()), path))));
        var plan = new Plan(operations, files.revisions(), List.of(), files.files());
        CommitResult result;
        try {
            result = services.transactions()
                    .commit(new Command(
                            restorer,
                            operations,
                            "Recover from " + git.repository() + "\n\nCommit: " + checkout.commit(),
                            "",
                            plan.revisions(),
                            false,
                            positions(restorer, files, git, checkout),
                            Command.Undo.REQUESTED));
        } catch (MistakesException e) {
            throw Planner.refusal(plan, e);
        }
        return new Result(
                checkout.commit(),
                result,
                rollouts.stream().map(rollout -> resume(principal, rollout)).toList());
    }

    private static Optional<String> leaf(Plan plan, TargetId target, Path path) {
        return Optional.ofNullable(plan.files().get(target))
                .map(files -> files.value(path))
                .map(JsonNode::asText);
    }

    /** The restored settings go on following from this commit. */
    private List<RecordChange> positions(Principal restorer, Plan plan, GitSettings git, Checkout checkout) {
        List<Operation> ofSystem = plan.operations().stream()
                .filter(operation -> operation.target().equals(TargetId.SYSTEM))
                .toList();
        Repositories repositories = ofSystem.isEmpty()
                ? services.authorities().repositories()
                : services.authorities()
                        .repositories(services.transactions()
                                .preview(new Command(restorer, ofSystem))
                                .targets()
                                .getOrDefault(TargetId.SYSTEM, Optional.empty())
                                .map(TargetSnapshot::root)
                                .orElse(null));
        List<RecordChange> records = new ArrayList<>();
        for (RepositorySettings repository : repositories.all()) {
            if (repository.source().equals(git.repository() + "#" + git.branch() + ":" + git.folder())) {
                Position position = Position.start(repository);
                checkout.targets().forEach(target -> position.known.add(target.value()));
                position.follows = repository.follow() != null;
                position.moveTo(checkout.commit());
                position.latched = services.clock().instant().getEpochSecond();
                records.addAll(position.changes(services.store(), repository.name()));
            }
        }
        return records;
    }

    private String resume(Principal principal, Resumption rollout) {
        String name = "the rollout of " + rollout.deployment() + " " + rollout.version() + " in " + rollout.target();
        try {
            services.rollouts().rollouts().resume(principal, rollout);
            return name
                    + (rollout.paused() == null ? " goes on" : " is paused")
                    + (rollout.healthyWave() == 0 ? " at its start" : " at wave " + rollout.healthyWave());
        } catch (FailureException e) {
            return name + " could not be started: " + e.failure().message();
        }
    }

    private static void delete(java.nio.file.Path folder) {
        try {
            FileUtils.delete(folder.toFile(), FileUtils.RECURSIVE | FileUtils.SKIP_MISSING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
