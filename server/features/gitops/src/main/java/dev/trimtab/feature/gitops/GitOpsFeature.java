package dev.trimtab.feature.gitops;

import dev.trimtab.access.identity.People;
import dev.trimtab.access.ownership.OwnerSource;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.api.rest.Router;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.contract.gitops.GitopsApi;
import dev.trimtab.contract.gitops.PublicKeyDto;
import dev.trimtab.contract.gitops.SealingKeyDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.key.RotatingKey;
import dev.trimtab.core.port.resume.UnfinishedWork;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.feature.gitops.authority.Authorities;
import dev.trimtab.feature.gitops.control.GitOps;
import dev.trimtab.feature.gitops.files.SealingKeys;
import dev.trimtab.feature.gitops.repository.RolloutProgress;
import dev.trimtab.feature.gitops.repository.Services;
import dev.trimtab.feature.gitops.rest.PlanResource;
import dev.trimtab.feature.gitops.rest.RecoveryResource;
import dev.trimtab.feature.gitops.rest.RepositoryResource;
import dev.trimtab.instruments.metrics.Samples;
import dev.trimtab.queries.past.PastService;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.southbound.control.UnrestoredTargets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** Keeps configurations as files in Git: follows repositories, and writes back to them. */
public final class GitOpsFeature implements Feature {
    private final ReadService reads;
    private final People people;
    private final GitOps gitOps;
    private final SealingKeys sealingKeys;
    private final Authorities authorities;

    /** @param clones gets a cache of each repository */
    public GitOpsFeature(
            Kernel kernel,
            ChangeService changes,
            Ownership ownership,
            ChangeRequests changeRequests,
            PastService past,
            CredentialSource logins,
            Proxies proxies,
            Supervisor supervisor,
            People people,
            Supplier<UnfinishedWork> unfinishedWork,
            UnrestoredTargets unrestored,
            Path clones) {
        this.reads = kernel.reads();
        this.people = people;
        authorities = new Authorities(kernel.targets(), kernel.models(), ownership);
        sealingKeys = new SealingKeys(kernel.store());
        var services = new Services(
                kernel.store(),
                kernel.targets(),
                kernel.transactions(),
                changes,
                changeRequests,
                past,
                authorities,
                sealingKeys,
                new RolloutProgress(unfinishedWork),
                unrestored,
                logins,
                proxies,
                clones,
                kernel.clock());
        gitOps = new GitOps(services, kernel.reads(), kernel.models(), kernel.authorizer(), supervisor);
    }

    @Override
    public List<RotatingKey> keys() {
        return List.of(sealingKeys);
    }

    GitOps gitOps() {
        return gitOps;
    }

    @Override
    public String name() {
        return "gitops";
    }

    @Override
    public List<String> settings() {
        return List.of("git");
    }

    @Override
    public List<AdmissionCheck> checks() {
        return gitOps.checks();
    }

    @Override
    public List<OwnerSource> owners() {
        return List.of(gitOps.owners());
    }

    @Override
    public List<Controller> controllers() {
        return List.of(gitOps.watcher());
    }

    @Override
    public List<AlarmSource> alarms() {
        return List.of(new GitAlarms(gitOps, authorities::repositories));
    }

    @Override
    public void routes(RestApi api) {
        Router routes = api.routes();
        var plans = new PlanResource(reads, gitOps, api.changes(), api.codec());
        routes.answer(GitopsApi.EXPORT_FILES, plans::export);
        routes.answer(GitopsApi.DIVIDE_EXPORT, plans::exportParts);
        routes.answer(GitopsApi.MAKE_PLAN, plans::plan);
        routes.handle(GitopsApi.APPLY_PLAN, plans::apply);
        var repositories = new RepositoryResource(gitOps);
        routes.answerJson(GitopsApi.LIST_REPOSITORIES, repositories::list);
        routes.answerJson(GitopsApi.SYNC_REPOSITORY, repositories::sync);
        routes.answerJson(GitopsApi.ACCEPT_COMMIT, repositories::accept);
        routes.handle(GitopsApi.NOTIFY_REPOSITORY, call -> repositories.webhook(call.ctx()));
        routes.answer(GitopsApi.GET_PUBLIC_KEY, _ -> new PublicKeyDto(gitOps.publicKey()));
        routes.answer(GitopsApi.GET_SEALING_KEY, call -> new SealingKeyDto(gitOps.sealingKeys(call.principal())));
        routes.answer(GitopsApi.ADD_SEALING_KEY, repositories::addKey);
        var recovery = new RecoveryResource(gitOps, people);
        routes.answer(GitopsApi.RECOVER, recovery::recover);
        routes.handle(GitopsApi.RELEASE_TARGET, recovery::release);
    }

    @Override
    public void metrics(Samples samples) {
        new GitMetrics(gitOps).accept(samples);
    }

    @Override
    public void close() {
        gitOps.close();
    }
}
