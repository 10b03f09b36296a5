package dev.trimtab.adapter.kit.objects;

import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The target that claimed each object last. Thread-safe. */
final class ObjectOwners {
    private final Map<Place, Map<ObjectKey, TargetId>> places = new ConcurrentHashMap<>();

    private record Place(ObjectKind kind, URI endpoint) {}

    void put(ObjectKey key, TargetId owner) {
        places.computeIfAbsent(new Place(key.kind(), key.endpoint()), _ -> new ConcurrentHashMap<>())
                .put(key, owner);
    }

    @Nullable TargetId get(ObjectKey key) {
        return places.getOrDefault(new Place(key.kind(), key.endpoint()), Map.of())
                .get(key);
    }

    /** Returns the objects of a kind at an endpoint with their owners, in no order. */
    Stream<Map.Entry<ObjectKey, TargetId>> at(ObjectKind kind, URI endpoint) {
        return places.getOrDefault(new Place(kind, endpoint), Map.of()).entrySet().stream();
    }

    /** The claimed objects of the same kind and name at other endpoints. */
    Stream<ObjectKey> namesakes(ObjectKey key) {
        return places.keySet().stream()
                .filter(place ->
                        place.kind().equals(key.kind()) && !place.endpoint().equals(key.endpoint()))
                .map(place -> key.at(place.endpoint()))
                .filter(other -> get(other) != null);
    }

    /** Whether a readable object was claimed at another endpoint. */
    boolean hasOthers(URI endpoint) {
        return places.keySet().stream()
                .anyMatch(
                        place -> place.kind().isReadable() && !place.endpoint().equals(endpoint));
    }
}
