package dev.trimtab.core.log;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Lists;
import dev.trimtab.engine.failure.Failure;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Records of one kind, by their ids. A table of one record has its key as the prefix, and the id {@link #ONLY}. Thread-safe; calls block.
 *
 * <p>Methods that are nouns make a change for the caller to commit, alone or with a transaction. Verbs commit at once.
 */
public final class Table<T> {
    public static final String ONLY = "";

    /** How often a change is made anew because somebody else was faster. */
    private static final int ATTEMPTS = 20;

    private static final int REMOVED_AT_ONCE = 100;

    private final RecordStore store;
    private final String prefix;
    private final Codec<T> codec;
    /** By the versions of their records; null if values are decoded each time. */
    private final @Nullable Cache<Long, T> decoded;

    /** One record as it was read. Its value is decoded when it is asked for. */
    public record Row<T>(Table<T> table, StoredRecord record) {
        public String id() {
            return record.key().substring(table.prefix.length());
        }

        public long version() {
            return record.version();
        }

        public T value() {
            return table.decoded == null ? decode() : table.decoded.asMap().computeIfAbsent(version(), _ -> decode());
        }

        private T decode() {
            return table.codec.decode().apply(id(), record.value());
        }

        /** Whether it would be stored as this record is. */
        public boolean holds(T value) {
            return Arrays.equals(record.value(), table.codec.encode().apply(value));
        }

        public RecordChange replacement(T next) {
            return RecordChange.replace(record, table.codec.encode().apply(next));
        }

        public RecordChange removal() {
            return RecordChange.remove(record);
        }
    }

    /** The prefix begins the key of each record. */
    public Table(RecordStore store, String prefix, Codec<T> codec) {
        this(store, prefix, codec, null);
    }

    private Table(RecordStore store, String prefix, Codec<T> codec, @Nullable Cache<Long, T> decoded) {
        this.store = store;
        this.prefix = prefix;
        this.codec = codec;
        this.decoded = decoded;
    }

    /** The same, remembering up to so many decoded values. They must be immutable. */
    public Table<T> cached(int valuesMax) {
        return new Table<>(
                store,
                prefix,
                codec,
                CacheBuilder.newBuilder().maximumSize(valuesMax).build());
    }

    public Optional<Row<T>> find(String id) {
        return store.find(prefix + id).map(record -> new Row<>(this, record));
    }

    public Optional<T> get(String id) {
        return find(id).map(Row::value);
    }

    /** In the order of their ids. */
    public List<Row<T>> rows() {
        return rows("");
    }

    /** Those whose ids begin with a text. */
    public List<Row<T>> rows(String start) {
        return store.records(prefix + start).stream()
                .map(record -> new Row<>(this, record))
                .toList();
    }

    /** Holds only if there is no such record. */
    public RecordChange creation(String id, T value) {
        return RecordChange.create(prefix + id, codec.encode().apply(value));
    }

    /** Replaces what is there now, or creates it. */
    public RecordChange change(String id, T value) {
        return change(id, find(id), Optional.of(value));
    }

    /** From what was read to what should be; empty for no record. */
    public RecordChange change(String id, Optional<Row<T>> read, Optional<T> next) {
        return new RecordChange(
                prefix + id, read.map(Row::version).orElse(RecordChange.ABSENT), next.map(codec.encode()));
    }

    /** Fails as {@link #update} does. */
    public void put(String id, T value) {
        update(id, _ -> Optional.of(value));
    }

    /** Fails as {@link #update} does. */
    public void remove(String id) {
        update(id, _ -> Optional.empty());
    }

    /**
     * Changes a record, unless it is as wanted already.
     *
     * @param change gets what is there and says what should be; it is asked again when somebody else was faster
     * @throws dev.trimtab.engine.failure.FailureException with {@code Unavailable} if that happens every time
     */
    public void update(String id, UnaryOperator<Optional<T>> change) {
        for (int i = 0; i < ATTEMPTS; i++) {
            Optional<Row<T>> read = find(id);
            Optional<T> next = change.apply(read.map(Row::value));
            boolean isSame = next.map(
                            value -> read.filter(row -> row.holds(value)).isPresent())
                    .orElse(read.isEmpty());
            if (isSame || store.change(List.of(change(id, read, next)))) {
                return;
            }
        }
        throw new Failure.Unavailable("the record " + prefix + id, Duration.ofSeconds(1)).asException();
    }

    /** The stored value; the first caller makes it. */
    public T getOrCreate(String id, Supplier<T> first) {
        update(id, present -> present.or(() -> Optional.of(first.get())));
        return get(id).orElseThrow();
    }

    /** Removes records. One that somebody changes meanwhile stays. */
    public void removeIf(Predicate<Row<T>> isOver) {
        for (List<RecordChange> some :
                Lists.partition(rows().stream().filter(isOver).map(Row::removal).toList(), REMOVED_AT_ONCE)) {
            if (!store.change(some)) {
                some.forEach(one -> store.change(List.of(one)));
            }
        }
    }
}
