package dev.trimtab.store.keys;

import dev.trimtab.core.log.encryption.KeyLog;
import dev.trimtab.core.log.encryption.Keyring;
import dev.trimtab.core.log.encryption.WrappedKeyring;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/** The leader's part in a change of the data key: it makes the new one, and retires the older ones when no member needs them. Thread-safe. */
public final class DataKeys {
    /** Members get this long to apply the entries that filled the log. */
    private static final Duration FILL_PAUSE = Duration.ofSeconds(10);

    private final KeyLog store;
    private final Keyring keyring;
    private final Supplier<SortedMap<String, Optional<NodeKeys>>> members;
    private final InstantSource clock;
    private long fillAt = System.nanoTime();

    /** @param members by their names; empty for one that does not tell */
    public DataKeys(KeyLog store, Supplier<SortedMap<String, Optional<NodeKeys>>> members, InstantSource clock) {
        this.store = store;
        this.keyring = store.keyring();
        this.members = members;
        this.clock = clock;
    }

    public Keyring keyring() {
        return keyring;
    }

    /** Asks them now. */
    public SortedMap<String, Optional<NodeKeys>> members() {
        return members.get();
    }

    /** Whether the key file has changed since the active key was made. */
    private boolean hasNewKeyFile() {
        return !keyring.entries()
                .getFirst()
                .madeUnder()
                .equals(keyring.wrapper().id());
    }

    /** Makes a new key active, and returns its id. A member that is down gets it later, unless it may lack the key file. */
    public synchronized String rotate() {
        if (keyring.entries().size() >= Keyring.KEYS_MAX) {
            throw refusal(Keyring.KEYS_MAX + " data keys are still in use; 'trimtab keys' shows which node keeps them");
        }
        members().forEach((name, keys) -> {
            if (keys.isEmpty() && hasNewKeyFile()) {
                throw refusal("node " + name
                        + " does not answer, and may lack the new key file: start it, or remove it from the cluster");
            }
            if (keys.isPresent() && !hasSameKeyFile(keys.get())) {
                throw refusal("node " + name + " has key file " + keys.get().keyFile() + ", and the leader has "
                        + keyring.wrapper().id() + ": give all nodes the same one");
            }
        });
        WrappedKeyring next = keyring.withNewKey(clock.instant());
        store.publish(next);
        if (!keyring.active().id().equals(next.keys().getFirst())) {
            throw refusal("an earlier change of the keys has taken effect just now; try again");
        }
        return keyring.active().id();
    }

    private boolean hasSameKeyFile(NodeKeys node) {
        return node.keyFile().equals(keyring.wrapper().id());
    }

    /** Does what the members wait for. Returns the ids of the keys that it has retired. For one thread. */
    public List<String> advance(Collection<Optional<NodeKeys>> reports) throws IOException {
        List<NodeKeys> known = reports.stream().flatMap(Optional::stream).toList();
        if (known.stream().anyMatch(node -> node.stage() == NodeKeys.Stage.LOG) && System.nanoTime() - fillAt >= 0) {
            store.fillLog();
            fillAt = System.nanoTime() + FILL_PAUSE.toNanos();
        }
        return known.size() < reports.size() ? List.of() : retire(known);
    }

    private synchronized List<String> retire(List<NodeKeys> all) {
        List<String> older = keyring.entries().stream()
                .skip(1)
                .filter(entry -> !entry.isRetired())
                .map(entry -> entry.key().id())
                .toList();
        if (older.isEmpty() || !all.stream().allMatch(this::isDone)) {
            return List.of();
        }
        store.publish(keyring.withOlderKeysRetired());
        return older;
    }

    private boolean isDone(NodeKeys node) {
        return node.stage() == NodeKeys.Stage.DONE
                && node.dataKey().equals(keyring.active().id())
                && hasSameKeyFile(node);
    }

    private static FailureException refusal(String reason) {
        return new Failure.FailedPrecondition(reason).asException();
    }
}
