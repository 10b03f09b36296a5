package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/** The ledgers of all targets. An object of a system belongs to one target only. Thread-safe. */
final class Ledgers {
    private static final String SUFFIX = ".ledger";

    private final Path folder;
    private final Collection<ObjectKind> kinds;
    private final InstantSource clock;
    private final Map<TargetId, Ledger> ledgers = new ConcurrentSkipListMap<>();
    private final NavigableMap<ObjectKey, TargetId> owners = new ConcurrentSkipListMap<>();

    private Ledgers(Path folder, Collection<ObjectKind> kinds, InstantSource clock) {
        this.folder = folder;
        this.kinds = List.copyOf(kinds);
        this.clock = clock;
    }

    static Ledgers open(Path folder, Collection<ObjectKind> kinds, InstantSource clock) throws IOException {
        Files.createDirectories(folder);
        var all = new Ledgers(folder, kinds, clock);
        try (var files = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                var target = new TargetId(name.substring(0, name.length() - SUFFIX.length()));
                Ledger ledger = all.open(file);
                all.ledgers.put(target, ledger);
                ledger.known().forEach(key -> all.owners.put(key, target));
            }
        }
        return all;
    }

    private Ledger open(Path file) throws IOException {
        return new Ledger(new LedgerFile(file, kinds), clock);
    }

    /** The targets that have or had something somewhere. */
    Collection<TargetId> targets() {
        return ledgers.keySet();
    }

    Ledger of(TargetId target) {
        return ledgers.computeIfAbsent(target, _ -> {
            try {
                return open(folder.resolve(target + SUFFIX));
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
        own(target, objects, found);
        of(target).save();
    }

    private synchronized void own(TargetId target, Collection<WantedObject> objects, Map<ObjectKey, ObjectNode> found)
            throws BackendException {
        for (WantedObject object : objects) {
            TargetId owner = owners.get(object.key());
            if (owner != null && !owner.equals(target)) {
                refuseOwned(object.key(), owner);
            }
        }
        objects.forEach(object -> owners.put(object.key(), target));
        of(target).claim(objects, found);
    }

    /** See {@link Ledger#recover}; what some ledger knows of the object already counts more. */
    synchronized void recover(TargetId target, WantedObject object, boolean isThere) {
        TargetId owner = owners.get(object.key());
        if (owner == null || !of(owner).knows(object.key())) {
            owners.put(object.key(), target);
            of(target).recover(object, isThere);
        }
    }

    /** What the systems have accepted of a target, and of the others. */
    Combination.Held heldFor(TargetId target) {
        return new Combination.Held() {
            @Override
            public Optional<JsonNode> own(ObjectKey key) {
                return of(target).settledBody(key);
            }

            @Override
            public List<JsonNode> ofOthers(ObjectKind kind, URI endpoint) {
                return owners.tailMap(new ObjectKey(kind, endpoint, ""), true).entrySet().stream()
                        .takeWhile(owner -> owner.getKey().kind().equals(kind)
                                && owner.getKey().endpoint().equals(endpoint))
                        .filter(owner -> !owner.getValue().equals(target))
                        .flatMap(owner -> of(owner.getValue()).settledBody(owner.getKey()).stream())
                        .toList();
            }
        };
    }

    private void refuseOwned(ObjectKey key, TargetId owner) throws BackendException {
        Ledger ledger = of(owner);
        ledger.tidy();
        if (ledger.isGone(key)) {
            throw new BackendUnavailableException(key + " was deleted for target " + owner
                    + ", but a request for it got no answer and may still arrive");
        }
        if (ledger.knows(key)) {
            throw new BackendRefusedException(key + " belongs to target " + owner);
        }
    }
}
