package dev.trimtab.adapter.kit.entries;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Comparators;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.adapter.kit.SystemAlarm;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import dev.trimtab.adapter.kit.objects.SharedClient;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Does everything for an adapter that only reads, writes and deletes entries. One engine has all targets of the adapter, whatever their
 * versions of the model, so that each entry belongs to one of them. The server runs it; an author never needs it. Thread-safe. Source: ADR 243.
 */
public final class EntryEngine implements AutoCloseable {
    private static final Duration WAIT_PER_TARGET = Duration.ofMillis(2);
    private static final Duration WAIT_MAX = Duration.ofSeconds(1);

    private static final Pattern NAME = Pattern.compile("[a-z0-9_][a-z0-9._-]{0,39}");
    private static final String STORED_NAME = "client/name";
    private static final String STORED_MODEL = "client/model/";

    final InstantSource clock;
    final Duration interval;
    final List<EntryList> lists;
    final EntryTranslator translator = new EntryTranslator();
    final ObjectsBackend objects;
    final List<Consumer<TargetId>> listeners = new CopyOnWriteArrayList<>();
    private final String name;
    private final EntrySystem system;
    private final Storage storage;
    private final Map<LoadedModel, EntryModel> models = new ConcurrentHashMap<>();
    private final Map<URI, TargetSystem.Shared> systems = new ConcurrentHashMap<>();
    private final Map<TargetId, EntryClient> clients = new ConcurrentHashMap<>();
    /** For each target, the model with which its ledger is known to agree. */
    private final Map<TargetId, EntryModel> agreed = new ConcurrentHashMap<>();

    private final Map<TargetId, List<Remark>> unsent = new ConcurrentHashMap<>();
    private final AtomicBoolean isResumed = new AtomicBoolean();
    private @Nullable ClientContext context;

    /**
     * Opens the ledgers. Nothing is called before a backend is resumed.
     *
     * @param system is closed with the engine
     * @throws IllegalArgumentException if the system is described wrongly
     */
    public EntryEngine(String name, EntrySystem system, AdapterContext context) throws IOException {
        this(name, system, context, InstantSource.system());
    }

    EntryEngine(String given, EntrySystem system, AdapterContext host, InstantSource clock) throws IOException {
        this.clock = clock;
        this.system = system;
        this.storage = host.storage();
        this.interval = system.interval();
        if (!NAME.matcher(given).matches()) {
            throw new IllegalArgumentException(
                    "the name of an adapter has up to 40 lower-case letters, digits, dots, underscores and hyphens");
        }
        if (!interval.isPositive() || interval.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException("the interval of reads must be more than zero, and at most a day");
        }
        this.lists = EntryList.all(system.lists(), storage);
        // The ledgers have the name, so the first one stays.
        this.name = storage.read(STORED_NAME).getOrDefault(STORED_NAME, given);
        storage.write(Map.of(STORED_NAME, name));
        ObjectsSettings usual = ObjectsSettings.defaults();
        this.objects = new ObjectsBackend(
                translator,
                new Client(),
                new ObjectsSettings(interval, usual.repeatAfter(), usual.settleTime()),
                host,
                Set.of());
        objects.onStateChange(this::stateChanged);
    }

    /** What the kit asks about all targets. */
    private final class Client implements SharedClient {
        @Override
        public List<ObjectKind> kinds() {
            return EntryList.kinds(lists);
        }

        @Override
        public void attach(ClientContext given) {
            context = given;
        }

        @Override
        public SystemClient forTarget(TargetId target) {
            return client(target);
        }

        @Override
        public void beginCheck(URI address) {
            shared(address).forgetReads();
        }

        @Override
        public Collection<SystemAlarm> alarms(TargetId target, URI address) throws BackendException {
            return client(target).alarms(target, address);
        }

        @Override
        public void close() {
            system.close();
        }
    }

    /** Returns the backend for the targets of one version of the model. */
    public Backend backend(LoadedModel model) {
        return new EntryBackend(this, model(model), () -> {});
    }

    /** Returns a backend with which the engine is closed. */
    Backend onlyBackend(LoadedModel model) {
        return new EntryBackend(this, model(model), this::close);
    }

    EntryModel model(LoadedModel model) {
        return models.computeIfAbsent(model, _ -> new EntryModel(model, lists));
    }

    /** The model of a target that an engine with this storage has, which may be removed in the meantime. */
    public static Optional<ModelId> modelOf(TargetId target, Storage storage) throws IOException {
        return storage.read(STORED_MODEL + target + "/").values().stream()
                .map(text -> new ModelId(text.substring(0, text.indexOf(' ')), text.substring(text.indexOf(' ') + 1)))
                .findFirst();
    }

    /** From now on, {@link #modelOf} knows the target. */
    void enrol(TargetId target, ModelId model) throws IOException {
        if (!modelOf(target, storage).equals(Optional.of(model))) {
            storage.write(Map.of(STORED_MODEL + target + "/", model.name() + " " + model.version()));
        }
    }

    /** Whether several targets have written to one system. Also true if that cannot be read. */
    boolean isShared() {
        try {
            return !system.isPerTarget() && storage.read(STORED_MODEL).size() > 1;
        } catch (IOException _) {
            return true;
        }
    }

    ClientContext context() {
        return requireNonNull(context);
    }

    private TargetSystem.Shared shared(URI address) {
        return systems.computeIfAbsent(
                address,
                _ -> new TargetSystem.Shared(
                        clock,
                        new SharedWords(
                                context(),
                                address,
                                lists.stream().map(EntryList::kind).toList())));
    }

    EntryClient client(TargetId target) {
        return clients.computeIfAbsent(target, _ -> {
            URI address = URI.create(system.isPerTarget() ? name + "/" + target : name);
            BooleanSupplier isConnected = () -> !(system instanceof RemoteSystem remote) || remote.isConnected(target);
            return new EntryClient(
                    this, new TargetSystem(target, address, shared(address), context(), isConnected), context());
        });
    }

    /** How long a target waits before a read, so that the other targets of the system can share that read. */
    Duration sharingWindow() {
        int others = system.isPerTarget() ? 0 : Math.max(0, clients.size() - 1);
        return Comparators.min(WAIT_PER_TARGET.multipliedBy(others), WAIT_MAX);
    }

    /** Returns the client of a target, for which nothing counts that was read before. */
    EntryClient fresh(TargetId target, EntryModel model) {
        EntryClient client = client(target);
        if (client.system.use(model)) {
            context().changed(client.system.address);
        }
        client.system.expire();
        return client;
    }

    /** As {@link #fresh}, and a configuration can be translated afterwards. */
    EntryClient prepared(TargetId target, EntryModel model, JsonNode configuration) throws BackendException {
        EntryClient client = fresh(target, model);
        translator.prepare(client.system, configuration);
        return client;
    }

    void followRenames(TargetId target, EntryModel model, JsonNode configuration) {
        if (!model.equals(agreed.get(target))) {
            Renames.follow(this, target, translator.objects(ConfigNode.root(configuration)));
        }
    }

    /** A prepared configuration is about to be applied. */
    void begin(EntryClient client, JsonNode configuration) throws BackendException {
        TargetId target = client.system.target;
        EntryModel model = client.system.model();
        if (!model.equals(agreed.get(target))) {
            followRenames(target, model, configuration);
            Renames.requireAgreement(this, model, target, configuration);
            try {
                enrol(target, model.model.id());
            } catch (IOException e) {
                throw new BackendUnavailableException("the adapter's storage cannot be written: " + e.getMessage());
            }
            agreed.put(target, model);
        }
        unsent.put(target, model.unsent(configuration));
    }

    List<Remark> unsent(TargetId target) {
        return unsent.getOrDefault(target, List.of());
    }

    boolean hasFunctions(ObjectKind kind) {
        return lists.stream()
                .anyMatch(list -> list.functions() != null
                        && (list.kind().equals(kind) || list.orderKind().equals(kind)));
    }

    List<WantedObject> settled(TargetId target) {
        return objects.ledgers().settled(target);
    }

    void stateChanged(TargetId target) {
        listeners.forEach(listener -> listener.accept(target));
    }

    void resume() {
        if (!isResumed.getAndSet(true)) {
            objects.resume(Map.of());
        }
    }

    void release(TargetId target) {
        objects.release(target);
        try {
            client(target).forget();
            storage.write(Collections.singletonMap(STORED_MODEL + target + "/", null));
        } catch (BackendUnavailableException | IOException e) {
            throw new UncheckedIOException(new IOException("the adapter's storage cannot be written", e));
        }
        agreed.remove(target);
        unsent.remove(target);
    }

    @Override
    public void close() {
        objects.close();
    }
}
