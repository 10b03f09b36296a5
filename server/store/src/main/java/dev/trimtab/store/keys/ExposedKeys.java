package dev.trimtab.store.keys;

import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.log.encryption.Keyring;
import dev.trimtab.engine.failure.FailureException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The keys of key files that a lost disk may have had. None of them is good as the new key after a theft. Thread-safe. */
public final class ExposedKeys {
    private static final Logger log = LoggerFactory.getLogger(ExposedKeys.class);
    private static final int KEPT = 200;

    private final Table<List<Exposed>> table;
    /** Ids of keys that a member had before the cluster used them, the newest first. */
    private final Table<List<String>> reported;

    /** What has happened while a key was in a node's key file. */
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
        this.reported = new Table<>(store.urgent(), "keys/reported", Codec.lines(id -> id, id -> id));
    }

    /** Stores which new keys the members have, since a lost one cannot be asked. If that fails, the next reports make up for it. */
    public void noteReports(Collection<Optional<NodeKeys>> reports, Keyring keyring) {
        List<String> ids = reports.stream()
                .flatMap(Optional::stream)
                .flatMap(NodeKeys::held)
                .filter(id -> !id.equals(keyring.wrapper().id())
                        && !keyring.replacedKeys().contains(id))
                .toList();
        if (ids.isEmpty()) {
            return;
        }
        try {
            reported.update(
                    Table.ONLY,
                    present -> Optional.of(Stream.concat(ids.stream(), present.orElse(List.of()).stream())
                            .distinct()
                            .limit(KEPT)
                            .toList()));
        } catch (FailureException e) {
            log.atWarn().addKeyValue("reason", e.getMessage()).log("the new keys of the members cannot be noted");
        }
    }

    /** Adds the keys of this node, and all that any member has reported. Fails as a commit does. */
    public void add(Collection<String> own, Event event) {
        List<String> ids = Stream.concat(own.stream(), reported.get(Table.ONLY).orElse(List.of()).stream())
                .distinct()
                .toList();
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
