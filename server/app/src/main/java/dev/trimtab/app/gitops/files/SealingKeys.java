package dev.trimtab.app.gitops.files;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.store.RecordStore;
import dev.trimtab.core.store.StoredRecord;
import dev.trimtab.document.Sealed;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The server's keys for secrets in files, in a record of the store. The first one seals; each opens. Thread-safe. */
public final class SealingKeys {
    private static final String RECORD = "git/sealing-keys";
    private static final int KEYS_MAX = 16;

    private final RecordStore store;
    private volatile List<Sealed.Key> keys = List.of();

    public SealingKeys(RecordStore store) {
        this.store = store;
    }

    /** The key that seals; it is made at its first use. */
    public Sealed.Key current() {
        return all().getFirst();
    }

    private List<Sealed.Key> all() {
        if (keys.isEmpty()) {
            synchronized (this) {
                keys = stored(store.find(RECORD));
                if (keys.isEmpty()) {
                    add(Sealed.Key.random());
                }
            }
        }
        return keys;
    }

    /** Makes a key the one that seals. The earlier ones still open what was sealed to them. */
    public synchronized void add(Sealed.Key key) {
        Optional<StoredRecord> present = store.find(RECORD);
        List<Sealed.Key> next = new ArrayList<>(stored(present));
        next.removeIf(other -> other.text().equals(key.text()));
        next.addFirst(key);
        if (next.size() > KEYS_MAX) {
            throw new Failure.FailedPrecondition("a server has at most " + KEYS_MAX + " sealing keys").asException();
        }
        byte[] value = text(next).getBytes(StandardCharsets.US_ASCII);
        if (!store.change(List.of(present.map(old -> RecordChange.replace(old, value))
                .orElseGet(() -> RecordChange.create(RECORD, value))))) {
            throw new Failure.Unavailable("the sealing key", Duration.ofSeconds(1)).asException();
        }
        keys = List.copyOf(next);
    }

    /** All private keys, one on each line. */
    public String export() {
        return text(all());
    }

    /** Reads what {@link #export} gives; anything else is an {@link IllegalArgumentException}. */
    public static List<Sealed.Key> parse(String text) {
        return Stream.of(text.strip().split("\\s+")).map(Sealed.Key::parse).toList();
    }

    private static String text(List<Sealed.Key> keys) {
        return keys.stream().map(key -> key.text() + "\n").collect(Collectors.joining());
    }

    private static List<Sealed.Key> stored(Optional<StoredRecord> record) {
        return record.map(one -> parse(new String(one.value(), StandardCharsets.US_ASCII)))
                .orElse(List.of());
    }

    String seal(TargetId target, Path leaf, JsonNode value) {
        return current().seal(place(target, leaf), value.toString());
    }

    /** Empty if no key opens it at this place. */
    Optional<JsonNode> open(TargetId target, Path leaf, String sealed) {
        try {
            return all().stream()
                    .flatMap(key -> key.open(place(target, leaf), sealed).stream())
                    .findFirst()
                    .map(Values::parse);
        } catch (IllegalArgumentException _) {
            return Optional.empty(); // anybody can seal what is no JSON
        }
    }

    private static Sealed.Place place(TargetId target, Path leaf) {
        var place = new Sealed.Place(target.value());
        leaf.elements().forEach(element -> place.descend(element.name(), element.keys()));
        return place;
    }
}
