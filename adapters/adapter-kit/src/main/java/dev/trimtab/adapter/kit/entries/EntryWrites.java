package dev.trimtab.adapter.kit.entries;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Sets;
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
    /** The requests since the last batch that has ended well. */
    private final Map<ObjectKey, Sent> sent = new ConcurrentHashMap<>();
    /** The objects that have what the system accepted last, because it has refused the one write since then. */
    private final Set<ObjectKey> refused = ConcurrentHashMap.newKeySet();

    /**
     * A request that the system has accepted.
     *
     * @param body null for a deletion
     * @param before what the system showed before; null for nothing
     * @param isRepair whether the system had accepted the same body before
     */
    private record Sent(@Nullable JsonNode body, @Nullable JsonNode before, Instant time, boolean isRepair) {}

    EntryWrites(
            TargetSystem system, ClientContext context, Respellings respellings, Repairs repairs, InstantSource clock) {
        this.system = system;
        this.context = context;
        this.respellings = respellings;
        this.repairs = repairs;
        this.clock = clock;
    }

    /** The body of an entry that the adapter has just created, and that it has not read back yet. */
    Optional<JsonNode> created(ObjectKey key) {
        return Optional.ofNullable(sent.get(key))
                .filter(one -> one.before() == null)
                .map(Sent::body);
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
        private final Set<ObjectKey> keys = new LinkedHashSet<>();
        /** The orders to bring about when the entries are there. */
        private final Map<ObjectKey, JsonNode> orders = new LinkedHashMap<>();

        private boolean isCommitted;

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
            if (!system.parent(shape, EntryObjects.parents(shape, key))
                    .map(system::owns)
                    .orElse(true)) {
                throw new BackendRefusedException(
                        system.name(key) + ": the entry around it is not this target's, or was refused");
            }
            JsonNode shown = system.shown(List.of(key)).get(key);
            Sent earlier = sent.get(key);
            if (earlier != null && body.equals(earlier.body())) {
                requireListedInTime(key, earlier, shown);
            } else {
                awaitListing(key, shown);
                boolean isAgain = context.accepted(key).equals(Optional.of(body));
                if (shown != null && earlier == null && hasAlready(shape, key, body, accepted, shown)) {
                    sent.put(key, new Sent(body, shown, Instant.MIN, false));
                } else {
                    send(shape, key, body, accepted != null);
                    sent.put(key, new Sent(body, shown, clock.instant(), isAgain));
                }
            }
            keys.add(key);
            if (shape.isOrdered() && requireNonNull(sent.get(key)).before() == null) {
                ObjectKey order =
                        EntryObjects.orderKey(shape, system.address, EntryObjects.parents(shape, key), system.target);
                context.accepted(order).ifPresent(wanted -> orders.putIfAbsent(order, wanted));
            }
        }

        private void requireListedInTime(ObjectKey key, Sent earlier, @Nullable JsonNode shown)
                throws BackendRefusedException {
            if (shown == null && !earlier.isRepair() && isOverdue(earlier, LISTING)) {
                sent.remove(key);
                throw new BackendRefusedException(system.name(key) + ": the system has accepted the entry, but has not"
                        + " listed it for two minutes. The adapter's read must return it with the same keys");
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
            JsonNode before = accepted == null && refused.contains(key) ? settled : accepted;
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
            boolean isSure = refused.remove(key) || wasSure;
            try {
                system.send(shape, key, call -> shape.functions().write.send(call, EntryObjects.entry(body)));
            } catch (BackendRefusedException e) {
                if (isSure) {
                    refused.add(key);
                }
                throw e;
            }
        }

        @Override
        public void delete(ObjectKey key) throws BackendException {
            system.requireConnection();
            Shape shape = system.shape(key);
            JsonNode entry = system.entries(List.of(key)).get(key);
            Sent earlier = sent.get(key);
            if (earlier == null || earlier.body() != null) {
                awaitListing(key, entry);
                if (entry != null) {
                    remove(shape, key, entry);
                }
                sent.put(key, new Sent(null, entry, clock.instant(), false));
            } else if (entry != null && isOverdue(earlier, LISTING)) {
                sent.remove(key);
                throw new BackendRefusedException(system.name(key)
                        + ": the system has accepted the deletion, but still lists the entry after two minutes");
            }
            keys.add(key);
        }

        private void remove(Shape shape, ObjectKey key, JsonNode entry) throws BackendException {
            try {
                system.send(shape, key, call -> shape.functions().delete.send(call, (ObjectNode) entry.deepCopy()));
            } catch (BackendRefusedException e) {
                refused.add(key);
                throw e;
            }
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
            Map<ObjectKey, JsonNode> shown = readBack(keys);
            for (var order : orders.entrySet()) {
                sort(order.getKey(), order.getValue());
            }
            orders.keySet().retainAll(sent.keySet());
            if (!orders.isEmpty()) {
                shown.putAll(readBack(orders.keySet()));
            }
            for (ObjectKey key : Sets.union(keys, orders.keySet())) {
                conclude(key, requireNonNull(sent.get(key)), shown.get(key));
            }
            sent.clear();
            isCommitted = true;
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
                system.send(shape, key, call -> function.sort(call, entries));
                boolean isRepair = keys.isEmpty() && context.accepted(key).equals(Optional.of(body));
                sent.put(key, new Sent(body, shown, clock.instant(), isRepair));
            }
        }

        /** Returns what the system shows, unless it may still be busy with one of the requests. */
        private Map<ObjectKey, JsonNode> readBack(Set<ObjectKey> written) throws BackendException {
            system.expire();
            Map<ObjectKey, JsonNode> shown = system.shown(written);
            for (ObjectKey key : written) {
                if (!isOver(key, requireNonNull(sent.get(key)), shown.get(key))) {
                    throw notShownYet(key);
                }
            }
            return shown;
        }

        private boolean isOver(ObjectKey key, Sent request, @Nullable JsonNode shown) throws BackendException {
            JsonNode body = request.body();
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
            JsonNode body = request.body();
            refused.remove(key);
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
            refused.remove(key);
            repairs.forget(key);
            respellings.forget(key);
        }

        @Override
        public void close() {
            if (!isCommitted) {
                system.expire();
            }
        }
    }
}
