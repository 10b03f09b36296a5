package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Sets;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the foreign slices that decide what a target's devices get: by the same SST and SD, by holding one of its groups, or by filling its user plane. They are
 * never changed. One may be another enterprise's, which reaches the core at another address, so only the log names it. Thread-safe.
 */
final class ForeignSlices {
    private static final Logger log = LoggerFactory.getLogger(ForeignSlices.class);

    private final CoreObjects objects;
    private final Map<URI, Map<ObjectKey, JsonNode>> seen = new ConcurrentHashMap<>();

    /** The groups that a foreign slice has held since they were served last. */
    private final Set<ObjectKey> taken = ConcurrentHashMap.newKeySet();

    /** The clashes that the log has, each as the own object and the foreign slice. */
    private final Set<List<ObjectKey>> logged = ConcurrentHashMap.newKeySet();

    private enum Cause {
        GROUP("group '%s' is also in", "Another slice of the core holds this group too."),
        SNSSAI("slice '%s' has the same SST and SD as", "Another slice of the core has the same SST and SD."),
        MASKS(
                "slice '%s' has too many kinds of rules at its user plane together with",
                "Another slice takes up the room for rules at the user plane, so denied traffic may pass.");

        private final String words;
        private final String reason;

        Cause(String words, String reason) {
            this.words = words;
            this.reason = reason;
        }
    }

    private record Clash(WantedObject own, ObjectKey foreign, Cause cause) {
        boolean isOfGroup() {
            return cause == Cause.GROUP;
        }

        String words() {
            return cause.words.formatted(own.key().name())
                    + " another slice of the core, whose rules may count instead; an administrator finds its name in the log";
        }

        Remark remark() {
            return new Remark(
                    own.origin(),
                    Remark.Status.DIFFERS,
                    cause.reason + " An administrator finds its name in the log.",
                    "the rules and pools of either this or another slice");
        }
    }

    ForeignSlices(CoreObjects objects) {
        this.objects = objects;
    }

    /** Names a slice that is in the way, for administrators. */
    static void log(ObjectKey foreign, WantedObject own) {
        log.atWarn()
                .addKeyValue("address", Kinds.uri(foreign))
                .addKeyValue("slice", own.key().name())
                .log("a foreign slice is in the way; a target may own it at another address of this core");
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
                .filter(clash -> logged.add(List.of(clash.own().key(), clash.foreign())))
                .forEach(clash -> log(clash.foreign(), clash.own()));
        logged.removeIf(pair -> pair.getLast().endpoint().equals(core) && !foreign.containsKey(pair.getLast()));
        clashes.stream()
                .filter(Clash::isOfGroup)
                .forEach(clash -> taken.add(clash.own().key()));
        return clashes.isEmpty()
                ? Optional.empty()
                : Optional.of(clashes.stream().map(Clash::words).distinct().collect(Collectors.joining("; ")));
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
        return clashes(core, accepted).stream().map(Clash::remark).distinct().toList();
    }

    void forget(URI core) {
        seen.remove(core);
        logged.removeIf(pair -> pair.getLast().endpoint().equals(core));
        taken.removeIf(group -> group.endpoint().equals(core));
    }

    private List<Clash> clashes(URI core, Supplier<List<WantedObject>> own) {
        List<Clash> clashes = new ArrayList<>();
        Map<ObjectKey, JsonNode> foreign = seen.getOrDefault(core, Map.of());
        foreign.forEach((key, slice) -> {
            if (objects.isForeign(key)) { // a target may have taken it over since
                own.get()
                        .forEach(object -> cause(object, slice, foreign.values())
                                .ifPresent(cause -> clashes.add(new Clash(object, key, cause))));
            }
        });
        return clashes;
    }

    private Optional<Cause> cause(WantedObject own, JsonNode foreign, Collection<JsonNode> allForeign) {
        if (own.key().kind().equals(Kinds.DEVICE_GROUP)
                && Bodies.groups(foreign).contains(own.key().name())) {
            return Optional.of(Cause.GROUP);
        }
        if (!own.key().kind().equals(Kinds.NETWORK_SLICE)) {
            return Optional.empty();
        }
        if (Bodies.snssai(own.body()).equals(Bodies.snssai(foreign))) {
            return Optional.of(Cause.SNSSAI);
        }
        Set<RuleShape> managed = RuleShape.beside(
                own.body(),
                objects.accepted(own.key().endpoint(), Kinds.NETWORK_SLICE).values());
        boolean overfills = !managed.containsAll(RuleShape.beside(own.body(), List.of(foreign)))
                && Sets.union(managed, RuleShape.beside(own.body(), allForeign)).size() > RuleShape.AT_USER_PLANE_MAX;
        return overfills ? Optional.of(Cause.MASKS) : Optional.empty();
    }
}
