package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.AdapterAction;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Delivery;
import dev.trimtab.adapter.kit.EffectAnalyzer;
import dev.trimtab.adapter.kit.Fence;
import dev.trimtab.adapter.kit.Forecast;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.Observer;
import dev.trimtab.adapter.kit.Preview;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.adapter.kit.SystemsHealth;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.connections.proxy.Neighbours;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes systems hold exactly the objects that the accepted configurations ask for, and keeps them so.
 *
 * <p>The systems of one configuration may be several, and each has its own outcome: what one refuses or is too far away to hear is no
 * matter of the others, which keep what they accepted. A change is accepted when all of them accepted it. Objects that are not in the ledger
 * are left alone, and an undo releases adopted ones instead of deleting them.
 */
public final class ObjectsBackend implements Backend {
    private static final Logger log = LoggerFactory.getLogger(ObjectsBackend.class);
    private static final Duration DELETION_WAIT = Duration.ofSeconds(5);

    private volatile Map<dev.trimtab.model.Path, AdapterAction> actions = Map.of();
    private final Translation translation;
    private final SharedClient client;
    private final ObjectsSettings settings;
    private final Set<URI> forgotten;
    private final Ledgers ledgers;
    private final Recognizer recognizer;
    private final Fence fence;
    private final Translators translators;
    private final WatchedSystems systems = new WatchedSystems(this::watch);
    private final ChangeApplier changes;
    private final TargetStates states;

    private final DriftPolicy drift;

    private final Map<TargetId, AdoptedObjects> adopted = new TreeMap<>();
    private volatile Consumer<TargetId> onStateChange = _ -> {};
    private final SystemsHealth health;
    private Executor executor = Thread::startVirtualThread;
    private SecretMembers secrets = SecretMembers.BY_CLIENT;
    private Runnable leaveSiblings = () -> {};

    /**
     * A backend that does nothing until it is resumed.
     *
     * @param client is closed with the backend
     * @param folder where the ledgers are kept; one process uses it at a time
     * @param forgotten systems that are gone for good, so that nothing has to be deleted there
     */
    public ObjectsBackend(
            Translation translation, SystemClient client, ObjectsSettings settings, Path folder, Set<URI> forgotten)
            throws IOException {
        this(
                translation,
                client,
                settings,
                Ledgers.open(folder.resolve("ledgers"), client.kinds(), Clock.systemUTC()),
                new FileStorage(folder.resolve("deliveries")),
                forgotten,
                AllowedHosts.ALL,
                new Neighbours(),
                _ -> Set.of(),
                Fence.NONE);
    }

    /**
     * A backend inside the server: its ledgers are in the context's storage, and it calls only the hosts that a target may use.
     *
     * @param client is closed with the backend
     */
    public ObjectsBackend(
            Translation translation, SystemClient client, ObjectsSettings settings, AdapterContext context)
            throws IOException {
        this(translation, client, settings, context, Set.of());
    }

    /** Creates a backend with systems that are gone for good, so that nothing has to be deleted there. */
    public ObjectsBackend(
            Translation translation,
            SystemClient client,
            ObjectsSettings settings,
            AdapterContext context,
            Set<URI> forgotten)
            throws IOException {
        this(translation, (SharedClient) client, settings, context, forgotten);
    }

    /** Creates the backend of an adapter whose targets each have a client of their own. */
    public ObjectsBackend(
            Translation translation,
            SharedClient client,
            ObjectsSettings settings,
            AdapterContext context,
            Set<URI> forgotten)
            throws IOException {
        this(
                translation,
                client,
                settings,
                Ledgers.open(context.storage(), client.kinds(), Clock.systemUTC()),
                context.storage(),
                forgotten,
                AllowedHosts.of(context, client),
                context.access().proxies().neighbours(),
                context::adapters,
                context.fence());
        secrets = new SecretMembers(context.model().root());
        if (!client.decidesTakeOvers()) {
            leaveSiblings = ledgers.join(context.siblings());
        }
    }

    private ObjectsBackend(
            Translation translation,
            SharedClient client,
            ObjectsSettings settings,
            Ledgers ledgers,
            Storage storage,
            Set<URI> forgotten,
            AllowedHosts hosts,
            Neighbours neighbours,
            Function<TargetId, Set<String>> adapters,
            Fence fence)
            throws IOException {
        this.fence = fence;
        this.health =
                new SystemsHealth(Clock.systemUTC(), target -> onStateChange.accept(target), client.unverifiable());
        this.translation = translation;
        this.client = client;
        this.settings = settings;
        this.forgotten = Set.copyOf(forgotten);
        this.ledgers = ledgers;
        this.drift = new DriftPolicy(storage, health::corrected);
        this.recognizer = new Recognizer(client, ledgers, hosts, health, storage, neighbours);
        this.translators = new Translators(translation, ledgers, adapters);
        this.changes = new ChangeApplier(
                client, ledgers, storage, recognizer, drift, health, systems, translators, this.forgotten);
        this.states = new TargetStates(translation, ledgers, systems, health);
        client.attach(new LedgerContext(ledgers, client.kinds(), this::wake, fence, storage, drift, recognizer));
    }

    @Override
    public void apply(TargetId target, Configuration configuration) throws BackendException {
        apply(target, configuration, ChangeInfo.NONE);
    }

    @Override
    public void apply(TargetId target, Configuration configuration, TransactionInfo transaction)
            throws BackendException {
        apply(target, configuration, new ChangeInfo(Optional.of(transaction), false, false));
    }

    @Override
    public void apply(TargetId target, Configuration configuration, ChangeInfo info) throws BackendException {
        changes.apply(target, configuration, info, executor);
    }

    @Override
    public List<dev.trimtab.model.Path> suspend(TargetId target, Configuration withheld) throws BackendException {
        return changes.suspend(target, withheld);
    }

    @Override
    public List<dev.trimtab.model.Path> suspend(
            TargetId target, Configuration restored, Set<dev.trimtab.model.Path> nodes) throws BackendException {
        return changes.suspend(target, restored, nodes);
    }

    @Override
    public List<Delivery> deliveries(TargetId target) {
        return changes.deliveries(target);
    }

    @Override
    public boolean reportsDeliveries() {
        return client.convergesInBackground();
    }

    /** Sets its YANG actions, before it is handed to the kit. */
    public ObjectsBackend withActions(Map<dev.trimtab.model.Path, AdapterAction> implemented) {
        actions = Map.copyOf(implemented);
        return this;
    }

    @Override
    public Map<dev.trimtab.model.Path, AdapterAction> actions() {
        return actions;
    }

    @Override
    public boolean isConfidential(Configuration configuration) {
        return translation.isConfidential(configuration.json());
    }

    @Override
    public boolean wantsEachTransaction() {
        return client.wantsEachTransaction();
    }

    @Override
    public List<Preview> preview(TargetId target, Configuration configuration) {
        return preview(target, configuration, false);
    }

    @Override
    public List<Preview> preview(TargetId target, Configuration configuration, boolean isUndo) {
        return preview(target, configuration, new ChangeInfo(Optional.empty(), isUndo, false));
    }

    @Override
    public List<Preview> preview(TargetId target, Configuration configuration, ChangeInfo change) {
        var previews = new Previews(
                client.forTarget(target),
                new ChangeSource(target, ConfigNode.root(configuration.json())),
                ledgers,
                recognizer,
                drift.withPolicy(target, change));
        if (!translation.markedSecrets().isEmpty()) {
            List<Preview> outdated = previews.of(translators.of(target).preview(changes.accepted(target)));
            if (!outdated.isEmpty()) {
                return List.of(new Preview(
                        outdated.getFirst().system(),
                        "no preview: the system is not up to date, and may still hold secrets",
                        false));
            }
        }
        return previews.of(translators.of(target).preview(configuration.json()));
    }

    @Override
    public Optional<EffectAnalyzer> effectAnalyzer() {
        if (!client.hasDestructiveEffects() && client.decidesTakeOvers()) {
            return translation.effectAnalyzer();
        }
        return Optional.of(new ObjectEffects(
                new ObjectChanges(client, ledgers, translators::of),
                translation.effectAnalyzer(),
                new Lookout(client, ledgers, recognizer, health)));
    }

    @Override
    public Forecast forecast(TargetId target, Configuration before, Configuration after, boolean isUndo) {
        return new ObjectChanges(client, ledgers, translators::of).forecast(target, before, after, isUndo);
    }

    @Override
    public Optional<Inspector> inspector() {
        return client.inspector();
    }

    @Override
    public Optional<Observer> observer() {
        return Optional.of(new ObjectsObserver(
                client, ledgers, recognizer, drift, secrets, translators::of, changes::hasAccepted));
    }

    @Override
    public void prepareCorrection(TargetId target) throws BackendException {
        changes.prepareCorrection(target);
    }

    @Override
    public List<Remark> remarks(TargetId target) {
        return changes.remarks(target);
    }

    @Override
    public void trust(TargetId target, String system) throws BackendException {
        Watched watched = systems.all().stream()
                .filter(one -> one.system().address().toString().equals(system)
                        && health.concerns(target, one.system().address()))
                .findFirst()
                .orElseThrow(() -> new BackendRefusedException("the target has no such system"));
        watched.system().trust(target);
        watched.wake();
    }

    /** In the background, the deletion has only been assigned to the systems. */
    @Override
    public void awaitDeletion(TargetId target) throws BackendException {
        Instant deadline = Instant.now().plus(DELETION_WAIT);
        for (Watched watched : systems.all()) {
            if (!watched.system().awaitAssignment(target, deadline)) {
                throw new BackendUnavailableException(watched.system().address() + " still has objects of the target");
            }
        }
    }

    @Override
    public void release(TargetId target) {
        changes.release(target);
        states.forget(target);
    }

    @Override
    public void remind(TargetId target, List<Configuration> earlier) {
        changes.remind(target, Recovery.of(earlier, translation));
    }

    /**
     * Makes an object the adapter's own that an earlier version of it made without this ledger. Called before {@link #resume}, which
     * saves it.
     *
     * @param sent what its system accepted; null if that is not known
     */
    public synchronized void adopt(TargetId target, ObjectKey key, @Nullable ObjectNode sent) {
        adopted.computeIfAbsent(target, _ -> new AdoptedObjects()).add(key, sent);
    }

    /** Gives the kit's own engine for entries its access to the ledgers. It is no part of the interface for adapters. */
    public LedgerAccess ledgers() {
        return new LedgerAccess(ledgers, drift, health, systems);
    }

    /** Starts the checks in the background. What each system accepted is in the ledgers. */
    @Override
    public synchronized void resume(Map<TargetId, Configuration> accepted) {
        load(accepted);
        systems.resume();
    }

    /** As {@link #resume}, but starts no thread. The result runs one round of the background checks. */
    synchronized Runnable resumeWithoutThreads(Map<TargetId, Configuration> accepted) {
        executor = Runnable::run;
        load(accepted);
        return () -> systems.all().forEach(watched -> watched.system().check());
    }

    private void load(Map<TargetId, Configuration> accepted) {
        accepted.forEach(changes::restore);
        adopted.forEach((target, objects) -> {
            JsonNode configuration = changes.accepted(target);
            objects.save(
                    target, new Translator(translation).translate(configuration).values(), ledgers);
        });
        adopted.clear();
        Set<URI> known = new TreeSet<>();
        for (TargetId target : ledgers.targets()) {
            Ledger ledger = ledgers.of(target);
            ledger.presentSystems().forEach(system -> health.unknown(target, system));
            known.addAll(ledger.knownSystems());
        }
        forgotten.stream()
                .filter(system -> !known.contains(system))
                .forEach(system -> log.atInfo().addKeyValue("system", system).log("system to forget holds nothing"));
        known.forEach(systems::of);
        if (client.convergesInBackground()) {
            accepted.forEach(changes::reassign);
        }
    }

    @Override
    public String state(TargetId target) {
        return states.state(target, changes.accepted(target));
    }

    @Override
    public Optional<Map<dev.trimtab.model.Path, String>> stateParts(TargetId target) {
        return states.stateParts(target);
    }

    @Override
    public void onStateChange(Consumer<TargetId> listener) {
        onStateChange = listener;
    }

    /** Breaks off what runs; when it returns, nothing writes a ledger any more. */
    @Override
    public synchronized void close() {
        leaveSiblings.run();
        systems.close(() -> {
            recognizer.close();
            client.close();
        });
    }

    private Watched watch(URI address) {
        var system = new ManagedSystem(
                address,
                forgotten.contains(address),
                settings,
                client,
                ledgers,
                health,
                recognizer,
                fence,
                drift,
                () -> wake(address));
        return new Watched(system, client, settings.checkInterval(), target -> onStateChange.accept(target));
    }

    private void wake(URI address) {
        systems.find(address).ifPresent(Watched::wake);
    }
}
