package dev.trimtab.adapter.kit.objects;

import java.net.URI;
import java.util.Comparator;

/**
 * Identity of one object; its order is the order of creation, and reversed the order of deletion.
 *
 * @param endpoint where the object is configured: the system itself, or something behind it that has an address of its own
 */
public record ObjectKey(ObjectKind kind, URI endpoint, String name) implements Comparable<ObjectKey> {
    private static final Comparator<ObjectKey> CREATION = Comparator.comparingInt(
                    (ObjectKey key) -> key.kind().order())
            .thenComparing(key -> key.kind().name())
            .thenComparing(ObjectKey::endpoint)
            .thenComparing(ObjectKey::name);

    @Override
    public int compareTo(ObjectKey other) {
        boolean isNeighbour =
                kind.equals(other.kind) && endpoint.equals(other.endpoint); // far cheaper than their order
        return isNeighbour ? name.compareTo(other.name) : CREATION.compare(this, other);
    }

    @Override
    public String toString() {
        return kind + " '" + name + "' of " + endpoint;
    }
}
