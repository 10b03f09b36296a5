package dev.trimtab.adapter.kit.objects;

import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import tech.pantheon.triemap.MutableTrieMap;
import tech.pantheon.triemap.TrieMap;

/** Puts the translations of parts together, system by system. Adding or removing one costs what it has. Not thread-safe. */
final class Assembly {
    /** Beyond this many changes, sorting again is cheaper than inserting. */
    private static final int INSERTS_MAX = 64;

    /** What the parts give for each key. Mostly one object, or equal ones. */
    private final Map<ObjectKey, Map<WantedObject, Integer>> claims = new HashMap<>();

    private final Set<ObjectKey> conflicts = new HashSet<>();
    private final Map<URI, Gathered> gathered = new HashMap<>();
    private final Set<URI> changed = new HashSet<>();
    private final Map<URI, SystemContent> contents = new HashMap<>();

    /** What the parts give to one system. */
    private static final class Gathered {
        private final MutableTrieMap<Path, Integer> served = TrieMap.create();
        private final List<Violation> violations = new ArrayList<>();
        private Set<ObjectKey> changed = new HashSet<>();
        private int parts;
    }

    void add(Wanted part) {
        count(part, 1);
    }

    void remove(Wanted part) {
        count(part, -1);
    }

    private void count(Wanted part, int by) {
        part.systems().forEach((address, given) -> {
            Gathered system = gathered.computeIfAbsent(address, _ -> new Gathered());
            changed.add(address);
            system.parts += by;
            given.served().forEach(node -> count(system.served, node, by));
            given.violations().forEach(by > 0 ? system.violations::add : system.violations::remove);
            system.changed.addAll(given.objects().keySet());
            given.objects().values().forEach(object -> claim(object, by));
        });
    }

    private void claim(WantedObject object, int by) {
        Map<WantedObject, Integer> versions = claims.computeIfAbsent(object.key(), _ -> new HashMap<>(2));
        count(versions, object, by);
        if (versions.isEmpty()) {
            claims.remove(object.key());
        }
        if (versions.size() > 1) {
            conflicts.add(object.key());
        } else if (conflicts.remove(object.key())) {
            for (WantedObject winner : versions.keySet()) {
                changed.add(winner.system());
                Objects.requireNonNull(gathered.get(winner.system())).changed.add(winner.key());
            }
        }
    }

    private static <T> void count(Map<T, Integer> counts, T key, int by) {
        counts.merge(key, by, (before, more) -> before + more == 0 ? null : before + more);
    }

    /** Whether parts give different objects for one key. Then their order decides, which is not known here. */
    boolean hasConflicts() {
        return !conflicts.isEmpty();
    }

    /** What each system is to hold, if there are no conflicts. Later changes here leave the answer as it is. */
    Map<URI, SystemContent> contents() {
        for (URI address : changed) {
            Gathered system = Objects.requireNonNull(gathered.get(address));
            if (system.parts == 0) {
                gathered.remove(address);
                contents.remove(address);
            } else {
                List<WantedObject> before =
                        contents.getOrDefault(address, SystemContent.NOTHING).objects();
                contents.put(
                        address,
                        new SystemContent(
                                objects(address, before, system.changed),
                                system.served.immutableSnapshot()::containsKey,
                                List.copyOf(system.violations)));
                system.changed = new HashSet<>(); // a cleared set would keep the size of the largest change
            }
        }
        changed.clear();
        return new HashMap<>(contents);
    }

    private List<WantedObject> objects(URI system, List<WantedObject> before, Set<ObjectKey> keys) {
        List<WantedObject> objects = new ArrayList<>(before);
        if (keys.size() > INSERTS_MAX) {
            objects.removeIf(object -> keys.contains(object.key()));
            keys.forEach(key -> claimed(system, key).ifPresent(objects::add));
            objects.sort(Comparator.comparing(WantedObject::key));
        } else {
            for (ObjectKey key : keys) {
                int found = SystemContent.search(objects, key);
                if (found >= 0) {
                    objects.remove(found);
                }
                claimed(system, key).ifPresent(object -> objects.add(found >= 0 ? found : -found - 1, object));
            }
        }
        return Collections.unmodifiableList(objects);
    }

    private Optional<WantedObject> claimed(URI system, ObjectKey key) {
        return claims.getOrDefault(key, Map.of()).keySet().stream()
                .filter(object -> object.system().equals(system))
                .findAny();
    }
}
