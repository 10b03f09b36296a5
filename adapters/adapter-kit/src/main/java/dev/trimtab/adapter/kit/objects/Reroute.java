package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.connections.proxy.ProxiedUri;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A system that keeps its address and gets another proxy, or none. Its objects only get new keys in the ledger: a move would delete them
 * from the system that it has just written them to.
 *
 * @param keys the new key of each object, by its present one
 */
record Reroute(URI from, URI to, Map<ObjectKey, ObjectKey> keys) {
    /** An object, whatever its proxy. */
    record Identity(ObjectKind kind, URI endpoint, String name, Path origin) {
        Identity(WantedObject object) {
            this(
                    object.key().kind(),
                    ProxiedUri.atSite(object.key().endpoint()),
                    object.key().name(),
                    object.origin());
        }
    }

    /** Those that a translation asks for. */
    static List<Reroute> find(Map<URI, SystemContent> wanted, Ledger ledger, SharedClient client) {
        if (!client.usesProxies()) {
            return List.of();
        }
        Map<URI, List<URI>> byAddress = wanted.keySet().stream().collect(Collectors.groupingBy(ProxiedUri::atSite));
        List<Reroute> reroutes = new ArrayList<>();
        for (URI from : ledger.presentSystems()) {
            List<URI> routes = byAddress.getOrDefault(ProxiedUri.atSite(from), List.of());
            List<WantedObject> dropped =
                    routes.stream().allMatch(from::equals) ? List.of() : ledger.dropped(from, objects(wanted, from));
            for (URI to : dropped.isEmpty() ? List.<URI>of() : routes) {
                reroutes.add(new Reroute(from, to, newKeys(dropped, objects(wanted, to), ledger)));
            }
        }
        reroutes.removeIf(reroute -> reroute.keys.isEmpty() || reroute.from.equals(reroute.to));
        return reroutes;
    }

    private static List<WantedObject> objects(Map<URI, SystemContent> wanted, URI system) {
        return wanted.getOrDefault(system, SystemContent.NOTHING).objects();
    }

    private static Map<ObjectKey, ObjectKey> newKeys(
            List<WantedObject> dropped, List<WantedObject> wanted, Ledger ledger) {
        Map<Identity, ObjectKey> old = new HashMap<>();
        dropped.forEach(object -> old.put(new Identity(object), object.key()));
        Map<ObjectKey, ObjectKey> keys = new HashMap<>();
        for (WantedObject object : wanted) {
            ObjectKey key = ledger.settledBody(object.key()).isPresent() ? null : old.get(new Identity(object));
            if (key != null) {
                keys.put(key, object.key());
            }
        }
        return keys;
    }

    /** Reads by the new route, and refuses it if an object is missing there. A bulk writer's objects are read only as a sample, and prove nothing. */
    void verify(SystemClient client) throws BackendException {
        ObjectKind bulk = client.bulkWriter().map(BulkWriter::kind).orElse(null);
        List<ObjectKey> atSystem = keys.values().stream()
                .filter(key -> key.endpoint().equals(to) && !key.kind().equals(bulk))
                .sorted()
                .toList();
        for (List<ObjectKey> some : new Comparison(client).reads(atSystem)) {
            Set<ObjectKey> held = client.read(to, some).keySet();
            Optional<ObjectKey> missing =
                    some.stream().filter(key -> !held.contains(key)).findFirst();
            if (missing.isPresent()) {
                throw new BackendRefusedException(
                        to + " may be another system than " + from + ": there is no " + client.nameInLog(missing.get())
                                + ". Check the proxy. To move to another system, remove the endpoint first");
            }
        }
    }

    /** The changes of objects, with an update or nothing in place of each pair that only changes a proxy. */
    static List<ObjectChange> merge(List<ObjectChange> changes) {
        Map<Identity, WantedObject> leaving = new HashMap<>();
        changes.forEach(change -> leaving(change).ifPresent(object -> leaving.put(new Identity(object), object)));
        List<ObjectChange> merged = new ArrayList<>();
        for (ObjectChange change : changes) {
            if (!(change instanceof ObjectChange.Added(WantedObject after)) || leaving.isEmpty()) {
                merged.add(change);
                continue;
            }
            WantedObject before = leaving.get(new Identity(after));
            if (before == null || before.key().equals(after.key())) {
                merged.add(change);
                continue;
            }
            leaving.remove(new Identity(after));
            if (!before.body().equals(after.body())) {
                merged.add(new ObjectChange.Updated(before, after));
            }
        }
        merged.removeIf(change -> leaving(change)
                .filter(object -> !leaving.containsKey(new Identity(object)))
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
