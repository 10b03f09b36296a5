package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.hash.Hashing;
import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.CommitOutcome;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.StoredRecord;
import dev.trimtab.core.log.Table;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.workflow.Schedule;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.StateFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The instances in the store. Thread-safe. */
public final class Instances {
    /** Most bytes of one instance with all that it remembers. */
    public static final int BYTES_MAX = 256 << 10;
    /**
     * Most bytes of a workflow's instances that run or have failed, for another one to be started. They share the room for records with
     * everything else: without it nobody could be given a password, and no other workflow could go on.
     */
    private static final long OPEN_BYTES_MAX = 16 << 20;
    /** The same for all workflows together. */
    private static final long ALL_OPEN_BYTES_MAX = 32 << 20;
    /** How much more those that run may take to come to their end. */
    private static final long GROWTH_BYTES_MAX = 4 << 20;

    private static final String FULL = "instances that run or have failed take at most " + (OPEN_BYTES_MAX >> 20)
            + " MB of one workflow and " + (ALL_OPEN_BYTES_MAX >> 20) + " MB of all; end those that have failed first";

    static final String TOO_LARGE = "the instance would have more than " + BYTES_MAX + " bytes";

    private static final String INSTANCES = "workflows/instance/";

    private static final int KEY_CHARS_MAX = 300;

    private final ConfigStore store;
    /** The id of the instance that has each key. */
    private final Table<String> keys;
    /** When each workflow is started next, and by which schedule. */
    private final Table<String> times;

    private final ObjectMapper mapper = StateFormat.mapper();
    /** What was read, so that an instance that only waits is read once. */
    private final Map<String, Kept> read = new ConcurrentHashMap<>();
    /** Bytes of the instances in {@link #read} that have not ended, by workflow. */
    private final Map<String, Long> open = new ConcurrentHashMap<>();

    public Instances(ConfigStore store) {
        this.store = store;
        this.keys = new Table<>(store, "workflows/key/", Codec.TEXT);
        this.times = new Table<>(store, "workflows/time/", Codec.TEXT);
    }

    /** An instance in its record. */
    public record Kept(StoredRecord record, Instance instance) {}

    /** An instance as its record would hold it. */
    @SuppressWarnings("ArrayRecordComponent") // these records are never compared
    record Encoded(Instance instance, byte[] value) {
        boolean isIn(StoredRecord record) {
            return Arrays.equals(value, record.value());
        }
    }

    /** An instance that was just written; it is decoded only if its record holds something else. */
    public Optional<Kept> find(Encoded written) {
        return store.find(INSTANCES + written.instance().id())
                .map(record -> written.isIn(record) ? remember(record, written.instance()) : kept(record));
    }

    public Optional<Kept> find(String id) {
        return store.find(INSTANCES + id).map(this::kept);
    }

    /** In the order of their ids. */
    public List<Kept> all() {
        List<Kept> all = store.records(INSTANCES).stream().map(this::kept).toList();
        if (read.size() > all.size()) {
            read.keySet().stream().filter(key -> store.find(key).isEmpty()).forEach(key -> count(read.remove(key), -1));
        }
        return all;
    }

    private Kept kept(StoredRecord record) {
        Kept known = read.get(record.key());
        if (known != null && known.record().version() == record.version()) {
            return known;
        }
        try {
            return remember(record, mapper.readValue(record.value(), Instance.class));
        } catch (IOException e) {
            throw new UncheckedIOException("workflow instance " + record.key() + " cannot be read", e);
        }
    }

    private Kept remember(StoredRecord record, Instance instance) {
        var kept = new Kept(record, instance);
        count(kept, 1);
        count(read.put(record.key(), kept), -1);
        return kept;
    }

    private void count(@Nullable Kept kept, int times) {
        if (kept != null && kept.instance().ended() == null) {
            open.merge(kept.instance().workflow(), (long) times * kept.record().value().length, Long::sum);
        }
    }

    private boolean hasRoom(String workflow, long more) {
        return open.getOrDefault(workflow, 0L) + more <= OPEN_BYTES_MAX
                && open.values().stream().mapToLong(Long::longValue).sum() + more <= ALL_OPEN_BYTES_MAX;
    }

    Encoded encode(Instance instance) {
        try {
            return new Encoded(instance, mapper.writeValueAsBytes(instance));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("a workflow instance cannot be written", e);
        }
    }

    /** Whether an instance was started with an input. Numbers are compared as they are after being stored. */
    boolean hasInput(Instance instance, JsonNode input) {
        try {
            return mapper.readTree(mapper.writeValueAsBytes(instance.state().input()))
                    .equals(mapper.readTree(mapper.writeValueAsBytes(input)));
        } catch (IOException _) {
            return false; // what cannot be written was never stored
        }
    }

    /** Why a later state of an instance is too large to be kept; empty if it is not. */
    Optional<String> excess(Kept before, Encoded next) {
        return excess(before, next.instance(), next.value().length);
    }

    /**
     * The same for the state that follows {@code last}. Most of both are the same steps, which are encoded again only if room is short.
     */
    Optional<String> excess(Kept before, Encoded last, Instance next) {
        State news = next.state().withoutStepsOf(last.instance().state());
        int bytesMax =
                last.value().length + encode(next.with(news, Instant.MAX)).value().length;
        return excess(before, next, bytesMax).flatMap(_ -> excess(before, encode(next)));
    }

    private Optional<String> excess(Kept before, Instance next, int bytes) {
        if (bytes > BYTES_MAX) {
            return Optional.of(TOO_LARGE);
        }
        int more = bytes - before.record().value().length;
        return next.ended() != null || more <= 0 || hasRoom(next.workflow(), more - GROWTH_BYTES_MAX)
                ? Optional.empty()
                : Optional.of("there is no room for what the instance has to remember: " + FULL);
    }

    /**
     * What adds an instance, unless there is one with the same key already.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code FailedPrecondition} if too many have not ended
     */
    public List<RecordChange> creation(Instance instance) {
        byte[] value = encode(instance).value();
        if (instance.ended() == null && !hasRoom(instance.workflow(), value.length)) {
            throw new Failure.FailedPrecondition(
                            "there is no room for another instance of " + instance.workflow() + ": " + FULL)
                    .asException();
        }
        List<RecordChange> changes = new ArrayList<>();
        changes.add(RecordChange.create(INSTANCES + instance.id(), value));
        if (!instance.key().isEmpty() && (instance.ended() == null || instance.keepsKey())) {
            changes.add(keys.creation(key(instance.workflow(), instance.key()), instance.id()));
        }
        return changes;
    }

    /** The record by which an instance keeps others from being started for an object; a long name is shortened. */
    static String key(String workflow, String object) {
        return workflow + "/"
                + (object.length() > KEY_CHARS_MAX
                        ? object.substring(0, KEY_CHARS_MAX - 64)
                                + Hashing.sha256().hashString(object, StandardCharsets.UTF_8)
                        : object);
    }

    /** The id of the instance that keeps others of a workflow from being started for an object. */
    Optional<String> holder(String workflow, String object) {
        return keys.get(key(workflow, object));
    }

    boolean isKept(String key) {
        return keys.find(key).isPresent();
    }

    /** The keys of a workflow for objects whose names begin with {@code prefix}. */
    List<String> keys(String workflow, String prefix) {
        return keys.rows(workflow + "/" + prefix).stream().map(Table.Row::id).toList();
    }

    /** Removes a key; false if the instance that has it still runs. */
    boolean free(String key) {
        Table.Row<String> record = keys.find(key).orElse(null);
        if (record == null) {
            return true;
        }
        boolean isRunning = find(record.value())
                .filter(one -> one.instance().ended() == null)
                .isPresent();
        return !isRunning && commit(List.of(record.removal()));
    }

    /** When a workflow is started next by time; empty if that is not known for this schedule. */
    Optional<Instant> due(String workflow, Schedule schedule) {
        return times.get(workflow)
                .map(text -> text.split(" ", 2))
                .filter(parts -> parts.length == 2 && parts[1].equals(schedule.toString()))
                .map(parts -> Instant.parse(parts[0]));
    }

    RecordChange dueAt(String workflow, Schedule schedule, Instant time) {
        return times.change(workflow, time + " " + schedule);
    }

    /** What puts a later state in the place of an instance; the end of one frees its key. */
    List<RecordChange> replacement(Kept before, Encoded next) {
        List<RecordChange> changes = new ArrayList<>();
        changes.add(RecordChange.replace(before.record(), next.value()));
        if (next.instance().ended() != null) {
            freed(before.instance()).ifPresent(changes::add);
        }
        return changes;
    }

    private Optional<RecordChange> freed(Instance instance) {
        return instance.key().isEmpty() || instance.ended() != null || instance.keepsKey()
                ? Optional.empty()
                : keys.find(key(instance.workflow(), instance.key())).map(Table.Row::removal);
    }

    /** Changes records; false if one of them is not as it was. */
    public boolean commit(List<RecordChange> changes) {
        return store.commit(List.of(Append.ofRecords(changes))).getFirst() instanceof CommitOutcome.Committed;
    }
}
