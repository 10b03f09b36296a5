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
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The leader's part in a change of keys: it switches to a key file that all members have, makes a new data key, and retires the older ones when no member needs them. Thread-safe. */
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

    public boolean isDiskShort() {
        return store.isDiskShort();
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

    /** Whether the leader's key file has a new key that does not wrap yet. */
    public boolean hasWaitingKey() {
        return keyring.offeredKey()
                .filter(id -> !id.equals(keyring.wrapper().id()))
                .isPresent();
    }

    /** Switches all members to the first key of their key files, if that is the same everywhere. */
    public synchronized void switchKeyFile(Collection<Optional<NodeKeys>> reports) {
        WrappedKeyring next = keyring.withOfferedKey(clock.instant());
        List<NodeKeys> ready = reports.stream()
                .flatMap(Optional::stream)
                .filter(node -> node.offered().equals(next.wrapper()))
                .toList();
        if (ready.size() == reports.size()
                && ready.stream().anyMatch(node -> !node.keyFile().equals(next.wrapper()))) {
            store.publish(next);
        }
    }

    /** Why the members do not all use the first key of their key files; empty if nothing keeps them from it. */
    public Optional<String> whyNoSwitch(Map<String, Optional<NodeKeys>> reports) {
        List<NodeKeys> known =
                reports.values().stream().flatMap(Optional::stream).toList();
        if (known.stream()
                        .map(NodeKeys::offered)
                        .filter(id -> !id.isEmpty())
                        .distinct()
                        .count()
                > 1) {
            String keys = reports.entrySet().stream()
                    .flatMap(one -> one
                            .getValue()
                            .map(NodeKeys::offered)
                            .filter(id -> !id.isEmpty())
                            .map(id -> one.getKey() + " has " + id)
                            .stream())
                    .collect(Collectors.joining(", "));
            return Optional.of("the key files begin with different keys (" + keys
                    + "): give all nodes the files of one run of 'trimtab cluster issue --new-key' or 'trimtab keys new-file'"
                    + (known.stream().allMatch(this::hasSameKeyFile)
                            ? ""
                            : ", with --keys-of for the present file of each other node"));
        }
        return reports.entrySet().stream()
                .filter(one -> hasWaitingKey()
                        && one.getValue().map(NodeKeys::offered).orElse("").isEmpty())
                .findFirst()
                .map(one -> one.getValue().isEmpty()
                        ? silent(one.getKey())
                        : "node " + one.getKey() + " cannot use its key file: give it the new one");
    }

    private static String silent(String node) {
        return "node " + node
                + " does not answer, and may lack the new key file: start it, or remove it from the cluster";
    }

    /** Finishes a change of the key file, or fails with what keeps it from that. Returns the members' reports from before. */
    public synchronized Map<String, Optional<NodeKeys>> settleKeyFile() {
        Map<String, Optional<NodeKeys>> reports = members();
        switchKeyFile(reports.values());
        whyNoSwitch(reports).ifPresent(why -> {
            throw refusal(why);
        });
        return reports;
    }

    /**
     * Makes a new key active, and returns its id. A member that is down gets it later, unless it may lack the key file.
     *
     * @param stolen ids of keys that must never wrap it
     */
    public synchronized String rotate(Collection<String> stolen) {
        if (keyring.entries().size() >= Keyring.KEYS_MAX) {
            throw refusal(Keyring.KEYS_MAX + " data keys are still in use; 'trimtab keys' shows which node keeps them");
        }
        settleKeyFile().forEach((name, keys) -> {
            if (keys.isEmpty() && hasNewKeyFile()) {
                throw refusal(silent(name));
            }
            if (keys.isPresent()
                    && !hasSameKeyFile(keys.get())
                    && !keys.get().offered().equals(keyring.wrapper().id())) {
                throw refusal("node " + name + " has key file " + keys.get().keyFile() + ", and the leader has "
                        + keyring.wrapper().id() + ": give all nodes the same one");
            }
        });
        WrappedKeyring next = keyring.withNewKey(clock.instant(), stolen);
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
        switchKeyFile(reports);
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
