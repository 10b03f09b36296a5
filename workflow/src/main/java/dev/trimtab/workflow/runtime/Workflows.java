package dev.trimtab.workflow.runtime;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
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
import dev.trimtab.queries.past.PastService;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.State;
import java.time.Duration;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs the workflow controllers, and lists the workflows and instances that a user may see. Thread-safe. */
public final class Workflows implements AutoCloseable {
    /** The name under which a restore pauses schedules and triggers. */
    public static final String TRIGGERS = "triggers";

    private static final Duration POLL = Duration.ofSeconds(1);

    private final WorkflowServices parts;
    private final WorkflowAccess access;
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

        this.rights = new Rights(authorizer);
        this.definitions = new Definitions(parts.targets(), parts.library());
        this.instances = new Instances(parts.store());
        this.access = new WorkflowAccess(parts, definitions, authorizer, rights);
        this.runner = new Runner(parts, definitions, instances, rights);
        this.triggers = new Triggers(parts, definitions, instances, runner, rights);
        this.changes = changeHandler(models);
    }

    /** Reads with all rights. A workflow's groups limit what it is given, and it never gets a secret. */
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

    /** The check that every change of {@code system} has to pass, so that new workflows can be told from those of earlier releases. */
    public AdmissionCheck check() {
        return runner.earlier();
    }

    /** The check that keeps a migration from taking away the paths of an enabled workflow. */
    public AdmissionCheck paths() {
        return new WorkflowPaths(definitions, instances);
    }

    public InstanceStarter starter() {
        return new InstanceStarter(parts, this, access, instances, runner);
    }

    public Steering steering() {
        return new Steering(parts, this, access, runner);
    }

    /** Pauses every running instance. Called before {@link #start}. */
    public void pauseAfterRestore() {
        runner.pauseAll(Instance.Pause.ofRestore(parts.clock().instant()));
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

    /** Resumes the running instances, under a supervisor of its own; called once, when the configurations are there. */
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
        var overview = new InstanceCounts(parts.targets(), definitions, instances, parts.clock());
        List<Controller> controllers = List.of(
                consumer,
                runner,
                polling("workflow-schedules", triggers::pollSchedules),
                polling("workflow-missed-changes", triggers::pollMissed),
                polling("workflow-state-triggers", triggers::pollState),
                polling("workflow-cleanup", () -> overview.look(consumer::savePosition)));
        controllers.forEach(controller -> stops.push(supervisor.start(controller)::close));
    }

    private static Controller polling(String name, Runnable work) {
        return Periodic.onLeader(name, POLL, work).startingNow();
    }

    /** By name, the newest version first. */
    public List<Workflow> all(Principal principal) {
        return definitions.all().stream()
                .filter(workflow -> access.may(principal, Action.READ, workflow))
                .toList();
    }

    /** Instances that {@code principal} may see, the newest first. */
    public List<Instance> instances(Principal principal, Predicate<Instance> wanted) {
        return instances.all().stream()
                .map(Instances.Kept::instance)
                .filter(wanted)
                .filter(access.visibleTo(principal))
                .sorted(Comparator.comparing(Instance::started).reversed())
                .toList();
    }

    /** The same for people to read, with the instances that the principal's own changes have started. */
    public List<Instance> shown(Principal principal, Predicate<Instance> wanted) {
        return everyInstance()
                .filter(wanted)
                .map(access.shownTo(principal))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(Instance::started).reversed())
                .toList();
    }

    /** One of those; fails with {@code NotFound} for any other. */
    public Instance show(Principal principal, String id) {
        return anyInstance(id).flatMap(access.shownTo(principal)).orElseThrow(() -> notFound(id));
    }

    /** The instances that have not ended, whoever may see them. For metrics and alarms. */
    public List<Instance> unfinished() {
        return everyInstance().filter(instance -> instance.ended() == null).toList();
    }

    /** The same with those that have ended. */
    public Stream<Instance> everyInstance() {
        return instances.all().stream().map(Instances.Kept::instance);
    }

    /** Follows the instances that {@code principal} may see. */
    public InstanceUpdates news(Principal principal) {
        return new InstanceUpdates(instances, runner::turns, () -> access.shownTo(principal));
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
                .filter(access.visibleTo(principal))
                .orElseThrow(() -> notFound(id));
    }

    /** Returns an instance, whoever may see it. */
    public Optional<Instance> anyInstance(String id) {
        return instances.find(id).map(Instances.Kept::instance);
    }

    public boolean isVisible(Principal principal, Instance instance) {
        return access.visibleTo(principal).test(instance);
    }

    /** The workflow in the version that an instance runs in. */
    public Workflow of(Instance instance) {
        return definitions.require(instance.workflow(), instance.version());
    }

    @Override
    public void close() {
        while (!stops.isEmpty()) {
            stops.pop().run();
        }
        runner.close();
    }
}
