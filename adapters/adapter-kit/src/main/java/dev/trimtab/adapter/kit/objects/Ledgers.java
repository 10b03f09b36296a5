package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Siblings;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The ledgers of all targets. An object of a system belongs to one target only. Thread-safe. */
final class Ledgers {
    private static final Logger log = LoggerFactory.getLogger(Ledgers.class);
    private static final String SUFFIX = ".ledger";

    private final Function<TargetId, LedgerStore> stores;
    private final InstantSource clock;
    private final Map<TargetId, Ledger> ledgers = new ConcurrentSkipListMap<>();
    private final ObjectOwners owners = new ObjectOwners();
    private final Map<ObjectKey, LedgerEntry> unverified = new ConcurrentHashMap<>();
    /** The objects that a restored backup names as accepted. The ledger lacks those that have changed since. */
    private final Map<ObjectKey, TargetId> writtenBeforeBackup = new ConcurrentHashMap<>();

    private final Set<ObjectKey> heldBack = ConcurrentHashMap.newKeySet();
    private volatile Predicate<ObjectKey> isOfSiblings = _ -> false;

    private Ledgers(List<TargetId> targets, Function<TargetId, LedgerStore> stores, InstantSource clock)
            throws IOException {
        this.stores = stores;
        this.clock = clock;
        for (TargetId target : targets) {
            var ledger = new Ledger(stores.apply(target), clock);
            ledgers.put(target, ledger);
            ledger.known().forEach(key -> owners.put(key, target));
        }
    }

    static Ledgers open(Path folder, Collection<ObjectKind> kinds, InstantSource clock) throws IOException {
        Files.createDirectories(folder);
        List<TargetId> targets = new ArrayList<>();
        try (var files = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                targets.add(new TargetId(name.substring(0, name.length() - SUFFIX.length())));
            }
        }
        return new Ledgers(targets, target -> new LedgerFile(folder.resolve(target + SUFFIX), kinds), clock);
    }

    static Ledgers open(Storage storage, Collection<ObjectKind> kinds, InstantSource clock) throws IOException {
        return new Ledgers(StoredLedger.targets(storage), target -> new StoredLedger(storage, target, kinds), clock);
    }

    /** From now on, an object that a system has is not taken over from another instance of the adapter. Returns the way to leave. */
    Runnable join(Siblings siblings) {
        Predicate<Object> has = asked -> asked instanceof ObjectKey key
                && owning(key)
                        .filter(ledger -> ledger.knows(key) && !ledger.isGone(key))
                        .isPresent();
        isOfSiblings = key -> siblings.anotherHas(key, has);
        return siblings.add(has);
    }

    /** See {@link LedgerStore#restored}. */
    Map<ObjectKey, LedgerEntry> restored(TargetId target) throws IOException {
        Map<ObjectKey, LedgerEntry> restored = stores.apply(target).restored();
        unverified.putAll(restored);
        restored.forEach((key, entry) -> {
            if (entry.settled() != null) {
                writtenBeforeBackup.put(key, target);
            }
        });
        return restored;
    }

    /** See {@link ClientContext#hasWritten}. */
    boolean hasWritten(TargetId target, ObjectKey key) {
        return of(target).settledBody(key).isPresent()
                || of(target).accepted(key).isPresent()
                || target.equals(writtenBeforeBackup.get(key));
    }

    /** The target has applied a whole configuration, or is removed, so its backup says nothing any more. */
    void forgetBackup(TargetId target) {
        writtenBeforeBackup.values().removeIf(target::equals);
    }

    /** The targets that have or had something somewhere. */
    Collection<TargetId> targets() {
        return ledgers.keySet();
    }

    Ledger of(TargetId target) {
        return ledgers.computeIfAbsent(target, _ -> {
            try {
                return new Ledger(stores.apply(target), clock);
            } catch (IOException e) {
                throw new UncheckedIOException("the ledger of " + target + " cannot be read", e);
            }
        });
    }

    /**
     * Writes down that these objects are about to be sent. On the disk when it returns.
     *
     * @param found those that are not in the target's ledger, but at their system
     * @throws BackendRefusedException when another target has one of them; then nothing is claimed
     * @throws BackendUnavailableException when a late request of another target may still make one of them; then neither
     */
    void claim(TargetId target, Collection<WantedObject> objects, Map<ObjectKey, ObjectNode> found)
            throws BackendException {
        for (ObjectKey key : found.keySet()) {
            if (isOfSiblings.test(key)) {
                throw new BackendRefusedException(key + " belongs to another target");
            }
        }
        own(target, objects, found);
        of(target).save();
    }

    private synchronized void own(TargetId target, Collection<WantedObject> objects, Map<ObjectKey, ObjectNode> found)
            throws BackendException {
        own(target, objects.stream().map(WantedObject::key).toList());
        of(target).claim(objects, found);
    }

    private synchronized void own(TargetId target, Collection<ObjectKey> keys) throws BackendException {
        for (ObjectKey key : keys) {
            TargetId owner = owners.get(key);
            if (owner != null && !owner.equals(target)) {
                refuseOwned(key, owner);
            }
        }
        keys.forEach(key -> owners.put(key, target));
        keys.forEach(heldBack::remove);
    }

    /** Refuses keys that another target has. */
    synchronized void reroute(TargetId target, Reroute reroute) throws BackendException {
        own(target, reroute.keys().values());
        of(target).reroute(reroute);
    }

    /** See {@link Ledger#recover}; what some ledger knows of the object already counts more. */
    synchronized void recover(TargetId target, WantedObject object, boolean isThere) {
        TargetId owner = owners.get(object.key());
        if (owner == null || !of(owner).knows(object.key())) {
            owners.put(object.key(), target);
            of(target).recover(object, isThere);
        }
    }

    /** See {@link Ledger#noteVerified}; what another target has claimed meanwhile is that target's. */
    synchronized void verified(TargetId target, ObjectKey key, @Nullable LedgerEntry entry) {
        TargetId owner = owners.get(key);
        boolean isOwn = entry != null && (owner == null || !of(owner).knows(key));
        if (isOwn) {
            owners.put(key, target);
        }
        unverified.remove(key);
        of(target).noteVerified(key, isOwn ? entry : null);
    }

    /** What the systems have accepted of a target, and of the others. */
    Combination.Held heldFor(TargetId target) {
        return new Combination.Held() {
            @Override
            public Optional<JsonNode> own(ObjectKey key) {
                return of(target).settledBody(key);
            }

            @Override
            public List<WantedObject> own(ObjectKind kind) {
                Ledger ledger = of(target);
                return ledger.presentSystems().stream()
                        .flatMap(system -> ledger.settled(system).stream())
                        .filter(object -> object.key().kind().equals(kind))
                        .toList();
            }

            @Override
            public Map<String, JsonNode> ofOthers(ObjectKind kind, URI endpoint) {
                return settled(kind, endpoint, owner -> !owner.equals(target));
            }

            @Override
            public List<JsonNode> sentByOthers(ObjectKind kind, URI endpoint) {
                return owners.at(kind, endpoint)
                        .filter(owner -> !owner.getValue().equals(target))
                        .sorted(Map.Entry.comparingByKey())
                        .flatMap(owner -> Stream.of(
                                of(owner.getValue()).settledBody(owner.getKey()),
                                of(owner.getValue()).accepted(owner.getKey())))
                        .flatMap(Optional::stream)
                        .toList();
            }

            @Override
            public boolean isOfOthers(ObjectKey key) {
                return Ledgers.this.isOfOthers(target, key);
            }
        };
    }

    /** Whether another target has an object. */
    boolean isOfOthers(TargetId target, ObjectKey key) {
        TargetId owner = owners.get(key);
        return owner != null && !owner.equals(target) && of(owner).knows(key);
    }

    /** The target's entry in the ledger of a backup, until its system has been asked about the object. */
    Optional<LedgerEntry> unverified(TargetId target, ObjectKey key) {
        return Optional.ofNullable(unverified.get(key)).filter(_ -> target.equals(writtenBeforeBackup.get(key)));
    }

    /** An object was not written, because somebody else has made it. */
    void noteHeldBack(ObjectKey key) {
        heldBack.add(key);
    }

    /** Whether an object is known to be somebody else's, so that no change of the target deletes it. */
    boolean isForeign(TargetId target, ObjectKey key) {
        return !has(target, key) && (heldBack.contains(key) || isOfOthers(target, key));
    }

    /** Whether the target has an object, or had it by the ledger of a backup. */
    boolean has(TargetId target, ObjectKey key) {
        return (of(target).knows(key) && !of(target).isGone(key)) || target.equals(writtenBeforeBackup.get(key));
    }

    /** What an endpoint has accepted of one kind from some targets, by name. */
    Map<String, JsonNode> settled(ObjectKind kind, URI endpoint, Predicate<TargetId> targets) {
        Map<String, JsonNode> bodies = new TreeMap<>();
        owners.at(kind, endpoint)
                .filter(owner -> targets.test(owner.getValue()))
                .forEach(owner -> of(owner.getValue())
                        .settledBody(owner.getKey())
                        .ifPresent(body -> bodies.put(owner.getKey().name(), body)));
        return bodies;
    }

    private void refuseOwned(ObjectKey key, TargetId owner) throws BackendException {
        Ledger ledger = of(owner);
        ledger.tidy();
        if (ledger.isGone(key)) {
            throw new BackendUnavailableException(
                    key + " was deleted for another target, but a request for it got no answer and may still arrive");
        }
        if (ledger.knows(key)) {
            // The refusal reaches people who may not learn of other targets.
            log.atInfo().addKeyValue("object", key).addKeyValue("owner", owner).log("another target wants an object");
            throw new BackendRefusedException(key + " belongs to another target");
        }
    }

    /** See {@link Ledger#move}. Nothing moves if another target has one of the new keys: its claim is refused anyway. */
    synchronized void move(TargetId target, Moves moves) {
        boolean isTaken = moves.to().values().stream().anyMatch(key -> {
            TargetId owner = owners.get(key);
            return owner != null && !owner.equals(target) && of(owner).knows(key);
        });
        if (!isTaken) {
            moves.to().values().forEach(key -> owners.put(key, target));
            of(target).move(moves).forEach(key -> owners.put(key, target));
        }
    }

    /** See {@link Ledger#key}, in the ledgers of all targets. */
    Optional<ObjectKey> key(ObjectKind kind, URI endpoint, JsonNode identifier) {
        return ledgers.values().stream()
                .flatMap(ledger -> ledger.key(kind, endpoint, identifier).stream())
                .findFirst();
    }

    /** The ledger of the target that claimed an object last. */
    Optional<Ledger> owning(ObjectKey key) {
        return owner(key).map(this::of);
    }

    /** The target that claimed an object last. */
    Optional<TargetId> owner(ObjectKey key) {
        return Optional.ofNullable(owners.get(key));
    }

    /** What a system assigned to an object. An entry from a backup counts until it is verified, which needs its identifier. */
    Optional<JsonNode> identifier(ObjectKey key) {
        return owning(key)
                .flatMap(ledger -> ledger.identifier(key))
                .or(() -> Optional.ofNullable(unverified.get(key)).map(LedgerEntry::identifier));
    }

    /** What other endpoints were sent under the name of an object, for any target. */
    Stream<WantedObject> namesakes(ObjectKey key) {
        return owners.namesakes(key).flatMap(other -> owning(other).flatMap(ledger -> ledger.lastSent(other)).stream());
    }

    boolean hasOtherSystems(URI system) {
        return owners.hasOthers(system);
    }

    /** The objects of a kind that a system was sent, for any target. */
    Stream<WantedObject> sent(URI system, ObjectKind kind) {
        return ledgers.values().stream()
                .filter(ledger -> ledger.isPresent(system))
                .flatMap(ledger -> ledger.present(system).stream()
                        .filter(key -> key.kind().equals(kind) && key.endpoint().equals(system))
                        .flatMap(key -> ledger.lastSent(key).stream()));
    }
}
