package dev.trimtab.feature.services.render;

import com.google.common.collect.Collections2;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.ClaimChanges;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.candidate.Workspace;
import dev.trimtab.core.command.Notices;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.memory.WorkingMemory;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.services.catalog.Definition;
import dev.trimtab.feature.services.catalog.Offer;
import dev.trimtab.feature.services.template.Rule;
import dev.trimtab.feature.services.template.Template;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Renders one command. An outdated rule runs twice: on its earlier inputs, which gives the claims to drop, and on the present ones.
 * The values that this changes may outdate the rules of higher levels. Not thread-safe.
 */
final class Rendering {
    static final int NEW_CLAIMS_MAX = 1_000_000;

    private static final int ROUNDS_MAX = 100;

    /** What a new claim takes while its command is built, without its texts. */
    private static final int CLAIM_BYTES = 1000;

    private final Workspace workspace;
    private final CatalogChange change;
    private final ConfigStore store;
    private final Refusals refusals;
    private final RoleCheck roles;
    private final Inputs before;
    private final Schedule schedule;
    private final Map<TargetId, TargetOutput> outputs = new TreeMap<>();
    private final Map<TargetId, List<Edit>> scheduled = new HashMap<>();
    private final Set<TargetId> referable = new HashSet<>();
    private Returns returns;
    private final Warnings warnings;
    private int newClaims;
    private long newBytes;

    Rendering(Workspace workspace, CatalogChange change, Authorizer authorizer, ConfigStore store) {
        this.store = store;
        this.returns = new Returns(store, List.of(), false, true);
        this.workspace = workspace;
        this.change = change;
        this.refusals = new Refusals(workspace.command(), authorizer);
        this.roles = new RoleCheck(authorizer, refusals, RoleCheck.appliesTo(workspace.command()));
        this.warnings = new Warnings(workspace, refusals);
        this.before = new Inputs(workspace::before);
        this.schedule = new Schedule(change.after(), change.templates(), before);
    }

    Map<TargetId, ClaimChanges> run(MarkRecords records, SetMultimap<TargetId, NodeKey> redeployed) {
        try {
            change.requireNoInstancesLeft(workspace);
            allocate();
            if (workspace.drafted().stream().anyMatch(this::hasInvalidInstances)) {
                return Map.of(); // validation refuses the command, and says it better
            }
            returns = new Removals(store, workspace, change).find();
            if (!redeployed.isEmpty()) {
                warnings.ofRedeploy();
            }
            redeployed.keySet().forEach(target -> output(target).redeploy(redeployed.get(target)));
            renderOrNameCause();
            requireAllocated();
        } catch (RenderException e) {
            throw refusals.of(e);
        }
        requireNoConflicts();
        Map<TargetId, ClaimChanges> rendered = new HashMap<>();
        outputs.forEach((target, output) ->
                output.finish(refusals, records, referable).ifPresent(result -> rendered.put(target, result)));
        warnings.ofDefinitions(change);
        workspace.drafted().forEach(this::warnOfFreed);
        outputs.forEach((target, output) -> output.movedByAdoption().forEach(list -> warnings.ofMoved(target, list)));
        workspace.tell(notices());
        return rendered;
    }

    /** One target after the other, since their instances may share a pool. */
    private void allocate() {
        List<Operation> allocations = allocations(true);
        requireMayAllocate(allocations);
        Multimaps.index(allocations, Operation::target).asMap().forEach((target, all) -> {
            var pools = new SharedPools(change, before, new Inputs(workspace.after()));
            workspace
                    .draft(target)
                    .allocate(all.stream().map(pools::withoutTaken).toList(), reachableFrom(target));
        });
        if (roles.applies()) {
            var pools = new SharedPools(change, before, new Inputs(workspace.after()));
            workspace
                    .drafted()
                    .forEach(target -> pools.requireFree(
                            target, () -> nodes(target, workspace.draft(target).edits())));
        }
    }

    private void warnOfFreed(TargetId home) {
        for (Offer offer : change.after().byTarget().get(home)) {
            change.templates()
                    .of(offer)
                    .filter(template -> offer.home().id().equals(home)
                            && !template.pools().isEmpty()
                            && !change.fresh().contains(offer))
                    .ifPresent(template -> new Allocating(
                                    offer, template, before, new Inputs(workspace.after()), roles, refusals)
                            .freedInUse(nodes(home, workspace.draft(home).edits()))
                            .forEach(warnings::ofFreed));
        }
    }

    private Set<TargetId> reachableFrom(TargetId home) {
        return change.after().byTarget().get(home).stream()
                .filter(offer -> offer.home().id().equals(home))
                .flatMap(offer -> offer.reachable().keySet().stream())
                .collect(Collectors.toSet());
    }

    private void requireNoConflicts() {
        ListMultimap<TargetId, Conflict> conflicts = LinkedListMultimap.create();
        outputs.forEach((target, output) -> conflicts.putAll(target, output.conflicts()));
        if (!conflicts.isEmpty()) {
            throw refusals.of(conflicts);
        }
    }

    private Notices notices() {
        return new Notices(
                warnings.all(),
                outputs.values().stream()
                        .flatMap(TargetOutput::transfers)
                        .filter(one -> refusals.mayRead(one.target(), one.path()))
                        .toList(),
                List.of());
    }

    private void requireMayAllocate(List<Operation> allocations) {
        if (workspace.command().is(Trait.NO_ALLOCATION) && !allocations.isEmpty()) {
            Operation first = allocations.getFirst();
            throw new Failure.FailedPrecondition(
                            "the files lack the allocated value of " + refusals.place(first.target(), first.path())
                                    + (allocations.size() > 1 ? ", and " + (allocations.size() - 1) + " more" : "")
                                    + ". New values may differ from those that the backends have. Add the values to the files, or give --allocate-again")
                    .asException();
        }
    }

    /** Where services write too, their output may still make the target valid. */
    private boolean hasInvalidInstances(TargetId target) {
        List<Offer> offers = change.after().byTarget().get(target);
        return !workspace.draft(target).violations().isEmpty()
                && !offers.isEmpty()
                && offers.stream().noneMatch(offer -> offer.reachable().containsKey(target));
    }

    private List<Operation> allocations(boolean checksNew) {
        var after = new Inputs(workspace.after());
        Map<Offer.Id, List<Operation>> found = new LinkedHashMap<>();
        for (Offer offer : change.fresh()) {
            change.templates()
                    .of(offer)
                    .ifPresent(template -> found.put(
                            offer.id(),
                            new Allocating(offer, template, before, after, roles, refusals)
                                    .of(
                                            List.of(Instance.root(
                                                    template.models().getFirst().model())),
                                            false)));
        }
        for (TargetId target : workspace.drafted()) {
            for (Offer offer : change.after().byTarget().get(target)) {
                change.templates()
                        .of(offer)
                        .filter(template -> offer.home().id().equals(target)
                                && !template.pools().isEmpty())
                        .ifPresent(template -> found.computeIfAbsent(
                                offer.id(),
                                _ -> new Allocating(offer, template, before, after, roles, refusals)
                                        .of(
                                                nodes(
                                                        target,
                                                        workspace.draft(target).edits()),
                                                checksNew
                                                        && !workspace.command().is(Trait.UNDO))));
            }
        }
        return found.values().stream().flatMap(List::stream).toList();
    }

    /** In an instance that another service makes, an allocated value would have no owner. */
    private void requireAllocated() {
        allocations(false).stream().findFirst().ifPresent(missing -> {
            throw new Failure.FailedPrecondition(
                            refusals.place(missing.target(), missing.path())
                                    + " has no value; a service that makes an instance must set the leaves that are otherwise allocated")
                    .asException();
        });
    }

    /** An instance that another service writes may fail only because that service has left it incomplete. */
    private void renderOrNameCause() {
        try {
            renderAll();
        } catch (RenderException e) {
            if (output(e.instance().target()).keepsForPeople(e.instance().path())) {
                throw refusals.of(e.instance(), Refusals.KEPT_FOR_PEOPLE);
            }
            requireAllocated();
            throw e;
        }
    }

    private void renderAll() {
        workspace.drafted().forEach(this::output);
        for (Offer offer : change.outdated()) {
            change.templatesBefore()
                    .of(offer)
                    .ifPresent(template -> ServiceRenderer.forEachRun(offer, template, before, this::dropClaimsOf));
        }
        change.fresh()
                .forEach(offer -> change.templates().of(offer).ifPresent(template -> schedule.addAll(offer, template)));
        scheduleReaders();
        for (int round = 0; round == 0 || !schedule.next().isEmpty(); round++) {
            if (round == ROUNDS_MAX) {
                throw new Failure.FailedPrecondition("rules feed each other more than " + ROUNDS_MAX + " levels deep")
                        .asException();
            }
            var now = new Inputs(workspace.after());
            List<Schedule.Job> jobs = schedule.next();
            jobs.forEach(this::dropClaims); // all of them first: a claim may pass to another variant of its rule
            jobs.forEach(job -> render(job, now));
            Map<RenderInput, Boolean> detached = new HashMap<>();
            outputs.values()
                    .forEach(output -> output.apply(
                            instance -> detached.computeIfAbsent(instance, _ -> isDetached(instance, now))));
            scheduleReaders();
        }
    }

    private TargetOutput output(TargetId target) {
        return outputs.computeIfAbsent(target, _ -> new TargetOutput(workspace, target, returns, store));
    }

    private void scheduleReaders() {
        for (TargetId target : workspace.drafted()) {
            List<Edit> edits = workspace.draft(target).edits();
            List<Edit> known = Objects.requireNonNullElse(scheduled.put(target, edits), List.of());
            if (!known.equals(edits)) {
                schedule.addReaders(
                        target, nodes(target, Sets.symmetricDifference(new HashSet<>(known), new HashSet<>(edits))));
            }
        }
    }

    private List<Instance> nodes(TargetId target, Collection<Edit> edits) {
        LoadedModel model = workspace.draft(target).model();
        return edits.stream()
                .map(edit -> PathResolver.logged(model, edit.path()))
                .toList();
    }

    private void dropClaims(Schedule.Job job) {
        if (job.renderedFrom != null) {
            job.runs(job.renderedFrom).forEach(this::dropClaimsOf);
        }
    }

    private void dropClaimsOf(RuleRun run) {
        run.claimsIfAny().forEach((target, claim) -> output(target).remove(claim));
        run.leftovers().forEach((target, claim) -> output(target).remove(claim));
        warnings.ofEarlierRun(run.scope());
    }

    private void render(Schedule.Job job, Inputs now) {
        Definition definition = job.offer.definition();
        boolean hasOtherRole = change.changesRole(definition);
        Set<Rule.Read> forbidden = change.templates().order().forbidden(definition.name(), job.rule);
        job.runs(now).forEach(run -> {
            run.claims().forEach((target, claim) -> {
                forbidden.forEach(read -> requireNoCircle(read, target, claim));
                boolean isNew = output(target).add(claim);
                if (isNew || hasOtherRole) {
                    roles.requireMayRead(
                            definition, Collections2.transform(job.rule.reads(), Rule.Read::node), run.scope(), now);
                    roles.requireMayWrite(definition, target, claim);
                }
                if (isNew) {
                    count(claim);
                    warnings.ofNewClaim(target, claim);
                }
            });
            run.leftovers().forEach((target, claim) -> output(target).keepLeftover(claim));
            warnings.ofRun(run.scope());
        });
        referable.addAll(job.offer.reachable().keySet());
        job.renderedFrom = now;
        job.outdated.clear();
    }

    private void requireNoCircle(Rule.Read read, TargetId target, Claim claim) {
        Path path = claim.node().path();
        if (read.mayConcern(path)
                && read.node()
                        .root()
                        .descendant(path)
                        .filter(read.node()::equals)
                        .isPresent()) {
            throw new RenderException(
                    claim.by().instance(),
                    "rule '" + claim.by().rule() + "' would write " + refusals.place(target, path)
                            + ", on which its own input depends; choose another name");
        }
    }

    private void count(Claim claim) {
        if (++newClaims > NEW_CLAIMS_MAX) {
            throw new RenderException(
                    claim.by().instance(),
                    "services make more than " + NEW_CLAIMS_MAX + " new values in one transaction");
        }
        NodeKey node = claim.node();
        newBytes += CLAIM_BYTES
                + (long) WorkingMemory.COPIES
                        * (claim.value().length() + node.name().length())
                + node.parent().length();
        WorkingMemory.current().need(newBytes);
    }

    private boolean isDetached(RenderInput instance, Inputs now) {
        Offer offer = change.after().offers().get(new Offer.Id(instance.service(), instance.target()));
        Template template = offer == null ? null : change.templates().of(offer).orElse(null);
        return template != null
                && Slot.of(template.models().getFirst().model(), NodeKey.of(instance.path())).stream()
                        .flatMap(slot -> now
                                .entries(
                                        instance.target(),
                                        template.instances(),
                                        Prefix.of(slot.at(), Integer.MAX_VALUE))
                                .stream())
                        .anyMatch(entry -> template.controls().modeOf(entry).equals("detached"));
    }
}
