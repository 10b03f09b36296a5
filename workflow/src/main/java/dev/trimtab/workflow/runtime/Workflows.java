package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.hash.Hashing;
import dev.trimtab.core.admission.Control;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.PolicyDecision.Access;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.SecretHolder;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.LogConsumer;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.past.PastService;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.Engine;
import dev.trimtab.workflow.Problem;
import dev.trimtab.workflow.ProblemException;
import dev.trimtab.workflow.State;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Workflows and their instances for people: who may read {@code /system/workflows/workflow/instances} sees them, and who may write it starts
 * and steers them, both only with the groups that the workflow acts with. Whoever an instance asks for an approval sees that instance too.
 * Thread-safe.
 */
public final class Workflows implements AutoCloseable {
    private static final int REASON_MAX = 1000;
    private static final int KEY_CHARS_MAX = 200;
    private static final int KEYED_ID_CHARS = 20;
    /** Most instances that one request ends. */
    private static final int CANCELLED_MAX = 1000;

    private static final Duration POLL = Duration.ofSeconds(1);

    private final WorkflowServices parts;
    private final Authorizer authorizer;
    private final Rights rights;

    private final Definitions definitions;
    private final Instances instances;
    private final Runner runner;
    private final Triggers triggers;
    private final ChangeHandler changes;
    /** Closes what {@link #start} has started, the last one first. */
    private final Deque<Runnable> stops = new ConcurrentLinkedDeque<>();

    /** A transaction that a workflow would make. */
    public record Planned(String comment, List<Effect.Write> operations) {}

    /**
     * What a workflow would do.
     *
     * @param assumed what it would wait for, and was taken to happen
     * @param end where it would end
     * @param effects what its transactions together would do that an undo cannot repair
     */
    public record Plan(List<Planned> transactions, List<String> assumed, State end, List<DestructiveEffect> effects) {}

    public Workflows(WorkflowServices parts, Models models, Authorizer authorizer) {
        this.parts = parts;
        this.authorizer = authorizer;
        this.rights = new Rights(authorizer);
        this.definitions = new Definitions(parts.targets(), parts.library());
        this.instances = new Instances(parts.store());
        this.runner = new Runner(parts, definitions, instances, rights);
        this.triggers = new Triggers(parts, definitions, instances, runner, rights);
        this.changes = changeHandler(models);
    }

    /** The server itself sees everything; what a workflow is told of it is up to its groups, and never a secret. */
    private ChangeHandler changeHandler(Models models) {
        Authorizer everything = (_, _, _) -> PolicyDecision.EVERYTHING;
        var past = new PastService(parts.store(), models, new ReadService(parts.targets(), everything));
        var server = new Principal("server", Set.of(), "server");
        return new ChangeHandler(
                parts,
                instances,
                runner,
                triggers,
                new History(parts.store(), parts.targets(), models, everything),
                new Changes(parts.targets(), past, rights),
                server);
    }

    /** The plugins with one more: it checks the definitions of workflows when they are committed. */
    public static Plugins checked(
            Plugins plugins,
            ConfigStore store,
            Models models,
            Targets targets,
            Authorizer authorizer,
            Library library) {
        var check = new DefinitionCheck(new Instances(store), models, targets, new Rights(authorizer), library);
        return DefinitionCheck.beside(plugins, models, check);
    }

    public SecretHolder secretHolder() {
        return new InstanceErasure(instances);
    }

    /** Sends requests within the allow-list of workflows; for functions. */
    public HttpCalls requests() {
        return runner.requests();
    }

    /** The oldest transaction that the history has to keep, so that workflows miss none. */
    public static LongSupplier firstNeeded(ConfigStore store) {
        return ChangeHandler.position(store)::firstNeeded;
    }

    /** Goes on with what was running, under a supervisor of its own; called once, when the configurations are there. */
    public void start() {
        start(new Supervisor(), CrashGuard.NONE);
    }

    /**
     * The same under the server's supervisor. Sets aside instances that were running at two crashes in a row.
     *
     * @param folder of this server alone, for crash markers
     */
    public void start(Supervisor supervisor, java.nio.file.Path folder) {
        start(supervisor, new CrashGuard(folder));
    }

    public void start(Supervisor supervisor, CrashGuard crashes) {
        runner.guard(crashes);
        changes.resumeListeners();
        var consumer = new LogConsumer(
                "workflow-changes", parts.store(), ChangeHandler.position(parts.store()), changes, parts.clock());
        runner.listeners().watch(consumer::wake);
        stops.push(parts.targets().feed().watch(consumer::wake));
        var overview = new InstanceCounts(parts.targets(), definitions, instances);
        List<Controller> controllers = List.of(
                consumer,
                runner,
                polling("workflow-schedules", triggers::pollSchedules),
                polling("workflow-state-triggers", triggers::pollState),
                polling("workflow-cleanup", () -> overview.look(parts.clock().instant(), consumer::savePosition)));
        controllers.forEach(controller -> stops.push(supervisor.start(controller)::close));
    }

    private static Controller polling(String name, Runnable work) {
        return Periodic.onLeader(name, POLL, work).startingNow();
    }

    /** By name, the newest version first. */
    public List<Workflow> all(Principal principal) {
        return definitions.all().stream()
                .filter(workflow -> may(principal, Action.READ, workflow))
                .toList();
    }

    private boolean may(Principal principal, Action action, Workflow workflow) {
        return authorizer.decide(principal, action, TargetId.SYSTEM).access(workflow.instances()) == Access.ALL;
    }

    /** Instances that {@code principal} may see, the newest first. */
    public List<Instance> instances(Principal principal, Predicate<Instance> wanted) {
        return instances.all().stream()
                .map(Instances.Kept::instance)
                .filter(wanted)
                .filter(visibleTo(principal))
                .sorted(Comparator.comparing(Instance::started).reversed())
                .toList();
    }

    /** The instances that have not ended, whoever may see them. For metrics and alarms. */
    public List<Instance> unfinished() {
        return everyInstance().filter(instance -> instance.ended() == null).toList();
    }

    /** The same with those that have ended. */
    public Stream<Instance> everyInstance() {
        return instances.all().stream().map(Instances.Kept::instance);
    }

    /** Follows what becomes of the instances that {@code principal} may see. */
    public InstanceNews news(Principal principal) {
        return new InstanceNews(instances, runner::turns, () -> visibleTo(principal));
    }

    /** For one answer, by one thread: the policy is asked once for each workflow, not for each instance. */
    private Predicate<Instance> visibleTo(Principal principal) {
        Map<Workflow.Id, Boolean> decided = new HashMap<>();
        return instance -> decided.computeIfAbsent(Workflow.Id.of(instance), id -> maySeeInstances(principal, id))
                || approval(instance)
                        .filter(one -> principal.groups().contains(one.group()))
                        .isPresent();
    }

    private boolean maySeeInstances(Principal principal, Workflow.Id id) {
        return definitions
                .find(id.name(), id.version())
                .filter(workflow -> may(principal, Action.READ, workflow))
                .filter(workflow -> rights.include(principal, workflow.groups()))
                .isPresent();
    }

    private static Optional<Effect.Approval> approval(Instance instance) {
        return Optional.ofNullable(instance.state().pending())
                .map(State.Pending::effect)
                .filter(Effect.Approval.class::isInstance)
                .map(Effect.Approval.class::cast);
    }

    static FailureException notFound(String id) {
        return new Failure.NotFound("workflow instance " + id + " does not exist").asException();
    }

    /**
     * One instance.
     *
     * @throws FailureException with {@code NotFound}, also for what is hidden
     */
    public Instance require(Principal principal, String id) {
        return instances
                .find(id)
                .map(Instances.Kept::instance)
                .filter(visibleTo(principal))
                .orElseThrow(() -> notFound(id));
    }

    /** The workflow in the version that an instance runs in. */
    public Workflow of(Instance instance) {
        return definitions.require(instance.workflow(), instance.version());
    }

    private Workflow startable(Principal principal, String name, @Nullable String version) {
        Workflow workflow = (version == null ? definitions.startable(name) : definitions.find(name, version))
                .filter(one -> may(principal, Action.READ, one))
                .orElseThrow(() -> new Failure.NotFound(
                                "there is no enabled workflow " + name + (version == null ? "" : " " + version))
                        .asException());
        requireSteering(principal, workflow);
        return workflow;
    }

    private void requireSteering(Principal principal, Workflow workflow) {
        String refused = principal.subject() + " may not start or steer instances of workflow " + workflow.name();
        parts.transactions()
                .admission()
                .require(new Control(Control.Kind.STEER, principal, workflow.name(), Duration.ZERO));
        if (!may(principal, Action.WRITE, workflow)) {
            throw new Failure.Denied(refused).asException();
        }
        if (!rights.include(principal, workflow.groups())) {
            throw new Failure.Denied(refused + ", which acts with the groups "
                            + workflow.groups().stream().sorted().toList())
                    .asException();
        }
    }

    /**
     * Starts an instance.
     *
     * @param version null for the newest that can be started
     * @throws FailureException with {@code FailedPrecondition} if there is an instance for the same object
     */
    public Instance start(Principal principal, String name, @Nullable String version, JsonNode input) {
        return start(runner.newId(), principal, name, version, input);
    }

    /**
     * Starts an instance once, however often the request is repeated. The key counts for one subject, as long as the instance is kept.
     *
     * @return the instance as it is now; empty if the key stands for another workflow, version or input
     */
    public Optional<Instance> startOnce(
            String key, Principal principal, String name, @Nullable String version, JsonNode input) {
        if (key.length() > KEY_CHARS_MAX) {
            throw new Failure.Malformed(Path.ROOT, "an idempotency key has at most " + KEY_CHARS_MAX + " characters")
                    .asException();
        }
        String id = keyedId(principal, key);
        try {
            if (instances.find(id).isEmpty()) {
                return Optional.of(start(id, principal, name, version, input));
            }
        } catch (FailureException e) {
            if (instances.find(id).isEmpty()) { // otherwise a concurrent request with the same key came first
                throw e;
            }
        }
        return Optional.of(require(principal, id))
                .filter(earlier -> earlier.workflow().equals(name)
                        && (version == null || earlier.version().equals(version))
                        && instances.hasInput(earlier, input));
    }

    /** Whether an idempotency key has started an instance that is still kept. */
    public boolean hasStarted(Principal principal, String key) {
        return instances.find(keyedId(principal, key)).isPresent();
    }

    private static String keyedId(Principal principal, String key) {
        return Hashing.sha256()
                .hashString(principal.subject() + "\n" + key, StandardCharsets.UTF_8)
                .toString()
                .substring(0, KEYED_ID_CHARS);
    }

    private Instance start(String id, Principal principal, String name, @Nullable String version, JsonNode input) {
        Workflow workflow = startable(principal, name, version);
        var start = new Runner.Start(id, name, workflow.version(), principal.subject(), input);
        Instance instance;
        try {
            instance = runner.create(start);
        } catch (ProblemException e) {
            throw new Failure.Malformed(Path.ROOT, e.problem().toString()).asException();
        }
        if (!runner.begin(instance.id(), instances.creation(instance))) {
            throw new Failure.FailedPrecondition("an instance of " + name + " is about '" + instance.key()
                            + "' already; wait until it has ended")
                    .asException();
        }
        return instance;
    }

    /** What {@link #start} would lead to. */
    public Plan plan(Principal principal, String name, @Nullable String version, JsonNode input) {
        Workflow workflow = startable(principal, name, version);
        try {
            workflow.definition().requireInput(input);
        } catch (ProblemException e) {
            throw new Failure.Malformed(Path.ROOT, e.problem().toString()).asException();
        }
        var facts = new Engine.Facts("dry-run", parts.clock().instant(), principal.subject(), workflow.settings());
        var engine = new Engine(workflow.definition(), facts);
        return new DryRun(parts, workflow, engine, principal.subject(), runner).play(input, principal);
    }

    /** Does the step again at which an instance has failed. */
    public Instance retry(Principal principal, String id) {
        return steer(principal, id, State.Status.FAILED, (engine, state, now) -> engine.retry(state, now));
    }

    /** Goes on behind the step at which an instance has failed. */
    public Instance skip(Principal principal, String id, String reason) {
        String note = "skipped by " + principal.subject() + ": " + reason(reason);
        return steer(principal, id, State.Status.FAILED, (engine, state, now) -> engine.skip(state, note, now));
    }

    /** Keeps an instance from taking another step until it is resumed. Its timeouts keep running. */
    public Instance pause(Principal principal, String id, String reason) {
        var pause = new Instance.Pause(
                principal.subject(), reason(reason), parts.clock().instant());
        requireSteering(principal, of(require(principal, id)));
        return runner.pause(
                id,
                instance -> {
                    if (instance.state().status() != State.Status.RUNNING || instance.pause() != null) {
                        throw new Failure.FailedPrecondition("instance " + id
                                        + (instance.pause() == null ? " is not running" : " is paused already"))
                                .asException();
                    }
                },
                pause);
    }

    /** Ends a pause. */
    public Instance resume(Principal principal, String id) {
        requireSteering(principal, of(require(principal, id)));
        return runner.pause(
                id,
                instance -> {
                    if (instance.pause() == null) {
                        throw new Failure.FailedPrecondition("instance " + id + " is not paused").asException();
                    }
                },
                null);
    }

    /** Throws unless {@code principal} may start the newest version of a workflow */
    public void requireStartable(Principal principal, String name) {
        startable(principal, name, null);
    }

    /**
     * Ends an instance, and the one that it waits for.
     *
     * @param undo whether what it has changed is undone first
     * @throws FailureException with {@code FailedPrecondition} if it is being undone already
     */
    public Instance cancel(Principal principal, String id, boolean undo, String reason) {
        Problem problem = cancelled(principal, reason);
        return steer(principal, id, null, (engine, state, now) -> {
            if (undo && state.undoing()) {
                throw new Failure.FailedPrecondition("instance " + id
                                + " is being undone already; to leave the rest as it is, cancel it without undoing")
                        .asException();
            }
            return cancel(id, problem, undo).of(engine, state, now);
        });
    }

    private InstanceExecutor.Decision cancel(String id, Problem problem, boolean undo) {
        return (engine, state, now) -> {
            if (state.status().isEnd() || (undo && state.undoing())) {
                return state;
            }
            State.Pending pending = state.pending();
            if (pending != null && pending.made() && pending.effect() instanceof Effect.Child child && child.await()) {
                String other = Instance.child(id, pending);
                runner.steer(other, _ -> {}, cancel(other, problem, undo));
            }
            return engine.cancel(state, problem, undo, now);
        };
    }

    /**
     * What became of the failed instances of a workflow.
     *
     * @param left how many are failed still
     */
    public record Cancelled(int cancelled, int left) {}

    /** Ends the failed instances of a workflow, the oldest first and at most 1,000; what they have changed stays. */
    public Cancelled cancelFailed(Principal principal, String name, String reason) {
        if (all(principal).stream().noneMatch(workflow -> workflow.name().equals(name))) {
            throw new Failure.NotFound("there is no workflow " + name).asException();
        }
        Problem problem = cancelled(principal, reason);
        List<Instance> failed = instances(
                        principal,
                        one -> one.workflow().equals(name) && one.state().status() == State.Status.FAILED)
                .reversed();
        failed.forEach(one -> requireSteering(principal, of(one)));
        int cancelled = 0;
        for (Instance one : failed.subList(0, Math.min(failed.size(), CANCELLED_MAX))) {
            try {
                steer(
                        principal,
                        one.id(),
                        State.Status.FAILED,
                        (engine, state, now) -> engine.cancel(state, problem, false, now));
                cancelled++;
            } catch (FailureException e) {
                if (!(e.failure() instanceof Failure.FailedPrecondition)) { // somebody else has just decided about it
                    throw e;
                }
            }
        }
        return new Cancelled(cancelled, failed.size() - cancelled);
    }

    private static Problem cancelled(Principal principal, String reason) {
        return new Problem(
                "about:blank", 499, "cancelled", "cancelled by " + principal.subject() + ": " + reason(reason));
    }

    private static String reason(String reason) {
        if (reason.isBlank() || reason.length() > REASON_MAX) {
            throw new Failure.Malformed(Path.ROOT, "say why in 'reason', in at most " + REASON_MAX + " characters")
                    .asException();
        }
        return reason;
    }

    /** @param wanted null for any status but an end */
    private Instance steer(
            Principal principal, String id, State.@Nullable Status wanted, InstanceExecutor.Decision decision) {
        requireSteering(principal, of(require(principal, id)));
        return runner.steer(
                id,
                instance -> {
                    State.Status status = instance.state().status();
                    if (status.isEnd() || (wanted != null && status != wanted)) {
                        throw new Failure.FailedPrecondition("instance " + id + " is "
                                        + status.name().toLowerCase(java.util.Locale.ROOT)
                                        + (wanted == null ? "" : ", not failed"))
                                .asException();
                    }
                },
                decision);
    }

    /**
     * Answers an instance that waits for an approval; for members of the group that it asks.
     *
     * @param approved false to refuse, which is an error in the workflow
     */
    public Instance decide(Principal principal, String id, boolean approved, String comment) {
        require(principal, id);
        if (comment.length() > REASON_MAX) {
            throw new Failure.Malformed(Path.ROOT, "a comment has at most " + REASON_MAX + " characters").asException();
        }
        String by = principal.subject();
        return runner.steer(
                id,
                instance -> {
                    Effect.Approval approval = approval(instance)
                            .orElseThrow(() -> new Failure.FailedPrecondition(
                                            "instance " + id + " does not wait for an approval")
                                    .asException());
                    if (!principal.groups().contains(approval.group())) {
                        throw new Failure.Denied(by + " is not in group " + approval.group()).asException();
                    }
                    if (approved
                            && approval.excludesRequester()
                            && by.equals(instance.cause().requester())) {
                        throw new Failure.Denied(by + " asked for this; another member of " + approval.group()
                                        + " has to approve it")
                                .asException();
                    }
                },
                (engine, state, now) -> approved
                        ? engine.answer(
                                state,
                                new Engine.Answer(
                                        JsonNodeFactory.instance
                                                .objectNode()
                                                .put("by", by)
                                                .put("comment", comment),
                                        State.Result.DONE,
                                        0,
                                        "approved by " + by + (comment.isEmpty() ? "" : ": " + comment)),
                                now)
                        : engine.refuse(
                                state,
                                Problem.standard(
                                        "authorization",
                                        403,
                                        "refused by " + by + (comment.isEmpty() ? "" : ": " + comment)),
                                now));
    }

    @Override
    public void close() {
        while (!stops.isEmpty()) {
            stops.pop().run();
        }
        runner.close();
    }
}
