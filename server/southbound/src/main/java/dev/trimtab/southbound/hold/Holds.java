package dev.trimtab.southbound.hold;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import dev.trimtab.core.candidate.UsedValues;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.records.BackendRecords;
import dev.trimtab.southbound.state.StateReport;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The stored holds of all backends, and the values that those used at the restore. Thread-safe; calls block. */
public final class Holds implements UsedValues {

    private static final int CHANGES_AT_ONCE = 1000;

    private static final Codec<Entry> CODEC =
            Codec.text(entry -> entry.state() + " " + String.join(" ", entry.values()), text -> {
                List<String> words = Splitter.on(' ').omitEmptyStrings().splitToList(text);
                return new Entry(State.valueOf(words.getFirst()), words.subList(1, words.size()));
            });

    private final ConfigStore store;
    private final Function<TargetId, Set<String>> backends;
    private final Table<Entry> table;

    /** The names are stored. */
    enum State {
        /** Held, and nobody knows which values it uses. */
        UNREAD,

        /** Corrected while it was unread. It is released after one more try to read it. */
        CORRECTED,
        HELD,
        RELEASED
    }

    record Entry(State state, List<String> values) {}

    public Holds(ConfigStore store, Function<TargetId, Set<String>> backends) {
        this.backends = backends;
        this.store = store;
        this.table = new Table<>(store, BackendRecords.HOLDS, CODEC);
    }

    /** Holds these backends, before their reconcilers start. The values from an earlier restore stay. */
    public void begin(List<BackendId> backends) {
        for (List<BackendId> some : Lists.partition(backends, CHANGES_AT_ONCE)) {
            if (!store.change(some.stream()
                    .map(one -> table.change(
                            id(one),
                            new Entry(
                                    State.UNREAD,
                                    table.get(id(one)).map(Entry::values).orElse(List.of()))))
                    .toList())) {
                throw new IllegalStateException("the holds were changed before delivery started");
            }
        }
    }

    /** The hold of one backend, which may be over or never have begun. */
    public Hold of(BackendId backend, String location, boolean isObserved, StateReport report) {
        return new Hold(store, table, backend, location, isObserved, report);
    }

    public boolean has(BackendId backend) {
        return table.get(id(backend))
                .filter(entry -> entry.state() != State.RELEASED)
                .isPresent();
    }

    static String id(BackendId backend) {
        return backend.target() + "#" + backend.name();
    }

    @Override
    public Set<String> at(Set<TargetId> targets) {
        Set<String> used = new HashSet<>();
        for (Table.Row<Entry> row : table.rows()) {
            int mark = row.id().indexOf('#');
            var target = new TargetId(row.id().substring(0, mark));
            if (targets.contains(target)
                    && backends.apply(target).contains(row.id().substring(mark + 1))) {
                Entry entry = row.value();
                if (entry.state() == State.UNREAD) {
                    throw new Failure.FailedPrecondition(
                                    "no value is allocated while a backend that may get it is held after a restore and cannot be read,"
                                            + " since it may use the value already. Wait for it, give the value yourself, or accept that risk with 'trimtab drift --correct'")
                            .asException();
                }
                used.addAll(entry.values());
            }
        }
        return used;
    }
}
