package dev.trimtab.store.keys;

import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The keys of key files that a lost disk may have had. None of them is good as the new key after a theft. Thread-safe. */
public final class ExposedKeys {
    private static final int KEPT = 200;

    private final Table<List<Exposed>> table;

    /** What has happened while a key was in the key file. */
    public enum Event {
        RESTORE("when the data was restored or recovered"),
        REMOVAL("when a node was removed from the cluster"),
        THEFT("when the keys were changed after an earlier theft");

        private final String when;

        Event(String when) {
            this.when = when;
        }

        public String when() {
            return when;
        }
    }

    private record Exposed(String id, Event event) {
        String line() {
            return id + " " + event;
        }

        static Exposed parse(String line) {
            String[] words = line.split(" ", 2);
            return new Exposed(words[0], Event.valueOf(words[1]));
        }
    }

    public ExposedKeys(RecordStore store) {
        this.table = new Table<>(store.urgent(), "keys/exposed", Codec.lines(Exposed::line, Exposed::parse));
    }

    /** Fails as a commit does. */
    public void add(Collection<String> ids, Event event) {
        table.update(
                Table.ONLY,
                present -> Optional.of(Stream.concat(
                                ids.stream().map(id -> new Exposed(id, event)),
                                present.orElse(List.of()).stream().filter(one -> !ids.contains(one.id())))
                        .limit(KEPT)
                        .toList()));
    }

    /** The last event of a key. */
    public Optional<Event> find(String id) {
        return all().filter(one -> one.id().equals(id)).map(Exposed::event).findFirst();
    }

    public List<String> ids() {
        return all().map(Exposed::id).toList();
    }

    private Stream<Exposed> all() {
        return table.get(Table.ONLY).orElse(List.of()).stream();
    }
}
