package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.connections.Recognition;
import dev.trimtab.connections.proxy.ProxiedUri;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A system that may only have got another proxy or another name. If so, its objects just get new keys in the ledger: a move would delete
 * them from the system that it has just written them to.
 *
 * @param keys the new key of each object, by its present one
 */
record Reroute(URI from, URI to, Map<ObjectKey, ObjectKey> keys) {
    /** An object, whatever its endpoint. */
    private record Identity(
            ObjectKind kind,
            String name,
            Path origin,
            @Nullable URI address) {
        /** @param hasAddress whether the address counts, without its proxy */
        Identity(WantedObject object, boolean hasAddress) {
            this(
                    object.key().kind(),
                    object.key().name(),
                    object.origin(),
                    hasAddress ? ProxiedUri.atSite(object.key().endpoint()) : null);
        }
    }

    /** Returns the changes of route that a translation asks for. */
    static List<Reroute> find(Map<URI, SystemContent> wanted, Ledger ledger, SharedClient client) {
        if (client.handlesNewAddresses() || client.convergesInBackground()) {
            return List.of();
        }
        List<Reroute> reroutes = new ArrayList<>();
        for (URI from : ledger.presentSystems()) {
            List<WantedObject> dropped = wanted.keySet().equals(Set.of(from))
                    ? List.of()
                    : ledger.dropped(
                            from,
                            wanted.getOrDefault(from, SystemContent.NOTHING).objects());
            for (var to : dropped.isEmpty() ? Set.<Map.Entry<URI, SystemContent>>of() : wanted.entrySet()) {
                if (!to.getKey().equals(from)
                        && dropped.stream().map(WantedObject::origin).anyMatch(to.getValue()::serves)) {
                    reroutes.add(new Reroute(
                            from, to.getKey(), newKeys(dropped, to.getValue().objects(), ledger)));
                }
            }
        }
        reroutes.removeIf(reroute -> reroute.keys.isEmpty());
        return reroutes;
    }

    private static Map<ObjectKey, ObjectKey> newKeys(
            List<WantedObject> dropped, List<WantedObject> wanted, Ledger ledger) {
        Map<Identity, ObjectKey> old = new HashMap<>();
        dropped.forEach(object -> old.put(identity(object), object.key()));
        Map<ObjectKey, ObjectKey> keys = new HashMap<>();
        for (WantedObject object : wanted) {
            ObjectKey key = ledger.knows(object.key()) ? null : old.get(identity(object));
            if (key != null) {
                keys.put(key, object.key());
            }
        }
        return keys;
    }

    /** An endpoint behind the system is another one at another address. */
    private static Identity identity(WantedObject object) {
        return new Identity(object, !object.key().endpoint().equals(object.system()));
    }

    /**
     * Reads by the new route. It leads to the same system if no object is missing there, and under another name if one of them is also as it
     * was sent. An object that the old route lacks too is drift, and does not count.
     *
     * @throws BackendRefusedException if only the proxy is new, and it leads to another system or an object is missing
     */
    boolean isSameSystem(TargetId target, Evidence evidence) throws BackendException {
        SystemClient client = evidence.client().forTarget(target);
        List<WantedObject> sample = sample(client).stream()
                .flatMap(key -> evidence.ledgers().of(target).lastSent(key).stream())
                .toList();
        Map<ObjectKey, JsonNode> held = evidence.read(target, to, sample);
        List<WantedObject> missing = sample.stream()
                .filter(object -> !held.containsKey(object.key().at(to)))
                .toList();
        List<WantedObject> shown = evidence.shown(target, to, sample);
        boolean hasOwn = shown.stream().anyMatch(evidence::isProof);
        boolean hasForeign = !hasOwn
                && !sample.isEmpty()
                && !evidence.foreign(target, to, Set.of(from), Evidence.SAMPLE).isEmpty();
        boolean isAnother = new Recognition(
                        hasOwn,
                        hasForeign,
                        true,
                        !hasOwn
                                && held.size() > shown.size()
                                && sample.stream().anyMatch(evidence::isProof)
                                && !oldRouteHas(held, sample, target, evidence))
                .isAnother();
        if (!isAnother
                && (missing.isEmpty() || (!held.isEmpty() && oldRouteHas(Map.of(), missing, target, evidence)))) {
            return keepsAddress() || !shown.isEmpty();
        }
        if (keepsAddress()) {
            throw new BackendRefusedException(to + " may be another system than " + from + ": "
                    + (missing.isEmpty()
                            ? "its objects have other values"
                            : "there is no "
                                    + client.nameInLog(missing.getFirst().key().at(to)))
                    + ". Check the proxy. To move to another system, remove the endpoint first");
        }
        return false;
    }

    /** Whether a proxy would be refused for a system that has objects of a target's site. */
    static boolean leadsElsewhere(TargetId target, URI system, String proxy, String site, Evidence evidence) {
        URI route = ProxiedUri.of(ProxiedUri.atSite(system), proxy);
        Map<ObjectKey, ObjectKey> keys = Stream.of(target)
                .filter(evidence.ledgers().targets()::contains)
                .flatMap(one -> evidence.ledgers().of(one).settled(system).stream())
                .filter(object -> site(object.origin()).equals(site))
                .collect(Collectors.toMap(
                        WantedObject::key, object -> object.key().at(route)));
        boolean isAllowed = false;
        try {
            evidence.hosts().require(target, route);
            isAllowed = true;
            return !keys.isEmpty() && !new Reroute(system, route, keys).isSameSystem(target, evidence);
        } catch (BackendException e) {
            return isAllowed && e instanceof BackendRefusedException;
        }
    }

    /** The entry at the top that a node is in. */
    static String site(Path origin) {
        return origin.isRoot() ? "" : origin.elements().getFirst().keys().toString();
    }

    /** Whether the old route lacks all objects, as after a reinstallation. It may lead to the system that gets them now. */
    boolean hasLostAll(TargetId target, Evidence evidence) {
        List<WantedObject> sample = evidence.any(from).stream()
                .filter(object -> keys.containsKey(object.key()))
                .toList();
        return !sample.isEmpty() && oldRouteHas(Map.of(), sample, target, evidence);
    }

    /** The objects to compare, by their present keys. A bulk writer's are used only if there are no others, and only one portion. */
    private List<ObjectKey> sample(SystemClient client) {
        List<ObjectKey> readable = keys.keySet().stream()
                .filter(key -> key.endpoint().equals(from) && key.kind().isReadable())
                .sorted()
                .toList();
        ObjectKind bulk = client.bulkWriter().map(BulkWriter::kind).orElse(null);
        List<ObjectKey> single =
                readable.stream().filter(key -> !key.kind().equals(bulk)).toList();
        return single.isEmpty()
                ? readable.stream().limit(BulkWriter.PORTION_MAX).toList()
                : single;
    }

    /** Whether the old route has just this under the names of some objects. What cannot be read is not absent. */
    private boolean oldRouteHas(
            Map<ObjectKey, JsonNode> atNewRoute, List<WantedObject> objects, TargetId target, Evidence evidence) {
        try {
            Map<ObjectKey, JsonNode> held = new HashMap<>();
            evidence.read(target, from, objects).forEach((key, body) -> held.put(key.at(to), body));
            return held.equals(atNewRoute);
        } catch (BackendException _) {
            return false;
        }
    }

    boolean keepsAddress() {
        return ProxiedUri.atSite(from).equals(ProxiedUri.atSite(to));
    }

    /** The changes of objects, with an update or nothing in place of each pair that only changes a proxy. */
    static List<ObjectChange> merge(List<ObjectChange> changes) {
        Map<Identity, WantedObject> leaving = new HashMap<>();
        changes.forEach(change -> leaving(change).ifPresent(object -> leaving.put(new Identity(object, true), object)));
        List<ObjectChange> merged = new ArrayList<>();
        for (ObjectChange change : changes) {
            if (!(change instanceof ObjectChange.Added(WantedObject after)) || leaving.isEmpty()) {
                merged.add(change);
                continue;
            }
            WantedObject before = leaving.get(new Identity(after, true));
            if (before == null || before.key().equals(after.key())) {
                merged.add(change);
                continue;
            }
            leaving.remove(new Identity(after, true));
            if (!before.body().equals(after.body())) {
                merged.add(new ObjectChange.Updated(before, after));
            }
        }
        merged.removeIf(change -> leaving(change)
                .filter(object -> !leaving.containsKey(new Identity(object, true)))
                .isPresent());
        return merged;
    }

    private static Optional<WantedObject> leaving(ObjectChange change) {
        return switch (change) {
            case ObjectChange.Deleted deleted -> Optional.of(deleted.before());
            case ObjectChange.Released released -> Optional.of(released.before());
            case ObjectChange.Added _, ObjectChange.Updated _ -> Optional.empty();
        };
    }
}
