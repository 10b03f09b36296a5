package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Ascii;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.runtime.Configurations;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.InstanceStarter;
import dev.trimtab.workflow.runtime.Workflows;
import dev.trimtab.workflow.runtime.WriteTerms;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Rollouts for people. Each is an instance of a workflow, and has its rights. Thread-safe. */
public final class Rollouts {
    public static final String WORKFLOW = "rollout";
    static final String OF_CHANGES = "change-rollout";
    static final String OF_UNDOS = "undo-rollout";

    private static final int COMMENT_MAX = 1000;

    private final Workflows workflows;
    private final ReadService reads;
    private final TransactionService transactions;
    private final Ownership ownership;
    private final InstantSource clock;
    private final Subjects subjects;

    /** What to roll out; {@code downgrade} says that a lower version is meant. */
    public record Request(String target, String deployment, String version, boolean downgrade) {}

    Rollouts(Kernel kernel, Workflows workflows, Ownership ownership, Subjects subjects) {
        this.workflows = workflows;
        this.reads = kernel.reads();
        this.transactions = kernel.transactions();
        this.ownership = ownership;
        this.clock = kernel.clock();
        this.subjects = subjects;
    }

    /**
     * Starts a rollout. An earlier one of the deployment that only waits for skipped clusters ends.
     *
     * @param key an idempotency key; null for none
     * @return empty if the key stands for another request
     * @throws FailureException if the model would refuse the version on a cluster, or another rollout is under way
     */
    public Optional<Progress> start(Principal principal, Request request, @Nullable String key, Consent consent) {
        return start(principal, request, key, consent, Map.of());
    }

    /** Starts a rollout with more members in the instance's input. */
    Optional<Progress> start(
            Principal principal, Request request, @Nullable String key, Consent consent, Map<String, Object> more) {
        return start(principal, request, key, consent, more, _ -> {});
    }

    /** @param beforeStart gets the dry run of a request that is valid and not repeated */
    Optional<Progress> start(
            Principal principal,
            Request request,
            @Nullable String key,
            Consent consent,
            Map<String, Object> more,
            Consumer<CommitResult> beforeStart) {
        workflows.starter().requireStartable(principal, WORKFLOW);
        if (!hasStarted(principal, key)) {
            List<Progress> open = list(principal, request.target(), request.deployment()).stream()
                    .filter(earlier ->
                            earlier.isOfBundle() && earlier.instance().ended() == null)
                    .toList();
            for (Progress earlier : open) {
                if (!earlier.isFinished()) {
                    throw new Failure.FailedPrecondition(
                                    "the rollout " + earlier.instance().id() + " of '" + request.deployment()
                                            + "' has not ended; wait for it, or abort it")
                            .asException();
                }
            }
            CommitResult tried = validate(principal, request);
            transactions.requireConsent(principal, consent, tried.effects());
            beforeStart.accept(tried);
            open.forEach(earlier -> workflows
                    .steering()
                    .cancel(
                            principal,
                            earlier.instance().id(),
                            false,
                            "a rollout of " + request.version() + " takes over"));
        }
        JsonNode input =
                Rollout.JSON.<ObjectNode>valueToTree(request).setAll(Rollout.JSON.<ObjectNode>valueToTree(more));
        return (key == null
                        ? Optional.of(
                                workflows.starter().start(principal, WORKFLOW, null, input, WriteTerms.of(consent)))
                        : workflows.starter().startOnce(key, principal, WORKFLOW, null, input, WriteTerms.of(consent)))
                .map(Progress::new);
    }

    /**
     * Starts the rollout of a change or a template.
     *
     * @param given an idempotency key; null for none
     * @param request stands for everything that was asked, and tells no secret
     * @param ordering tries the request out
     * @param scheduling stores the schedule under the rollout's id; null if it starts at once
     * @return empty if the key stands for another request
     */
    Optional<Progress> start(
            Principal principal,
            @Nullable String given,
            String request,
            Supplier<Order> ordering,
            WriteTerms terms,
            @Nullable BiConsumer<String, Order> scheduling) {
        InstanceStarter starter = workflows.starter();

        String key = given == null ? UUID.randomUUID().toString() : given;
        String id = InstanceStarter.keyedId(principal, key);
        if (!starter.hasStarted(principal, key)) {
            Order order = ordering.get();
            subjects.plan(order, reader(principal));
            ObjectNode input = Rollout.JSON
                    .createObjectNode()
                    .put("target", TargetId.SYSTEM.value())
                    .put("deployment", order.title())
                    .put("request", request)
                    .put(
                            "service",
                            order.template() == null ? "" : order.template().service());
            if (!order.comment().isEmpty()) {
                input.put("comment", Ascii.truncate(order.comment(), COMMENT_MAX, "..."));
            }
            if (order.undo() != null) {
                input.put("undoes", order.undo().rollout());
            }
            synchronized (this) { // the order of a rollout that runs is never replaced
                if (!starter.hasStarted(principal, key)) {
                    requireNoOverlap(order);
                    if (scheduling != null) {
                        scheduling.accept(id, order);
                        input.put(Progress.HAS_SCHEDULE, true);
                    }
                    subjects.orders.put(id, order, false);
                    starter.startForAuthor(key, principal, order.undo() == null ? OF_CHANGES : OF_UNDOS, input, terms);
                    subjects.supersessions.watch(id, order);
                }
            }
        }
        return Optional.of(workflows.require(principal, id))
                .filter(instance ->
                        instance.state().input().path("request").asText().equals(request))
                .map(Progress::new);
    }

    /** Whether an idempotency key has started a rollout; false for null. */
    boolean hasStarted(Principal principal, @Nullable String key) {
        return key != null && workflows.starter().hasStarted(principal, key);
    }

    /** An order with waves of these sizes; with those of its policy if there are none. */
    Order divided(Principal principal, Order order, String sizes) {
        return sizes.isEmpty()
                ? order
                : order.in(Planner.plan(
                                Rollout.ofOrder(order),
                                subjects.beforeStart(order, reader(principal)),
                                Policy.waves(sizes))
                        .position()
                        .waves());
    }

    /** The waves that an order would have. */
    List<Rollout.Wave> plan(Principal principal, Order order) {
        requireNoOverlap(order);
        return subjects.plan(order, reader(principal)).position().waves();
    }

    Policy policy(Principal principal, Order order) {
        return subjects.beforeStart(order, reader(principal)).policy();
    }

    /** Returns empty until the rollout's plan is made. */
    Optional<Subject> subject(Principal principal, Progress progress) {
        return whole(progress)
                .rollout()
                .map(rollout -> subjects.of(progress.instance().id(), rollout, reader(principal)));
    }

    List<String> warnings(Principal principal, Order order) {
        return subjects.warnings.of(principal, order, subjects.beforeStart(order, reader(principal)));
    }

    /** Which of two rollouts reaches a target last is chance. */
    private void requireNoOverlap(Order order) {
        for (Instance open : workflows.unfinished()) {
            if (Progress.isRollout(open)
                    && subjects.orders.find(open.id()).filter(order::overlaps).isPresent()) {
                throw Planner.refusal("the rollout " + open.id()
                        + " changes the same values, and has not ended: wait for it, or abort it. If all its waves are done, an abort undoes nothing"
                        + ". If you may not see it, ask an administrator");
            }
        }
    }

    private Function<String, VisibleTarget> reader(Principal principal) {
        return target -> reads.read(principal, Action.READ, Configurations.target(target));
    }

    /** Returns the progress with the whole lists of its members. */
    Progress whole(Progress progress) {
        return new Progress(progress.instance(), subjects.lists::whole);
    }

    /** Goes on with a rollout of another server, whose configuration has been restored. */
    public Progress resume(Principal principal, Resumption from, boolean isPaused) {
        ObjectNode input = Rollout.JSON.valueToTree(from.request());
        input.set("resume", Rollout.JSON.valueToTree(from));

        if (isPaused) {
            return new Progress(workflows
                    .starter()
                    .startPaused(principal, WORKFLOW, input, Instance.Pause.ofRestore(clock.instant())));
        }
        Instance started = workflows.starter().start(principal, WORKFLOW, null, input);
        return new Progress(
                from.paused() == null ? started : workflows.steering().pause(principal, started.id(), from.paused()));
    }

    /** Tries the version on all clusters at once, so that the last wave is not the first to be refused. */
    CommitResult validate(Principal principal, Request request) {
        Deployment deployment = deployment(principal, request.target(), request.deployment());
        BundleVersion.plan(ownership, request.target(), deployment, request.version(), request.downgrade());
        VersionChange change = deployment.change();
        deployment.clusters().stream()
                .filter(cluster -> cluster.hold() == null)
                .forEach(cluster -> change.pin(cluster, request.version(), request.downgrade()));
        List<Operation> operations = Configurations.operations(change.effect(""));
        return operations.isEmpty()
                ? new CommitResult(0, clock.instant(), Map.of())
                : transactions.commit(new Command(principal.as(Source.WORKFLOW), operations).asDryRun());
    }

    Deployment deployment(Principal principal, String target, String name) {
        return new Deployment(reader(principal).apply(target), name, clock.instant());
    }

    /** The newest first; null for any target or deployment. */
    public List<Progress> list(Principal principal, @Nullable String target, @Nullable String deployment) {
        return workflows.instances(principal, Progress::isRollout).stream()
                .map(Progress::new)
                .filter(one -> target == null || one.requested("target").equals(target))
                .filter(one -> deployment == null || one.requested("deployment").equals(deployment))
                .toList();
    }

    /** Returns one rollout. A rollout that the principal may not see is not found. */
    public Progress require(Principal principal, String id) {
        return workflows
                .anyInstance(id)
                .filter(instance -> Progress.isRollout(instance) && workflows.isVisible(principal, instance))
                .map(Progress::new)
                .orElseThrow(() -> new Failure.NotFound("there is no rollout " + id).asException());
    }

    boolean isOpen(String id) {
        return workflows.anyInstance(id).filter(one -> one.ended() == null).isPresent();
    }

    /** Returns the waves, with the members as {@code principal} may read them. */
    public List<Progress.Wave> waves(Principal principal, Progress cut) {
        Progress progress = whole(cut);
        Predicate<String> isShown = member -> progress.isOfBundle()
                || reads.find(principal, Action.READ, new TargetId(member.split(":", 2)[0]))
                        .isPresent();
        try {
            return progress.waves(subject(principal, cut).orElse(null), isShown);
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.NotFound || e.failure() instanceof Failure.Denied) {
                return progress.waves(null, isShown);
            }
            throw e;
        }
    }

    public Progress pause(Principal principal, String id, String reason) {
        require(principal, id);
        return new Progress(workflows.steering().pause(principal, id, reason));
    }

    /** Ends a pause, or does the step again at which the rollout has failed. */
    public Progress resume(Principal principal, String id, Consent consent) {
        boolean hasFailed = require(principal, id).status() == Progress.Status.FAILED;
        return new Progress(
                hasFailed
                        ? workflows.steering().retry(principal, id, consent)
                        : workflows.steering().resume(principal, id));
    }

    /** A rollout that only waits for skipped clusters does not go back: it stops waiting. */
    public Progress abort(Principal principal, String id, boolean goBack, String reason) {
        Progress progress = require(principal, id);

        if (!goBack
                && progress.rollout()
                        .flatMap(rollout -> transactions
                                .confirmedCommits()
                                .deadline(
                                        OnTargets.commitId(id),
                                        rollout.commits().transaction()))
                        .filter(clock.instant()::isBefore)
                        .isPresent()) {
            throw Planner.refusal(
                    "the rollback timer of the last wave would undo that wave. Confirm its commit first, or abort without keeping the changes. On the command line, run 'trimtab pending confirm "
                            + OnTargets.commitId(id) + "'");
        }
        return new Progress(workflows
                .steering()
                .cancel(
                        principal,
                        id,
                        goBack && !progress.isFinished(),
                        reason,
                        "abort it, and choose to keep its changes (--keep on the command line)"));
    }
}
