package dev.trimtab.adapter.kit.entries;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.CharMatcher;
import com.google.common.base.Suppliers;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.entries.EntryModel.Shape;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.TargetId;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What has been read of one system since its last check began. All targets share the reads of whole lists, unless one needs {@linkplain
 * #expire newer} ones. Thread-safe.
 */
final class Readings {
    private static final int ENTRIES_MAX = 100_000;

    private final AtomicLong time = new AtomicLong();
    private final Map<Place, Slot> lists = new ConcurrentHashMap<>();
    private final Map<TargetId, Since> targets = new ConcurrentHashMap<>();

    record Place(EntryList list, List<String> parents) {}

    /** The entries of one read by their identities, in the system's order. */
    static final class Listing {
        /** PostgreSQL silently cuts a longer name to this length. */
        private static final int SHORTENED_BYTES = 63;

        static final Listing NONE = new Listing(Map.of());

        private final Map<List<String>, JsonNode> entries;
        private final Supplier<ListMultimap<List<String>, List<String>>> byPlainName;

        private Listing(Map<List<String>, JsonNode> entries) {
            this.entries = entries;
            this.byPlainName = Suppliers.memoize(() -> Multimaps.index(entries.keySet(), Listing::plain));
        }

        Map<List<String>, JsonNode> entries() {
            return entries;
        }

        /** The identities that many systems would take for this one: in another letter case, without blanks or final dots, or shortened. */
        List<List<String>> alike(List<String> identity) {
            return Stream.of(identity, Lists.transform(identity, Listing::shortened))
                    .flatMap(form -> byPlainName.get().get(plain(form)).stream())
                    .toList();
        }

        private static String shortened(String value) {
            byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
            return new String(bytes, 0, Math.min(bytes.length, SHORTENED_BYTES), StandardCharsets.UTF_8)
                    .replace("\uFFFD", "");
        }

        private static List<String> plain(List<String> identity) {
            return identity.stream()
                    .map(value -> Normalizer.normalize(value, Normalizer.Form.NFKC)
                            .toLowerCase(Locale.ROOT)
                            .strip())
                    .map(CharMatcher.is('.')::trimTrailingFrom)
                    .toList();
        }
    }

    /**
     * A target takes no read that began before this time.
     *
     * @param entries what it has read one by one since then
     */
    private record Since(long time, Map<ObjectKey, Optional<JsonNode>> entries) {}

    /** The newest read of one list. Its monitor is held during a read, so that those who come meanwhile share the next one. */
    private static final class Slot {
        private volatile long begun = -1;
        private List<JsonNode> entries = List.of();
        private @Nullable BackendUnavailableException failure;
        /** The entries by their identities, for each version of the model. */
        private final Map<SchemaNode, Listing> indexes = new HashMap<>();
    }

    /** From now on, a target gets only what is read after this call. */
    void expire(TargetId target) {
        targets.put(target, new Since(time.incrementAndGet(), new ConcurrentHashMap<>()));
    }

    /** Returns the place for a target's reads of single entries, or null if it should use the read of the whole list. */
    @Nullable Map<ObjectKey, Optional<JsonNode>> singles(TargetId target, Shape shape, List<String> parents) {
        Since since = targets.get(target);
        Slot slot = lists.get(new Place(shape.list(), parents));
        return since == null || (slot != null && slot.begun > since.time()) ? null : since.entries();
    }

    /** @param target null to take any read since the check began */
    Listing list(@Nullable TargetId target, Shape shape, List<String> parents, Read read)
            throws BackendUnavailableException {
        Since since = target == null ? null : targets.get(target);
        Slot slot = lists.computeIfAbsent(new Place(shape.list(), parents), _ -> new Slot());
        synchronized (slot) {
            if (slot.begun < (since == null ? 0 : since.time()) || (target == null && slot.failure != null)) {
                long begun = time.incrementAndGet();
                slot.indexes.clear();
                try {
                    slot.entries = bounded(shape, read.get());
                    slot.failure = null;
                } catch (BackendUnavailableException e) {
                    slot.failure = e;
                }
                slot.begun = begun;
            }
            if (slot.failure != null) {
                throw slot.failure;
            }
            Listing index = slot.indexes.get(shape.schema());
            if (index == null) {
                index = new Listing(index(shape, slot.entries));
                slot.indexes.put(shape.schema(), index);
            }
            return index;
        }
    }

    /** Reads a whole list. */
    @FunctionalInterface
    interface Read {
        List<JsonNode> get() throws BackendUnavailableException;
    }

    private static List<JsonNode> bounded(Shape shape, List<JsonNode> entries) throws BackendUnavailableException {
        if (entries.size() > ENTRIES_MAX) {
            throw unreadable(shape, "has more than " + ENTRIES_MAX + " entries");
        }
        return entries;
    }

    /** Refuses entries that cannot be told apart, since a wrong one might be changed or deleted. */
    static Map<List<String>, JsonNode> index(Shape shape, List<JsonNode> entries) throws BackendUnavailableException {
        Map<List<String>, JsonNode> index = new LinkedHashMap<>();
        for (JsonNode entry : entries) {
            for (String key : shape.schema().keys()) {
                if (!entry.hasNonNull(key) || !entry.path(key).isValueNode()) {
                    throw unreadable(shape, "has an entry without its key '" + key + "'");
                }
            }
            JsonNode twin = index.put(EntryValues.identity(shape.schema(), entry), entry);
            if (twin != null && !twin.equals(entry)) {
                throw unreadable(shape, "has two different entries with the same key");
            }
        }
        return index;
    }

    private static BackendUnavailableException unreadable(Shape shape, String fault) {
        return new BackendUnavailableException(
                "the adapter's read of " + shape.list().path() + " " + fault);
    }
}
