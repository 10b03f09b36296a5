package dev.trimtab.adapter.kit.entries;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.entries.EntryModel.Shape;
import dev.trimtab.adapter.kit.entries.EntryValues.Deviation;
import dev.trimtab.adapter.kit.objects.Batch;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes and deletes the entries of one target, and reads them back. A system may take its time to show a request. Until then the change is
 * unfinished, and its repetition only looks again. The kit runs one batch at a time.
 */
final class EntryWrites {
    /** How long a system may take to list a new entry, or to drop a deleted one. */
    private static final Duration LISTING = Duration.ofMinutes(2);
    /** How long a system may show an entry as it was before a write. */
    private static final Duration UPDATE = Duration.ofSeconds(30);

    private final TargetSystem system;
    private final ClientContext context;
    private final Respellings respellings;
    private final Repairs repairs;
    private final InstantSource clock;
    /** The objects whose last request has got no answer. */
    private final Set<ObjectKey> unanswered = ConcurrentHashMap.newKeySet();

    private final NewEntries newEntries;
    /** The entries that the system has not listed after their write, with their refusal. Only a correction writes them again. */
    private final Cache<ObjectKey, String> unlisted =
            CacheBuilder.newBuilder().maximumSize(1000).build();
    /** The requests whose result has not been seen yet. */
    private final Map<ObjectKey, Sent> sent = new ConcurrentHashMap<>();
    /** The objects that have what the system accepted last, although the kit doubts that after a request that was refused or not sent. */
    private final Set<ObjectKey> intact = ConcurrentHashMap.newKeySet();

    /**
     * A request that the system has accepted.
     *
     * @param body null for a deletion
     * @param written the body with the values of others that the write has kept
     * @param before what the system showed before; null for nothing
     * @param isRepair whether the system had accepted the same body before
     */
    private record Sent(
            @Nullable JsonNode body,
            @Nullable JsonNode written,
            @Nullable JsonNode before,
            Instant time,
            boolean isRepair) {
        Sent(@Nullable JsonNode body, @Nullable JsonNode before, Instant time, boolean isRepair) {
            this(body, body, before, time, isRepair);
        }
    }

    EntryWrites(
            TargetSystem system, ClientContext context, Respellings respellings, Repairs repairs, InstantSource clock) {
        this.system = system;
        this.context = context;
        this.respellings = respellings;
        this.repairs = repairs;
        this.clock = clock;
        this.newEntries = new NewEntries(system, context);
    }

    /** The body of an entry that the adapter has just created, and that it has not read back yet. */
    Optional<JsonNode> created(ObjectKey key) {
        return Optional.ofNullable(sent.get(key))
                .filter(one -> one.before() == null)
                .map(Sent::body);
    }

    void forgetRefusals() {
        unlisted.invalidateAll();
    }

    Batch begin() {
        return new Run();
    }

    private boolean isOverdue(Sent request, Duration patience) {
        return clock.instant().isAfter(request.time().plus(patience));
    }

    private BackendUnavailableException notShownYet(ObjectKey key) {
        return BackendUnavailableException.unfinished(
                "the system has accepted the change of " + system.name(key) + ", and does not show it yet");
    }

    private final class Run implements Batch {
        /** The entries that this batch has yet to read back, and those whose result it has seen. */
        private final Set<ObjectKey> keys = new LinkedHashSet<>();

        private final Set<ObjectKey> standing = new HashSet<>();
        /** The orders to bring about when the entries are there. */
        private final Map<ObjectKey, JsonNode> orders = new LinkedHashMap<>();

        /** Whether the last read-back came after the last request. */
        private boolean isReadBack;

        private boolean isDeleting;

        @Override
        public void put(WantedObject object, boolean isKnown) throws BackendException {
            write(object, null);
        }

        @Override
        public void update(WantedObject object, JsonNode accepted) throws BackendException {
            write(object, accepted);
        }

        /** @param accepted what the system is sure to have accepted last; null if there is no such body */
        private void write(WantedObject object, @Nullable JsonNode accepted) throws BackendException {
            ObjectKey key = object.key();
            ObjectNode body = object.body();
            system.requireConnection();
            Shape shape = system.shape(key);
            if (EntryObjects.isOrder(shape, key)) {
                orders.put(key, body);
                return;
            }
            if (accepted != null && EntryObjects.entry(accepted).equals(EntryObjects.entry(body))) {
                return; // only the normaliser has changed
            }
            requireParent(shape, key);
            JsonNode shown = system.shown(List.of(key)).get(key);
            Sent earlier = sent.get(key);
            if (earlier != null && body.equals(earlier.body())) {
                if (shown == null && !earlier.isRepair()) {
                    requireListing(shape, key, earlier);
                }
            } else {
                awaitListing(key, shown);
                Optional<JsonNode> settled = context.accepted(key);
                if (shown == null && settled.isEmpty()) {
                    requireName(shape, key);
                }
                JsonNode written = accepted == null || shown == null || context.correctsDrift(key)
                        ? body
                        : EntryObjects.keepingDrift(shape, accepted, body, respellings.asWritten(key, shown, false));
                if (shown != null && earlier == null && hasAlready(shape, key, written, accepted, shown)) {
                    sent.put(key, new Sent(body, written, shown, Instant.MIN, false));
                } else {
                    send(
                            shape,
                            key,
                            accepted == null || shown == null
                                    ? written
                                    : EntryObjects.withUnmanaged(shape, accepted, written, shown),
                            accepted != null);
                    sent.put(key, new Sent(body, written, shown, clock.instant(), settled.equals(Optional.of(body))));
                }
            }
            isReadBack = false;
            keys.add(key);
            if (shape.isOrdered() && requireNonNull(sent.get(key)).before() == null) {
                ObjectKey order =
                        EntryObjects.orderKey(shape, system.address, EntryObjects.parents(shape, key), system.target);
                context.accepted(order).ifPresent(wanted -> orders.putIfAbsent(order, wanted));
            }
        }

        /** Only a parent that the system lists under its own name is known to be no other entry. */
        private void requireParent(Shape shape, ObjectKey key) throws BackendException {
            ObjectKey parent =
                    system.parent(shape, EntryObjects.parents(shape, key)).orElse(null);
            if (parent == null) {
                return;
            }
            boolean isWritten = created(parent).isPresent();
            if (isWritten && system.entries(List.of(parent)).isEmpty()) {
                system.expire();
            }
            if (system.owns(parent) && !system.entries(List.of(parent)).isEmpty()) {
                return;
            }
            throw isWritten
                    ? notShownYet(parent)
                    : system.refusal(key, "the entry around it is missing, was refused, or is not this target's");
        }

        private void requireName(Shape shape, ObjectKey key) throws BackendException {
            String refusal = unlisted.getIfPresent(key);
            if (refusal != null) {
                throw system.refusal(key, refusal);
            }
            newEntries.requireOwnName(shape, key);
        }

        /** A new entry is not listed. If it has appeared under a similar name, it is taken back, since no later read would find it. */
        private void requireListing(Shape shape, ObjectKey key, Sent earlier) throws BackendException {
            var _ = system.list(shape, EntryObjects.parents(shape, key));
            JsonNode twin = newEntries
                    .strayTwin(shape, key)
                    .filter(entry -> earlier.before() == null
                            && EntryObjects.deviations(
                                            shape, requireNonNull(earlier.body()), system.configuration(shape, entry))
                                    .isEmpty())
                    .orElse(null);
            if (twin != null) {
                remove(shape, key, twin);
                sent.remove(key);
                String refusal = "the system stores this entry as '"
                        + String.join(
                                "/",
                                EntryValues.element(shape.schema(), twin).keys().values())
                        + "'. Use that spelling, or give the adapter a normaliser";
                unlisted.put(key, refusal);
                throw system.refusal(key, refusal);
            }
            if (isOverdue(earlier, LISTING)) {
                sent.remove(key);
                String refusal = "the system has accepted the entry, but has not"
                        + " listed it for two minutes. The adapter's read must return it with the same keys";
                unlisted.put(key, refusal);
                throw system.refusal(key, refusal);
            }
        }

        /** A request that is not carried out yet could overtake the next one. */
        private void awaitListing(ObjectKey key, @Nullable JsonNode shown) throws BackendUnavailableException {
            Sent earlier = sent.get(key);
            if (earlier != null && (earlier.body() == null) != (shown == null) && !isOverdue(earlier, LISTING)) {
                throw notShownYet(key);
            }
        }

        /** Whether a write would change nothing, as after an import, an adoption of drift, or a refusal that is taken back. */
        private boolean hasAlready(
                Shape shape, ObjectKey key, JsonNode body, @Nullable JsonNode accepted, JsonNode shown) {
            JsonNode settled = context.accepted(key).orElse(null);
            JsonNode before = accepted == null && intact.contains(key) ? settled : accepted;
            if (before == null) {
                return settled == null
                        && EntryValues.deviations(shape.schema(), EntryObjects.expected(body), shown, true)
                                .isEmpty();
            }
            return !EntryValues.changesUnseen(shape.schema(), before, body)
                    && EntryObjects.deviations(shape, body, respellings.asWritten(key, shown, !before.equals(body)))
                            .isEmpty();
        }

        private void send(Shape shape, ObjectKey key, JsonNode body, boolean wasSure) throws BackendException {
            boolean isSure = intact.remove(key) || wasSure;
            isReadBack = false;
            try {
                system.send(shape, key, call -> shape.functions().write.send(call, EntryObjects.entry(body)));
            } catch (BackendRefusedException e) {
                if (isSure) {
                    intact.add(key);
                }
                throw e;
            } catch (BackendException e) {
                unanswered.add(key);
                throw e;
            }
        }

        @Override
        public void delete(ObjectKey key) throws BackendException {
            system.requireConnection();
            if (!sent.containsKey(key) && !unanswered.contains(key)) {
                intact.add(key);
            }
            if (!isDeleting) {
                isDeleting = true;
                readBack(); // a new entry may be the replacement of one that goes
            }
            Shape shape = system.shape(key);
            JsonNode entry = system.entries(List.of(key)).get(key);
            Sent earlier = sent.get(key);
            if (earlier == null || earlier.body() != null) {
                awaitListing(key, entry);
                if (entry != null) {
                    remove(shape, key, entry);
                } else if (context.accepted(key).isPresent()) {
                    newEntries.awaitCredibleList(shape, EntryObjects.parents(shape, key));
                }
                sent.put(key, new Sent(null, entry, clock.instant(), false));
            } else if (entry != null && isOverdue(earlier, LISTING)) {
                sent.remove(key);
                throw system.refusal(
                        key, "the system has accepted the deletion, but still lists the entry after two minutes");
            }
            isReadBack = false;
            keys.add(key);
        }

        private void remove(Shape shape, ObjectKey key, JsonNode entry) throws BackendException {
            isReadBack = false;
            try {
                system.send(shape, key, call -> shape.functions().delete.send(call, (ObjectNode) entry.deepCopy()));
            } catch (BackendUnavailableException e) {
                intact.remove(key);
                unanswered.add(key);
                throw e;
            }
            intact.remove(key);
        }

        @Override
        public void release(ObjectKey key, Optional<WantedObject> original) throws BackendException {
            if (original.isPresent()) {
                write(original.get(), null);
            }
            if (!keys.contains(key)) {
                forget(key);
            }
        }

        @Override
        public void commit() throws BackendException {
            readBack();
            for (var order : orders.entrySet()) {
                sort(order.getKey(), order.getValue());
            }
            orders.keySet().stream().filter(sent::containsKey).forEach(keys::add);
            orders.clear();
            readBack();
            sent.clear();
        }

        @Override
        public Set<ObjectKey> standing() {
            if (!isReadBack) {
                try {
                    readBack();
                } catch (BackendException _) {
                    // What has not been seen does not stand.
                }
            }
            return standing;
        }

        private void sort(ObjectKey key, JsonNode body) throws BackendException {
            Shape shape = system.shape(key);
            Entries.Order function = shape.functions().order;
            Map<String, JsonNode> own = system.ownEntries(shape, EntryObjects.parents(shape, key));
            JsonNode shown = EntryObjects.orderBody(shape, own.keySet());
            Sent earlier = sent.get(key);
            if (function == null || EntryObjects.deviations(shape, body, shown).isEmpty()) {
                respellings.forget(key);
            } else if (earlier == null || !body.equals(earlier.body())) {
                List<ObjectNode> entries = EntryObjects.order(body).stream()
                        .flatMap(name -> Stream.ofNullable(own.get(name)))
                        .map(entry -> (ObjectNode) entry.deepCopy())
                        .toList();
                isReadBack = false;
                system.send(shape, key, call -> function.sort(call, entries));
                boolean isRepair = keys.isEmpty()
                        && standing.isEmpty()
                        && context.accepted(key).equals(Optional.of(body));
                sent.put(key, new Sent(body, shown, clock.instant(), isRepair));
            }
        }

        /** Concludes the requests whose result the system shows, and fails if it may still be busy with another one. */
        private void readBack() throws BackendException {
            if (keys.isEmpty()) {
                return;
            }
            isReadBack = true;
            system.expire();
            Map<ObjectKey, JsonNode> shown = system.shown(keys);
            ObjectKey waiting = null;
            for (ObjectKey key : List.copyOf(keys)) {
                Sent request = requireNonNull(sent.get(key));
                if (!isOver(key, request, shown.get(key))) {
                    waiting = waiting == null ? key : waiting;
                } else if (orders.isEmpty()
                        || request.before() != null
                        || !system.shape(key).isOrdered()) {
                    // A new entry of an ordered list is finished only when it is in its place.
                    conclude(key, request, shown.get(key));
                    sent.remove(key);
                    keys.remove(key);
                    standing.add(key);
                }
            }
            if (waiting != null) {
                throw notShownYet(waiting);
            }
        }

        private boolean isOver(ObjectKey key, Sent request, @Nullable JsonNode shown) throws BackendException {
            JsonNode body = request.written();
            if (body == null || shown == null) {
                return body == null ? shown == null : request.isRepair() && isOverdue(request, UPDATE);
            }
            JsonNode before = request.before();
            if (before == null || isOverdue(request, UPDATE)) {
                return true;
            }
            // Each value that is still as it was may be an old one.
            Shape shape = system.shape(key);
            List<Deviation> now = visible(shape, key, body, shown);
            return now.isEmpty() || Collections.disjoint(now, visible(shape, key, body, before));
        }

        /** The deviations that are new, and are no secrets in another form. */
        private List<Deviation> visible(Shape shape, ObjectKey key, JsonNode body, JsonNode shown) {
            return EntryObjects.deviations(shape, body, respellings.asWritten(key, shown, false)).stream()
                    .filter(one -> !one.schema().isSecret())
                    .toList();
        }

        private void conclude(ObjectKey key, Sent request, @Nullable JsonNode shown) throws BackendException {
            JsonNode body = request.written();
            intact.remove(key);
            unanswered.remove(key);
            if (body == null) {
                forget(key);
                return;
            }
            Shape shape = system.shape(key);
            boolean isUndone = shown == null
                    || (request.isRepair() && !visible(shape, key, body, shown).isEmpty());
            if (request.isRepair()) {
                repairs.note(key, request.time(), !isUndone);
            } else {
                repairs.forget(key);
            }
            if (shown != null && !isUndone) {
                respellings.note(shape, key, body, shown);
            }
        }

        private void forget(ObjectKey key) throws BackendUnavailableException {
            intact.remove(key);
            unanswered.remove(key);
            repairs.forget(key);
            respellings.forget(key);
            system.outputs.forget(key);
        }

        @Override
        public void close() {
            if (!isReadBack) {
                system.expire();
            }
        }
    }
}
