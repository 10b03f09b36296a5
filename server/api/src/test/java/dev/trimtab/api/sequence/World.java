package dev.trimtab.api.sequence;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import dev.trimtab.access.identity.Account;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.log.history.TransactionCodec;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Connector;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A server with its devices and its clock, on which one sequence runs. Each step takes a minute. For one thread. */
public final class World implements AutoCloseable {
    public static final Principal ANN = new Principal("ann", Set.of(Account.ADMINISTRATOR), "password");

    private final Scenario scenario;
    private final Leader.FeatureMakers makers;
    private final java.nio.file.Path folder;
    private final ConfigStore store = ConfigStore.inMemory();
    private final Map<TargetId, Device> devices = new ConcurrentHashMap<>();
    private final Verbs verbs = new Verbs();
    private final List<Steps> parts =
            new ArrayList<>(List.of(new PeopleSteps(), new DeviceSteps(), new WorkflowSteps()));
    private final Map<String, Runnable> requested = new HashMap<>();

    private volatile Instant now = Instant.parse("2027-01-01T00:00:00Z");
    private List<ServedModel> models;
    private Leader leader;
    private @Nullable Confirmation confirmation;
    private long lastOfSetup;

    World(Scenario scenario, Leader.FeatureMakers makers, java.nio.file.Path folder) {
        this.scenario = scenario;
        this.makers = makers;
        this.folder = folder;
        this.models = scenario.models();
        this.leader = start();
        ServiceLoader.load(Steps.class).stream()
                .sorted(Comparator.comparing(provider -> provider.type().getName()))
                .forEach(provider -> parts.add(provider.get()));
        parts.forEach(part -> part.addTo(this, verbs));
    }

    private Leader start() {
        return new Leader(
                store, models, makers, (target, _, _) -> device(target).connect(), this::now, folder);
    }

    /** A second server, which is empty and reaches no device. The caller closes it. */
    public Leader newServer() {
        Connector none = (target, _, _) -> new Device(newest(target)).connect();
        return new Leader(
                ConfigStore.inMemory(),
                models,
                makers,
                none,
                this::now,
                folder.resolve("server-" + now.getEpochSecond()));
    }

    void setUp() {
        for (String line : scenario.setup()) {
            run(new Step(line)).ifPresent(refusal -> {
                throw new IllegalStateException(line + ": " + refusal);
            });
        }
        lastOfSetup = store.lastIndex();
    }

    long lastOfSetup() {
        return lastOfSetup;
    }

    /** Makes a step, waits until all is quiet, and checks the invariants. Returns the server's refusal. */
    Optional<String> run(Step step) {
        long last = store.lastIndex();
        pass(Duration.ofMinutes(1));
        Optional<String> refusal = attempt(() -> perform(step));
        settle();
        List<Transaction> committed = store.read(last + 1, 1000).stream()
                .map(TransactionCodec::decode)
                .toList();
        parts.forEach(part -> part.check(step, committed));
        return refusal;
    }

    /** Returns the server's refusal. */
    public static Optional<String> attempt(Runnable request) {
        try {
            request.run();
            return Optional.empty();
        } catch (FailureException e) {
            BrokenInvariant.unless(!(e.failure() instanceof Failure.Internal), "no request fails inside the server", e);
            return Optional.of(
                    e.failure() instanceof Failure.Invalid invalid
                            ? invalid.violations().toString()
                            : e.failure().message());
        }
    }

    /** Makes a step as a part of another one. */
    public void perform(Step step) {
        verbs.perform(step);
    }

    /** Runs the background work until it commits nothing more. */
    public void settle() {
        long last = -1;
        for (int round = 0; last != store.lastIndex(); round++) {
            BrokenInvariant.unless(round < 10, "the server comes to rest", "transaction " + last);
            last = store.lastIndex();
            platform().kernel().transactions().awaitLog();
            leader.tick();
            parts.forEach(Steps::settle);
        }
    }

    public static void awaitUntil(String what, Callable<Boolean> condition) {
        await(what)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(condition);
    }

    public void restart(Duration downtime) {
        leader.close();
        pass(downtime);
        leader = start();
    }

    /** Restarts with the other release of the scenario. */
    public void upgrade() {
        models = models.equals(scenario.models()) ? scenario.upgraded() : scenario.models();
        restart(Duration.ZERO);
    }

    public void commit(Operation... operations) {
        commit(new Command(ANN, List.of(operations)));
    }

    /** Commits, with consent to delete, since the devices are small. If that needs an approval, it asks for one before it throws. */
    public void commit(Command plain) {
        Command command = plain.allowing(Consent.of(DestructiveEffect.Kind.DELETE));
        Command wanted = command.awaiting(confirmation);
        try {
            platform().kernel().transactions().commit(wanted);
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.ApprovalRequired) {
                String id = platform()
                        .changeRequests()
                        .filing()
                        .request(command)
                        .request()
                        .id();
                requested.put(id, () -> platform().kernel().transactions().commit(wanted));
            }
            throw e;
        }
    }

    /** Sends the change of a request again, unless a program has made the request. */
    public void resend(String request) {
        requested.getOrDefault(request, () -> {}).run();
    }

    /** Makes a step whose changes wait for their confirmation. */
    void performPending(Step step, Confirmation wanted) {
        confirmation = wanted;
        try {
            perform(step);
        } finally {
            confirmation = null;
        }
    }

    public Device device(TargetId target) {
        return devices.computeIfAbsent(target, _ -> new Device(newest(target)));
    }

    /** A device knows the newest version of its model, which is named in the scenario's {@code devices}. */
    private ServedModel newest(TargetId target) {
        String name =
                scenario.document().path("devices").required(target.value()).asText();
        return models.stream()
                .filter(served -> served.model().id().name().equals(name))
                .toList()
                .getLast();
    }

    public List<TargetId> targetsWithDevices() {
        return targets().stream().filter(platform().base().backends()::drives).toList();
    }

    /** Without {@code system}. */
    public List<TargetId> targets() {
        return platform().kernel().targets().all().stream()
                .map(view -> view.snapshot().target())
                .filter(target -> !target.equals(TargetId.SYSTEM))
                .sorted()
                .toList();
    }

    public TargetSnapshot snapshot(TargetId target) {
        return platform().kernel().targets().require(target).snapshot();
    }

    /** A container below {@code /system}. */
    public JsonNode system(String section) {
        TargetSnapshot system = snapshot(TargetId.SYSTEM);
        return SystemSection.of(system.model(), section, JsonNode.class).in(system.root());
    }

    public Claims claims(TargetSnapshot snapshot) {
        return new ClaimIndex(platform().kernel().transactions()).of(snapshot);
    }

    /** The values that people own or share. */
    public Map<NodeKey, String> ofPeople(TargetSnapshot snapshot) {
        Claims claims = claims(snapshot);
        return Maps.filterKeys(
                Values.of(snapshot),
                node -> !claims.isRenderedOnly(node) || claims.overridden().contains(node));
    }

    public LoadedModel model(TargetChange change) {
        return platform().kernel().models().find(change.model()).orElseThrow().model();
    }

    public Platform platform() {
        return leader.platform();
    }

    public Leader leader() {
        return leader;
    }

    public Scenario scenario() {
        return scenario;
    }

    public java.nio.file.Path folder() {
        return folder;
    }

    Verbs verbs() {
        return verbs;
    }

    public Instant now() {
        return now;
    }

    synchronized void pass(Duration time) {
        now = now.plus(time);
    }

    @Override
    public void close() {
        leader.close();
    }
}
