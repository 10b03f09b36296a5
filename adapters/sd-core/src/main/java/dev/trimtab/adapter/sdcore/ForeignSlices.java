package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds the slices of no target that decide what a target's devices get: by the same SST and SD, or by holding one of its groups. They
 * are named, and never changed. Thread-safe.
 */
final class ForeignSlices {
    private final CoreObjects objects;
    private final Map<URI, Map<ObjectKey, JsonNode>> seen = new ConcurrentHashMap<>();

    /** The groups that a foreign slice has held since they were served last. */
    private final Set<ObjectKey> taken = ConcurrentHashMap.newKeySet();

    private record Clash(WantedObject own, ObjectKey foreign) {
        boolean isOfGroup() {
            return own.key().kind().equals(Kinds.DEVICE_GROUP);
        }

        String words() {
            return (isOfGroup() ? "group '%s' is also in %s" : "slice '%s' has the same SST and SD as %s")
                            .formatted(own.key().name(), named(foreign))
                    + ", whose rules may count instead. Change that slice, or " + wayOut(foreign);
        }

        Remark remark() {
            return new Remark(
                    own.origin(),
                    Remark.Status.DIFFERS,
                    (isOfGroup()
                                    ? "A slice of the core that no target owns holds this group too."
                                    : "A slice of the core that no target owns has the same SST and SD.")
                            + " Change or delete that slice at the core.",
                    "the rules and pools of either this or the core's slice '" + foreign.name() + "'");
        }
    }

    ForeignSlices(CoreObjects objects) {
        this.objects = objects;
    }

    static String named(ObjectKey slice) {
        return "the core's slice '" + slice.name() + "', which no target owns";
    }

    static String wayOut(ObjectKey slice) {
        return "remove it with DELETE " + Kinds.uri(slice);
    }

    /** Asks the core, and says what is in the way of these objects; empty if nothing is. */
    Optional<String> look(URI core, List<WantedObject> wanted) throws BackendException {
        Map<ObjectKey, JsonNode> foreign = new TreeMap<>();
        for (String name : objects.names(core, Kinds.NETWORK_SLICE)) {
            var key = new ObjectKey(Kinds.NETWORK_SLICE, core, name);
            if (SdCoreTranslation.isName(name) && objects.isForeign(key)) {
                objects.read(key).ifPresent(body -> foreign.put(key, body));
            }
        }
        seen.put(core, foreign);
        List<Clash> clashes = clashes(core, () -> wanted);
        clashes.stream()
                .filter(Clash::isOfGroup)
                .forEach(clash -> taken.add(clash.own().key()));
        return clashes.isEmpty()
                ? Optional.empty()
                : Optional.of(clashes.stream().map(Clash::words).collect(Collectors.joining("; ")));
    }

    /** The groups that a foreign slice has let go. The core has removed their members with that, until they are {@link #served}. */
    List<ObjectKey> freed(URI core, List<WantedObject> wanted) {
        Set<ObjectKey> held = clashes(core, () -> wanted).stream()
                .map(clash -> clash.own().key())
                .collect(Collectors.toSet());
        return wanted.stream()
                .map(WantedObject::key)
                .filter(key -> taken.contains(key) && !held.contains(key))
                .toList();
    }

    void served(ObjectKey group) {
        taken.remove(group);
    }

    List<Remark> remarks(URI core, Supplier<List<WantedObject>> accepted) {
        return clashes(core, accepted).stream().map(Clash::remark).toList();
    }

    void forget(URI core) {
        seen.remove(core);
        taken.removeIf(group -> group.endpoint().equals(core));
    }

    private List<Clash> clashes(URI core, Supplier<List<WantedObject>> own) {
        List<Clash> clashes = new ArrayList<>();
        seen.getOrDefault(core, Map.of()).forEach((key, slice) -> {
            String snssai = Bodies.snssai(slice);
            List<String> groups = Bodies.groups(slice);
            for (WantedObject object : own.get()) {
                boolean clash = object.key().kind().equals(Kinds.NETWORK_SLICE)
                        ? Bodies.snssai(object.body()).equals(snssai)
                        : object.key().kind().equals(Kinds.DEVICE_GROUP)
                                && groups.contains(object.key().name());
                if (clash && objects.isForeign(key)) { // a target may have taken it over since
                    clashes.add(new Clash(object, key));
                }
            }
        });
        return clashes;
    }
}
