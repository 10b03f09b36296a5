package dev.trimtab.feature.gitops;

import static io.javalin.http.HandlerType.GET;
import static io.javalin.http.HandlerType.POST;

import dev.trimtab.access.identity.People;
import dev.trimtab.access.ownership.OwnerSource;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.api.rest.http.ResourceRoutes;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.port.alarm.AlarmSource;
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
import dev.trimtab.southbound.UnrestoredTargets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Keeps configurations as files in Git: follows repositories, and writes back to them. */
public final class GitOpsFeature implements Feature {
    private final ReadService reads;
    private final People people;
    private final GitOps gitOps;
    private final Authorities authorities;

    /** @param clones gets a cache of each repository */
    public GitOpsFeature(
            Kernel kernel,
            Ownership ownership,
            ChangeRequests changeRequests,
            PastService past,
            CredentialSource logins,
            Supervisor supervisor,
            People people,
            Supplier<UnfinishedWork> unfinishedWork,
            UnrestoredTargets unrestored,
            Path clones) {
        this.reads = kernel.reads();
        this.people = people;
        authorities = new Authorities(kernel.targets(), kernel.models(), ownership);
        var services = new Services(
                kernel.store(),
                kernel.targets(),
                kernel.transactions(),
                changeRequests,
                past,
                authorities,
                new SealingKeys(kernel.store()),
                new RolloutProgress(unfinishedWork),
                unrestored,
                logins,
                clones,
                kernel.clock());
        gitOps = new GitOps(services, kernel.reads(), kernel.models(), kernel.authorizer(), supervisor);
    }

    GitOps gitOps() {
        return gitOps;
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
        ResourceRoutes routes = api.routes();
        SessionResource session = api.session();
        var plans = new PlanResource(reads, gitOps, api.changes(), api.settings());
        routes.post("/api/v1/export", session.known(plans::export));
        routes.post("/api/v1/plans", session.known(plans::plan));
        routes.post("/api/v1/plans/apply", session.known(plans::apply));
        var repositories = new RepositoryResource(gitOps);
        routes.get("/api/v1/repositories", session.known(repositories::list));
        routes.post("/api/v1/repositories/{name}/sync", session.administers(repositories::sync));
        routes.post("/api/v1/repositories/{name}/webhook", repositories::webhook);
        routes.get("/api/v1/sealing-key", session.known(repositories::publicKey));
        routes.add(
                "/api/v1/sealing-key/private",
                Map.of(
                        GET,
                        session.administers(repositories::privateKey),
                        POST,
                        session.administers(repositories::addKey)));
        var recovery = new RecoveryResource(gitOps, people);
        routes.post("/api/v1/recovery", session.administers(recovery::recover));
        routes.post("/api/v1/targets/{target}/release", session.administers(recovery::release));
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
