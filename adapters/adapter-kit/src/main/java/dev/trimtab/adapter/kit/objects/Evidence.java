package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import dev.trimtab.adapter.kit.BackendException;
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

/**
 * Reads the objects by which systems are told apart: those that only one system was sent. It writes nothing. Thread-safe.
 *
 * @param strays the objects that are known to be at a wrong system too, and so prove nothing
 */
record Evidence(SharedClient client, Ledgers ledgers, Routes routes, AllowedHosts hosts, Strays strays) {
    /** How many objects of each kind stand for a system. */
    static final int SAMPLE = 10;

    /** Some of the objects that only a system was sent. */
    Stream<WantedObject> own(URI system) {
        return kinds().flatMap(
                        kind -> ledgers.sent(system, kind).filter(this::isProof).limit(SAMPLE));
    }

    /** Some of the objects that a system was sent. */
    List<WantedObject> any(URI system) {
        return kinds().flatMap(kind -> ledgers.sent(system, kind).limit(SAMPLE)).toList();
    }

    boolean hasSent(URI system) {
        return ledgers.targets().stream().anyMatch(target -> ledgers.of(target).hasReadable(system));
    }

    private Stream<ObjectKind> kinds() {
        return client.kinds().stream().filter(ObjectKind::isReadable);
    }

    boolean isProof(WantedObject object) {
        return !strays.isAnywhere(object.key()) && isUnique(object);
    }

    /** An object without secrets that was found at its system may have come with the site's image. */
    private boolean isUnique(WantedObject object) {
        ObjectKey key = object.key();
        SystemClient reader = ledgers.owner(key).map(client::forTarget).orElse(null);
        Set<URI> aliases = routes.aliases(key.endpoint());
        return reader != null
                && reader.canDrift(key.kind())
                && ledgers.namesakes(key)
                        .noneMatch(other -> !aliases.contains(other.system())
                                && (other.body().equals(object.body()) || reader.isHeld(other.body(), object.body())))
                && (object.body().propertyStream().anyMatch(member -> reader.hasSecrets(key.kind(), member.getKey()))
                        || ledgers.owning(key)
                                .flatMap(ledger -> ledger.ownership(key))
                                .flatMap(Ownership::original)
                                .filter(found -> reader.isHeld(object.body(), found))
                                .isEmpty());
    }

    /** Returns the objects that a route shows as they were sent, to whatever system. */
    List<WantedObject> shown(TargetId target, URI route, List<WantedObject> objects) throws BackendException {
        Map<ObjectKey, JsonNode> held = read(target, route, objects);
        return objects.stream()
                .filter(object -> Optional.ofNullable(held.get(object.key().at(route)))
                        .filter(body -> client.forTarget(target).isHeld(object.body(), body))
                        .isPresent())
                .toList();
    }

    /** What a route has under the names of some objects. */
    Map<ObjectKey, JsonNode> read(TargetId target, URI route, List<WantedObject> objects) throws BackendException {
        hosts.require(target, route);
        SystemClient reader = client.forTarget(target);
        Map<ObjectKey, JsonNode> held = new HashMap<>();
        for (List<ObjectKey> keys : new Comparison(reader)
                .reads(objects.stream()
                        .map(object -> object.key().at(route))
                        .distinct()
                        .toList())) {
            for (List<ObjectKey> portion : Lists.partition(keys, BulkWriter.PORTION_MAX)) {
                held.putAll(reader.probe(route, portion));
            }
        }
        return held;
    }

    /**
     * The objects that a route shows, and that only a different system was sent: the known strays, and up to so many more of each kind. A
     * system may stop listing an object that it still has, as SD-Core does with the keys of a card that is in no group.
     */
    List<WantedObject> foreign(TargetId target, URI route, Set<URI> except, int eachMax) throws BackendException {
        List<WantedObject> candidates = new ArrayList<>();
        for (ObjectKind kind : kinds().toList()) {
            List<ObjectKey> known = strays.at(route, kind);
            Streams.concat(
                            known.stream(),
                            ledgers.sent(route, kind).limit(SAMPLE).map(WantedObject::key),
                            client.forTarget(target).names(route, kind).stream()
                                    .map(name -> new ObjectKey(kind, route, name)))
                    .distinct()
                    .flatMap(ledgers::namesakes)
                    .filter(object -> !except.contains(object.system()) && isUnique(object))
                    .limit((long) known.size() + eachMax)
                    .forEach(candidates::add);
        }
        List<WantedObject> found = shown(target, route, candidates);
        // An object may be as two systems were sent it, although their requests differed.
        Set<ObjectKey> own = shown(
                        target,
                        route,
                        found.stream()
                                .flatMap(object -> ledgers.namesakes(object.key()))
                                .filter(object -> object.system().equals(route))
                                .toList())
                .stream()
                .map(WantedObject::key)
                .collect(Collectors.toSet());
        return found.stream()
                .filter(object -> !own.contains(object.key().at(route)))
                .toList();
    }

    /** Whether a route gives the same answers as that of another system; empty if that cannot be read, or is being changed. */
    Optional<Boolean> leadsTo(TargetId target, URI route, URI other) {
        List<WantedObject> theirs = any(other);
        List<WantedObject> sample =
                Stream.concat(theirs.stream(), any(route).stream()).toList();
        TargetId owner = theirs.stream()
                .flatMap(object -> ledgers.owner(object.key()).stream())
                .findFirst()
                .orElse(target);
        try {
            Map<ObjectKey, JsonNode> before = read(owner, other, sample);
            Map<ObjectKey, JsonNode> here = new HashMap<>();
            read(target, route, sample).forEach((key, body) -> here.put(key.at(other), body));
            boolean isSame = here.equals(before)
                    && client.forTarget(target)
                            .identity(route)
                            .equals(client.forTarget(owner).identity(other));
            return isSame || before.equals(read(owner, other, sample)) ? Optional.of(isSame) : Optional.empty();
        } catch (BackendException _) {
            return Optional.empty();
        }
    }
}
