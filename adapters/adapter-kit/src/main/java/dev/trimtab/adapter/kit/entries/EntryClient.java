package dev.trimtab.adapter.kit.entries;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.collect.Collections2;
import com.google.common.collect.Sets;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.SystemAlarm;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.adapter.kit.entries.EntryModel.Shape;
import dev.trimtab.adapter.kit.objects.Batch;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectChange;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kit's client for one target of an adapter for entries. Thread-safe. */
final class EntryClient implements SystemClient {
    final TargetSystem system;
    final EntryStates states;
    private final EntryEngine engine;
    private final ClientContext context;
    private final Respellings respellings;
    private final Repairs repairs;
    private final EntryWrites writes;
    private volatile ConfigNode configuration = ConfigNode.root(MissingNode.getInstance());
    /** While a person's correction is prepared, the values that the system has respelled count as drift. */
    private volatile boolean isCorrecting;

    EntryClient(EntryEngine engine, TargetSystem system, ClientContext context) {
        this.engine = engine;
        this.system = system;
        this.context = context;
        this.respellings = new Respellings(context.storage(), system.target);
        this.repairs = new Repairs(engine.clock, engine.interval);
        this.writes = new EntryWrites(system, context, respellings, repairs, engine.clock);
        this.states = new EntryStates(system, context, () -> engine.stateChanged(system.target));
    }

    @Override
    public List<ObjectKind> kinds() {
        return EntryList.kinds(engine.lists);
    }

    @Override
    public void configure(ConfigNode newest) {
        configuration = newest;
    }

    /** An object of a list that has no functions any more is taken to be as it was. */
    @Override
    public Map<ObjectKey, JsonNode> read(URI endpoint, Collection<ObjectKey> keys) throws BackendException {
        system.requireConnection();
        Map<ObjectKey, JsonNode> held = new HashMap<>();
        List<ObjectKey> readable = new ArrayList<>();
        for (ObjectKey key : keys) {
            if (canDrift(key.kind())) {
                readable.add(key);
            } else {
                context.accepted(key).ifPresent(body -> held.put(key, body));
            }
        }
        try {
            system.shown(readable)
                    .forEach((key, shown) -> held.put(key, respellings.asWritten(key, shown, isCorrecting)));
            // A new entry counts before it is listed. Otherwise the ledger would forget it, and miss its deletion.
            readable.forEach(key -> writes.created(key).ifPresent(body -> held.put(key, body)));
            states.follow(readable);
        } catch (BackendException e) {
            states.clear();
            throw e;
        }
        return held;
    }

    /** Returns what the system shows of some objects, as people should see it. */
    Map<ObjectKey, JsonNode> shown(Collection<ObjectKey> keys) throws BackendException {
        Map<ObjectKey, JsonNode> shown = system.shown(keys);
        shown.replaceAll((key, body) -> respellings.asWritten(key, body, true));
        return shown;
    }

    /** An order is nobody else's, and no sign that the system has kept anything. */
    @Override
    public Map<ObjectKey, JsonNode> probe(URI endpoint, Collection<ObjectKey> keys) throws BackendException {
        return read(endpoint, keys.stream().filter(key -> canDelete(key.kind())).toList());
    }

    @Override
    public Map<ObjectKey, JsonNode> find(URI endpoint, List<WantedObject> objects) throws BackendException {
        Map<ObjectKey, JsonNode> found =
                probe(endpoint, objects.stream().map(WantedObject::key).toList());
        Set<Readings.Place> asked = new HashSet<>();
        for (WantedObject object : objects) {
            Shape shape = system.shape(object.key());
            List<String> parents = EntryObjects.parents(shape, object.key());
            if (canDelete(object.key().kind())
                    && !found.containsKey(object.key())
                    && asked.add(new Readings.Place(shape.list(), parents))) {
                new NewEntries(system, context).awaitCredibleList(shape, parents);
            }
        }
        return found;
    }

    /** Names the new entries that would be refused, and leaves the rest of a preview to the kit. */
    @Override
    public Optional<String> preview(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes)
            throws BackendException {
        check(endpoint, puts, deletes);
        for (WantedObject object : puts) {
            ObjectKey key = object.key();
            if (canDelete(key.kind()) && !system.owns(key)) {
                if (context.owner(key).isPresent()) {
                    throw new BackendRefusedException(key + " belongs to another target");
                }
                if (system.entries(List.of(key)).isEmpty()) {
                    new NewEntries(system, context).requireOwnName(system.shape(key), key);
                }
            }
        }
        return Optional.empty();
    }

    /** Reads all that a change touches at once, so that many entries cost one read of their list. */
    @Override
    public void check(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes) throws BackendException {
        var _ = probe(
                endpoint,
                Stream.concat(puts.stream().map(WantedObject::key), deletes.stream())
                        .toList());
    }

    @Override
    public int readsAtOnce() {
        return Integer.MAX_VALUE;
    }

    @Override
    public boolean isHeld(JsonNode sent, JsonNode held) {
        Shape shape = system.shape(EntryObjects.kind(sent));
        return shape == null || EntryObjects.deviations(shape, sent, held).isEmpty();
    }

    @Override
    public boolean hidesValues(JsonNode sent, JsonNode held) {
        Shape shape = system.shape(EntryObjects.kind(sent));
        return shape != null
                && EntryValues.deviations(shape.schema(), EntryObjects.expected(sent), held, true).stream()
                        .anyMatch(one -> one.found() == null && one.schema().isSecret());
    }

    @Override
    public boolean canDrift(ObjectKind kind) {
        return system.shape(kind.name()) != null;
    }

    @Override
    public boolean keepsDrift(ObjectKey key) {
        return repairs.isPaused(key);
    }

    @Override
    public boolean canDelete(ObjectKind kind) {
        Shape shape = system.shape(kind.name());
        return shape != null && shape.list().kind().equals(kind);
    }

    @Override
    public boolean deletesAdopted() {
        return false;
    }

    /** Since the backup, the entry may have been deleted, and another target may have made one of that name. */
    @Override
    public boolean keepsChangedAfterRestore() {
        return !engine.isShared();
    }

    /** The entries of others may be inside an entry with nested lists. */
    @Override
    public boolean isRestorable(ObjectKind kind) {
        Shape shape = system.shape(kind.name());
        return shape != null
                && shape.functions().isRestorable
                && !system.model().leadsToList(shape.schema());
    }

    /** Many systems append a new entry, so the entries of a list with {@code ordered-by user} are written in their order. */
    @Override
    public List<List<ObjectKey>> split(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes) {
        if (puts.size() < 2
                || puts.stream()
                        .flatMap(object -> Stream.ofNullable(
                                system.shape(object.key().kind().name())))
                        .noneMatch(shape -> shape.schema().orderedByUser())) {
            return List.of();
        }
        Map<ObjectKey, Integer> positions = new HashMap<>();
        engine.translator.objects(configuration).forEach(object -> positions.put(object.key(), positions.size()));
        return List.of(Stream.concat(
                        puts.stream()
                                .map(WantedObject::key)
                                .sorted(Comparator.comparingInt(
                                                (ObjectKey key) -> key.kind().order())
                                        .thenComparing(key -> positions.getOrDefault(key, Integer.MAX_VALUE))),
                        deletes.stream())
                .toList());
    }

    @Override
    public Optional<Batch> begin(URI endpoint, Optional<TransactionInfo> transaction) throws BackendException {
        system.requireConnection();
        return Optional.of(writes.begin());
    }

    @Override
    public void put(WantedObject object, boolean isKnown) {
        throw new IllegalStateException("each write is part of a batch");
    }

    @Override
    public void delete(ObjectKey key) {
        throw new IllegalStateException("each deletion is part of a batch");
    }

    /** Runs the kit's preparation of a correction that a person has asked for. That one repairs what the engine has given up. */
    void correct(SystemCalls.Function<?> preparation) throws BackendException {
        repairs.clear();
        writes.forgetRefusals();
        isCorrecting = true;
        try {
            preparation.call();
        } finally {
            isCorrecting = false;
        }
    }

    @Override
    public List<String> warnings(List<ObjectChange> changes) {
        List<Path> released = changes.stream()
                .flatMap(change -> change instanceof ObjectChange.Released(WantedObject object)
                        ? Stream.of(object.origin())
                        : Stream.empty())
                .toList();
        return switch (released.size()) {
            case 0 -> List.of();
            case 1 -> List.of(released.getFirst() + " stays in the system, because the adapter has not created it");
            default ->
                List.of(released.size() + " entries stay in the system, because the adapter has not created them");
        };
    }

    /** Names the values that the system has read back otherwise. */
    @Override
    public List<Remark> remarks(URI endpoint, Supplier<List<WantedObject>> accepted) {
        List<Remark> remarks = new ArrayList<>();
        for (WantedObject object : respellings.isEmpty() ? List.<WantedObject>of() : accepted.get()) {
            Shape shape = system.shape(object.key().kind().name());
            if (shape != null && respellings.hasVisible(object.key())) {
                EntryObjects.deviations(shape, object.body(), respellings.asShown(object.key(), object.body())).stream()
                        .filter(one -> !one.schema().isSecret())
                        .forEach(one -> remarks.add(new Remark(
                                object.origin().append(one.path()),
                                Remark.Status.DIFFERS,
                                "The system has accepted this value, and shows another one.",
                                "",
                                false,
                                "",
                                true)));
            }
        }
        return remarks;
    }

    /** The texts name no entry, since everybody who may read a part of the target sees them. */
    @Override
    public Collection<SystemAlarm> alarms(TargetId target, URI endpoint) throws BackendException {
        List<SystemAlarm> alarms = new ArrayList<>();
        List<ObjectKey> contested = repairs.contested();
        int undone = Sets.union(differing(contested), Set.copyOf(Collections2.filter(contested, repairs::isRecent)))
                .size();
        if (undone > 0) {
            alarms.add(new SystemAlarm(
                    "repair-undone",
                    SystemAlarm.Severity.MAJOR,
                    entries(undone)
                            + " from the configuration again right after each repair, so Trimtab repairs less and less often."
                            + " Find what else writes to the system. 'trimtab drift " + target
                            + "' shows the difference"));
        }
        int respelled = respellings.isEmpty()
                ? 0
                : differing(engine.settled(target).stream()
                                .map(WantedObject::key)
                                .filter(respellings::hasVisible)
                                .toList())
                        .size();
        if (respelled > 0) {
            alarms.add(new SystemAlarm(
                    "stored-otherwise",
                    SystemAlarm.Severity.MINOR,
                    entries(respelled) + " from the configuration, because the system has not stored what was written."
                            + " 'trimtab drift " + target + "' shows both values"));
        }
        return alarms;
    }

    private static String entries(int count) {
        return count == 1 ? "1 entry differs" : count + " entries differ";
    }

    private Set<ObjectKey> differing(List<ObjectKey> keys) throws BackendException {
        List<ObjectKey> readable =
                keys.stream().filter(key -> canDrift(key.kind())).toList();
        Map<ObjectKey, JsonNode> shown = shown(readable);
        return readable.stream()
                .filter(key -> context.accepted(key)
                        .filter(body -> !shown.containsKey(key) || !isHeld(body, shown.get(key)))
                        .isPresent())
                .collect(Collectors.toSet());
    }

    /** The target is removed. */
    void forget() throws BackendUnavailableException {
        respellings.clear();
        system.outputs.clear();
    }

    @Override
    public void close() {
        // The engine closes the system, which all targets share.
    }
}
