package dev.trimtab.adapter.kit.entries;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.entries.EntryModel.Shape;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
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

    private record Place(EntryList list, List<String> parents) {}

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
        private final Map<SchemaNode, Map<List<String>, JsonNode>> indexes = new HashMap<>();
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

    /** Returns the entries of a list by their identities, in the system's order. */
    Map<List<String>, JsonNode> list(TargetId target, Shape shape, List<String> parents, Read read)
            throws BackendUnavailableException {
        Since since = targets.get(target);
        Slot slot = lists.computeIfAbsent(new Place(shape.list(), parents), _ -> new Slot());
        synchronized (slot) {
            if (slot.begun < (since == null ? 0 : since.time())) {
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
            Map<List<String>, JsonNode> index = slot.indexes.get(shape.schema());
            if (index == null) {
                index = index(shape, slot.entries);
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
