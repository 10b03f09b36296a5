package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.DestructiveEffect.Kind;
import dev.trimtab.adapter.kit.SystemsHealth;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads what the effects of a change depend on, for as long as a commit can wait. It writes nothing. Thread-safe. */
record Lookout(SharedClient client, Ledgers ledgers, Recognizer recognizer, SystemsHealth health) {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Logger log = LoggerFactory.getLogger(Lookout.class);

    /**
     * What was read in time.
     *
     * @param rerouted the objects that stay where they are, since their new address leads to the same system
     * @param takeOvers the objects of others, and those of which that is not known
     */
    record Seen(Set<ObjectKey> rerouted, List<DestructiveEffect> takeOvers) {}

    /** Looks for the added objects, and for a system that only gets another address. */
    Seen look(TargetId target, Map<URI, SystemContent> wanted, boolean deletes, Collection<WantedObject> added) {
        Ledger ledger = ledgers.of(target);
        List<WantedObject> unknown = ForeignObjects.unknown(ledger, added);
        List<Reroute> reroutes = deletes || !unknown.isEmpty() ? Reroute.find(wanted, ledger, client) : List.of();
        if (unknown.isEmpty() && reroutes.isEmpty()) {
            return new Seen(Set.of(), List.of());
        }
        Set<ObjectKey> rerouted = ConcurrentHashMap.newKeySet();
        Map<ObjectKey, Boolean> isForeign = new ConcurrentHashMap<>();
        Instant deadline = Instant.now().plus(PATIENCE);
        Thread reader = Thread.startVirtualThread(() -> {
            reroutes.stream().filter(one -> isSameSystem(target, one)).forEach(one -> {
                rerouted.addAll(one.keys().keySet());
                one.keys().values().forEach(key -> isForeign.put(key, false));
            });
            unknown.stream()
                    .filter(object ->
                            !isForeign.containsKey(object.key()) && !health.isUnreachable(target, object.system()))
                    .collect(Collectors.groupingBy(object -> object.key().endpoint()))
                    .forEach((endpoint, objects) -> read(target, endpoint, objects, deadline, isForeign));
        });
        try {
            var _ = reader.join(PATIENCE);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return new Seen(Set.copyOf(rerouted), takeOvers(unknown, isForeign));
    }

    private boolean isSameSystem(TargetId target, Reroute reroute) {
        try {
            recognizer.verify(target, reroute);
            return reroute.isSameSystem(target, recognizer.evidence());
        } catch (BackendException _) {
            return false;
        }
    }

    private void read(
            TargetId target, URI endpoint, List<WantedObject> objects, Instant deadline, Map<ObjectKey, Boolean> into) {
        SystemClient reader = client.forTarget(target);
        var others = new ForeignObjects(endpoint, reader);
        try {
            recognizer.require(target, endpoint);
            for (List<WantedObject> some : Lists.partition(objects, reader.readsAtOnce())) {
                if (Instant.now().isBefore(deadline)) {
                    Set<ObjectKey> found = Maps.filterEntries(
                                    others.found(ledgers.of(target), endpoint, some),
                                    one -> !isKeptAfterRestore(target, one.getKey(), one.getValue()))
                            .keySet();
                    some.forEach(object -> into.put(object.key(), found.contains(object.key())));
                    if (!reader.deletesAdopted()) { // otherwise a lost ledger may yet turn out to have them
                        found.forEach(ledgers::noteHeldBack);
                    }
                }
            }
        } catch (BackendException e) {
            log.atDebug().addKeyValue("reason", e.reason()).log("new objects not looked for");
        }
    }

    private boolean isKeptAfterRestore(TargetId target, ObjectKey key, JsonNode held) {
        return ledgers.unverified(target, key)
                .filter(entry -> Recovery.keeps(entry, held, client.forTarget(target)))
                .isPresent();
    }

    private static List<DestructiveEffect> takeOvers(List<WantedObject> objects, Map<ObjectKey, Boolean> isForeign) {
        List<DestructiveEffect> effects = new ArrayList<>();
        Map<URI, List<WantedObject>> unread = new TreeMap<>();
        for (WantedObject object : objects) {
            Boolean exists = isForeign.get(object.key());
            if (exists == null) {
                unread.computeIfAbsent(object.system(), _ -> new ArrayList<>()).add(object);
            } else if (exists) {
                effects.add(ObjectEffects.effect(
                        object, Kind.TAKE_OVER, "takes over the %s, which somebody else has made"));
            }
        }
        unread.forEach((system, some) -> effects.add(new DestructiveEffect(
                system.toString(),
                Kind.UNKNOWN,
                some.getFirst().origin(),
                "cannot tell yet whether the change takes over what somebody else has made, since the system was not read",
                some.stream().map(object -> object.key().toString()).toList())));
        return effects;
    }
}
