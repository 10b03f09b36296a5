package dev.trimtab.changes;

import dev.trimtab.changes.view.DeviceViews;
import dev.trimtab.changes.view.OtherVersions;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.southbound.service.BackendImports;
import dev.trimtab.southbound.service.BackendService;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The way of a change, from top to bottom. Every way in calls {@link #make}, and has no step of its own. Thread-safe. Source: ADR 238. */
public final class ChangeService {
    private final Kernel kernel;
    private final BackendImports takeovers;
    private final ImportFirst importFirst;
    private final Resolver resolver;
    private final RestoreImports lent;
    private final Commits commits;
    private final Deliveries deliveries;
    private final OtherVersionWrites otherVersions;
    private final Drafts drafts;
    private final RequestCommits requests;
    private final Verdicts verdicts;

    /** Connects the steps. {@code deferred} is empty if the server lacks the feature that verifies changes. */
    public ChangeService(
            DeviceViews devices,
            ChangeSets sets,
            ChangeRequests changeRequests,
            Supplier<Optional<DeferredChanges>> deferred) {
        kernel = devices.kernel();
        var backends = new BackendService(devices.backends(), kernel.reads(), kernel.transactions());
        var wayBack = new WayBack(kernel, devices.past());
        var versions = new OtherVersions(kernel.models(), kernel.transactions());
        takeovers = backends.imports();
        importFirst = new ImportFirst(backends.priorImports(), kernel.transactions(), kernel.reads());
        resolver = new Resolver(kernel, sets, devices, importFirst);
        lent = new RestoreImports(kernel, changeRequests, deferred);
        commits = new Commits(kernel.transactions(), changeRequests, importFirst, lent, resolver);
        deliveries = new Deliveries(backends.results());
        otherVersions = new OtherVersionWrites(kernel.reads(), versions, resolver, commits);
        drafts = new Drafts(sets, changeRequests, wayBack, importFirst, deliveries);
        requests = new RequestCommits(changeRequests, resolver, commits, drafts);
        verdicts = new Verdicts(() -> deferred.get()
                .orElseThrow(
                        () -> new Failure.Unsupported("this server is built without the feature that verifies changes")
                                .asException()));
    }

    /**
     * Commits a change, tries it, or hands it over. Then it waits for the backends, if the request does.
     *
     * @throws FailureException with what is wrong, or in the way
     */
    public Answer make(Change change) {
        return make(change, Supplier::get);
    }

    /** The same for a client that has to stay a target's master until the commit. The fence runs all but the wait. */
    public Answer make(Change change, Function<Supplier<Answer>, Answer> fence) {
        try {
            return deliveries.await(change, fence.apply(() -> carryOut(change)));
        } finally {
            lent.settleAfter(change);
        }
    }

    /** The background work that undoes the imports of restores which are not in effect. */
    public Controller restoreImports() {
        return lent.controller();
    }

    /** Takes only the last step, for a caller that has had to stop after the commit. */
    public Answer await(Change change, CommitResult committed) {
        return deliveries.await(change, new Answer(change, committed));
    }

    private Answer carryOut(Change change) {
        Principal principal = change.principal();
        return switch (change.what()) {
            case What.Edits edits ->
                change.options().how() instanceof How.Deferred how ? defer(change, edits, how) : commit(change, edits);
            case What.InVersions wanted -> new Answer(change, otherVersions.commit(change, wanted));
            case What.Undo(long transaction) -> new Answer(change, commits.undo(change, transaction));
            case What.Cancellation(String id, TargetId target) ->
                new Answer(change, kernel.transactions().confirmedCommits().cancel(principal, id, target));
            case What.Draft draft -> drafts.commit(change, draft);
            case What.Request request -> requests.commit(change, request);
            case What.Import(TargetId target, String backend, List<Path> paths) ->
                takeovers.importing(
                        principal, target, backend, paths, change.isDryRun(), found -> commits.of(change, found));
            case What.Adoption(TargetId target, boolean takesReset) ->
                commits.of(change, takeovers.adoption(principal, target, takesReset));
        };
    }

    /** Finds the command, commits the imports that it needs, and commits it. */
    private Answer commit(Change change, What.Edits edits) {
        if (edits instanceof What.Back && !change.isDryRun()) {
            // A repeated request would find nothing to take back, so it gets the result of the first.
            Optional<CommitResult> earlier = resolver.earlier(change);
            if (earlier.isPresent()) {
                return new Answer(change, earlier.get());
            }
        }
        Resolved resolved = resolver.resolve(change, edits);
        return lent.during(resolved, () -> commits.of(change, resolved));
    }

    /** Tries the command, plans the change, commits its imports, and hands it over. */
    private Answer defer(Change change, What.Edits edits, How.Deferred how) {
        DeferredChanges feature = verdicts.feature().get();
        Optional<String> earlier = change.isDryRun() ? Optional.empty() : feature.earlier(change, how);
        if (earlier.isPresent()) {
            return handedOver(change, List.of(), Deferral.NONE.startedAs(earlier.get()));
        }
        Resolved resolved = resolver.resolve(change, edits);
        return lent.during(resolved, () -> defer(change, resolved, how, feature));
    }

    private Answer defer(Change change, Resolved resolved, How.Deferred how, DeferredChanges feature) {
        Answer tried = commits.of(change, resolved.asDryRun());
        if (changesNothing(tried.result())) {
            if (how.start() != null && resolved.back() == null) { // its author would expect it to be made at that time
                throw new Failure.FailedPrecondition(
                                "the change makes no difference to the present configuration, so it cannot be scheduled")
                        .asException();
            }
            if (change.isDryRun()) {
                return tried;
            }
            if (!(how instanceof How.InWaves)) {
                return commits.of(change, resolved);
            }
        }
        DeferredChanges.Job job = feature.prepare(change, how, resolved.tried(tried.result()));
        Deferral plan = job.plan();
        if (change.isDryRun()) {
            return tried.with(tried.result().withEffects(job.effects())).with(plan);
        }
        if (!resolved.imports().isEmpty()) {
            Resolved rest =
                    resolved.with(commits.imports(change, resolved).request()).asDryRun();
            job = feature.prepare(
                    change, how, rest.tried(commits.of(change, rest).result()));
        }
        return handedOver(change, resolved.remarks(), plan.startedAs(job.start()));
    }

    private static boolean changesNothing(CommitResult tried) {
        return tried.targets().values().stream()
                .allMatch(one -> one.edits().isEmpty() && one.migrated().isEmpty());
    }

    private Answer handedOver(Change change, List<String> remarks, Deferral deferral) {
        var nothingYet = new CommitResult(0, kernel.clock().instant(), Map.of());
        return new Answer(change, nothingYet, remarks, Answer.Trial.NONE, null, deferral);
    }

    /** Whether a request has been sent before, so that its idempotency key has led to a transaction. */
    public boolean isRepeated(Change change) {
        return resolver.earlier(change).isPresent();
    }

    /** Offers an import to the author of some refused operations, if their devices have what they refer to. */
    public Optional<ImportOffer> offer(Principal principal, List<Operation> operations) {
        return importFirst.offer(principal, operations);
    }

    public Verdicts verdicts() {
        return verdicts;
    }

    public Drafts drafts() {
        return drafts;
    }

    public RequestCommits requests() {
        return requests;
    }

    public OtherVersions versions() {
        return otherVersions.versions();
    }
}
