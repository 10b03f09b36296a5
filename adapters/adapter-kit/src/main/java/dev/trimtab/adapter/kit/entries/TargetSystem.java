package dev.trimtab.adapter.kit.entries;

import static dev.trimtab.engine.json.Jackson.JSON;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.entries.EntryModel.Shape;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The system as one target reads and writes it, in the terms of that target's model. Thread-safe. */
final class TargetSystem {
    /** For more entries than these, one read of the list is cheaper than a read of each. */
    private static final int SINGLE_READS_MAX = 20;

    final TargetId target;
    final URI address;
    final Outputs outputs;
    private final Shared shared;

    /** The last worded refusal of each node. */
    private final Cache<Path, String> worded =
            CacheBuilder.newBuilder().maximumSize(5000).build();

    private final ClientContext context;
    private final BooleanSupplier isConnected;
    private final AtomicBoolean wasPassedOver = new AtomicBoolean();
    private volatile @Nullable EntryModel model;

    /** What the targets of one system have in common. */
    static final class Shared {
        private final InstantSource clock;
        private final SystemCalls calls;
        private final Map<Readings.Place, Instant> emptySince = new ConcurrentHashMap<>();
        private final SharedWords words;
        private volatile Readings readings = new Readings();

        Shared(InstantSource clock, SharedWords words) {
            this.words = words;
            this.clock = clock;
            this.calls = new SystemCalls(clock);
        }

        void forgetReads() {
            readings = new Readings();
        }
    }

    TargetSystem(TargetId target, URI address, Shared shared, ClientContext context, BooleanSupplier isConnected) {
        this.target = target;
        this.address = address;
        this.shared = shared;
        this.context = context;
        this.isConnected = isConnected;
        this.outputs = new Outputs(context.storage(), target);
    }

    /** Returns whether a check has had to pass the target over, so that another one is due. */
    boolean use(EntryModel present) {
        model = present;
        return wasPassedOver.getAndSet(false);
    }

    EntryModel model() {
        return requireNonNull(model);
    }

    /** Null for a list without functions or outside the model, and until the server has named the model. */
    @Nullable Shape shape(String kind) {
        EntryModel present = model;
        return present == null ? null : present.shape(kind);
    }

    Shape shape(ObjectKey key) throws BackendRefusedException {
        Shape shape = shape(key.kind().name());
        if (shape == null) {
            throw new BackendRefusedException("the adapter has no functions for " + key);
        }
        return shape;
    }

    /** The checks in the background begin before the server has connected every target. */
    void requireConnection() throws BackendUnavailableException {
        if (model == null || !isConnected.getAsBoolean()) {
            wasPassedOver.set(true);
            throw BackendUnavailableException.unfinished("the server is connecting to the adapter");
        }
    }

    /** From now on, nothing counts that was read before. */
    void expire() {
        shared.readings.expire(target);
    }

    boolean owns(ObjectKey key) {
        return context.owner(key).equals(Optional.of(target));
    }

    /** The nearest entry above a nested list whose own list has functions. */
    Optional<ObjectKey> parent(Shape shape, List<String> parents) {
        int count = parents.size();
        for (SchemaNode level :
                shape.levels().reversed().subList(1, shape.levels().size())) {
            Shape outer = model().shape(level);
            if (outer != null) {
                return Optional.of(EntryObjects.key(outer.list().kind(), address, parents.subList(0, count)));
            }
            count -= level.keys().size();
        }
        return Optional.empty();
    }

    /** Returns all entries of a list as the function has returned them, by their identities. A missing parent has none. */
    Map<List<String>, JsonNode> list(Shape shape, List<String> parents) throws BackendException {
        return listing(target, shape, parents).entries();
    }

    /** Returns the newest read of a list. It may be as old as the last check, unless a change has needed a newer one. */
    Readings.Listing recentList(Shape shape, List<String> parents) throws BackendException {
        return listing(null, shape, parents);
    }

    private Readings.Listing listing(@Nullable TargetId reader, Shape shape, List<String> parents)
            throws BackendException {
        if (!hasParent(shape, parents)) {
            return Readings.Listing.NONE;
        }
        return discreetly(() -> shared.readings.list(reader, shape, parents, () -> {
            List<JsonNode> all =
                    shared.calls.read(() -> List.copyOf(shape.functions().read.all(call(shape, parents))));
            if (!all.isEmpty()) {
                shared.emptySince.remove(new Readings.Place(shape.list(), parents));
            }
            return all;
        }));
    }

    /** Each call of the system goes through here, since its failure may quote the entries of other targets. */
    private <T> T discreetly(SystemCalls.Function<T> function) throws BackendException {
        try {
            return function.call();
        } catch (BackendRefusedException e) {
            throw e.isWorded() ? e : new BackendRefusedException(e.code(), shared.words.toldTo(target, e.reason()));
        } catch (BackendUnavailableException e) {
            String told = shared.words.toldTo(target, e.reason());
            if (told.equals(e.reason())) {
                throw e;
            }
            throw e.isUnfinished()
                    ? BackendUnavailableException.unfinished(told)
                    : e.isSilence()
                            ? new BackendUnavailableException(told, new IOException(told))
                            : new BackendUnavailableException(told);
        }
    }

    /** Returns for how long a list has been empty, counted from the first such question. */
    Duration emptyFor(Shape shape, List<String> parents) {
        Instant now = shared.clock.instant();
        return Duration.between(
                shared.emptySince.computeIfAbsent(new Readings.Place(shape.list(), parents), _ -> now), now);
    }

    private boolean hasParent(Shape shape, List<String> parents) throws BackendException {
        requireConnection();
        Optional<ObjectKey> parent = parent(shape, parents);
        return parent.isEmpty() || !entries(List.of(parent.get())).isEmpty();
    }

    /** Returns those of some entries that the system has, as the function has returned them. */
    Map<ObjectKey, JsonNode> entries(Collection<ObjectKey> keys) throws BackendException {
        Map<ObjectKey, JsonNode> found = new HashMap<>();
        for (ObjectKey key : keys) {
            Shape shape = shape(key);
            List<String> values = EntryObjects.values(shape, key);
            List<String> parents = values.subList(0, shape.parentKeys());
            Entries.ReadOne function = keys.size() > SINGLE_READS_MAX ? null : shape.functions().readOne;
            Map<ObjectKey, Optional<JsonNode>> singles = shared.readings.singles(target, shape, parents);
            if (function == null || singles == null) {
                Optional.ofNullable(list(shape, parents).get(values.subList(parents.size(), values.size())))
                        .ifPresent(entry -> found.put(key, entry));
                continue;
            }
            if (!singles.containsKey(key)) {
                singles.put(key, hasParent(shape, parents) ? one(shape, function, values) : Optional.empty());
            }
            requireNonNull(singles.get(key)).ifPresent(entry -> found.put(key, entry));
        }
        return found;
    }

    private Optional<JsonNode> one(Shape shape, Entries.ReadOne function, List<String> values) throws BackendException {
        List<String> parents = values.subList(0, shape.parentKeys());
        List<JsonNode> answer = discreetly(() -> shared.calls.read(
                () -> function.one(call(shape, parents), shape.keys(values).getLast())
                        .<List<JsonNode>>map(List::of)
                        .orElse(List.of())));
        return Optional.ofNullable(Readings.index(shape, answer).get(values.subList(parents.size(), values.size())));
    }

    /** Returns the target's own entries of a list by the names of their objects, in the system's order. */
    Map<String, JsonNode> ownEntries(Shape shape, List<String> parents) throws BackendException {
        Map<String, JsonNode> own = new LinkedHashMap<>();
        list(shape, parents).forEach((values, entry) -> {
            ObjectKey key = EntryObjects.key(shape.list().kind(), address, EntryObjects.joined(parents, values));
            if (owns(key)) {
                own.put(key.name(), entry);
            }
        });
        return own;
    }

    /** Returns those of some objects that the system has, in the form of their bodies. */
    Map<ObjectKey, JsonNode> shown(Collection<ObjectKey> keys) throws BackendException {
        Map<ObjectKey, JsonNode> shown = new HashMap<>();
        List<ObjectKey> ofEntries = new ArrayList<>();
        for (ObjectKey key : keys) {
            Shape shape = shape(key);
            if (EntryObjects.isOrder(shape, key)) {
                shown.put(
                        key,
                        EntryObjects.orderBody(
                                shape,
                                ownEntries(shape, EntryObjects.parents(shape, key))
                                        .keySet()));
            } else {
                ofEntries.add(key);
            }
        }
        for (var entry : entries(ofEntries).entrySet()) {
            Shape shape = shape(entry.getKey());
            ObjectNode own = configuration(shape, entry.getValue());
            shown.put(entry.getKey(), EntryObjects.body(shape.list().kind(), own, own));
        }
        return shown;
    }

    /** What the model calls configuration in an entry that the system has returned. */
    ObjectNode configuration(Shape shape, JsonNode entry) {
        return model().own(shape.schema(), EntryValues.part(shape.schema(), entry, true));
    }

    /** Returns entries as the system would store them. If the normaliser fails for one, that one stays as it is. */
    List<ObjectNode> normalized(Shape shape, List<String> parents, List<ObjectNode> entries) throws BackendException {
        Entries.Normalize function = shape.functions().normalize;
        if (function == null || entries.isEmpty()) {
            return entries;
        }
        requireConnection();
        List<ObjectNode> normalized = new ArrayList<>();
        try {
            // It does not call the system, so it need not wait for the end of a pause.
            List<? extends JsonNode> answer = new SystemCalls(InstantSource.system())
                    .call(() -> List.copyOf(function.all(
                            call(shape, parents),
                            entries.stream().map(ObjectNode::deepCopy).toList())));
            answer.forEach(entry -> normalized.add(configuration(shape, entry)));
        } catch (BackendRefusedException _) {
            for (int i = 0; entries.size() > 1 && i < entries.size(); i++) {
                normalized.addAll(normalized(shape, parents, entries.subList(i, i + 1)));
            }
        }
        boolean fits = normalized.size() == entries.size()
                && normalized.stream()
                        .allMatch(entry -> shape.schema().keys().stream().allMatch(entry::has));
        return fits ? normalized : entries;
    }

    /** A call of a function that changes the system. */
    @FunctionalInterface
    interface Request {
        void send(Call call) throws BackendException;
    }

    /** Calls a function for an object. A refusal names the object's node. */
    void send(Shape shape, ObjectKey key, Request request) throws BackendException {
        requireConnection();
        context.fence().check();
        ObjectNode handed = outputs.of(key);
        try {
            discreetly(() -> shared.calls.call(() -> {
                request.send(new Call(target, shape.keys(EntryObjects.parents(shape, key)), handed));
                return key;
            }));
        } catch (BackendRefusedException e) {
            throw e.isWorded()
                    ? refusal(key, e.reason())
                    : new BackendRefusedException(e.code(), name(key) + ": " + e.reason());
        } finally {
            outputs.store(key, handed); // the system may have a new password although a later step has failed
        }
    }

    /** Returns the refusal of an object, with words that name no values of others. */
    BackendRefusedException refusal(ObjectKey key, String words) {
        var refusal = new BackendRefusedException(name(key) + ": " + words);
        context.origin(key).ifPresent(node -> worded.put(node, refusal.reason()));
        return refusal;
    }

    /** A refusal names its entry, which a remark at that entry need not repeat. The kit passes on only texts, so a worded one is known by its text. */
    Remark atItsNode(Remark remark) {
        String name = remark.path() + ": ";
        String known = worded.getIfPresent(remark.path());
        if (known != null
                && known.startsWith(name)
                && Remark.refused(remark.path(), remark.reason(), known).equals(remark)) {
            return remark.worded(known.substring(name.length()));
        }
        return remark.message().startsWith(name)
                ? Remark.refused(
                        remark.path(), remark.reason(), remark.message().substring(name.length()))
                : remark;
    }

    /** What people call an object. */
    String name(ObjectKey key) {
        return context.origin(key).map(Path::toString).orElseGet(key::toString);
    }

    private Call call(Shape shape, List<String> parents) {
        return new Call(target, shape.keys(parents), JSON.createObjectNode());
    }
}
