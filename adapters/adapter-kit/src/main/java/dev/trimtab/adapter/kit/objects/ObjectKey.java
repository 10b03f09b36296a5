package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.util.Comparator;

/**
 * Identity of one object; its order is the order of creation, and reversed the order of deletion.
 *
 * @param endpoint where the object is configured: the system itself, or something behind it that has an address of its own
 */
public record ObjectKey(ObjectKind kind, URI endpoint, String name) implements Comparable<ObjectKey> {
    static final String REFERENCE = "trimtab:reference";
    private static final String DISPLACED = " (displaced)";

    private static final Comparator<ObjectKey> CREATION = Comparator.comparingInt(
                    (ObjectKey key) -> key.kind().order())
            .thenComparing(key -> key.kind().name())
            .thenComparing(ObjectKey::endpoint)
            .thenComparing(ObjectKey::name);

    /** Stands in the body of another object for the identifier that the system assigns to this one. See {@link ClientContext#resolve}. */
    public ObjectNode reference() {
        ObjectNode reference = JsonNodeFactory.instance.objectNode();
        reference
                .putObject(REFERENCE)
                .put("kind", kind.name())
                .put("endpoint", endpoint.toString())
                .put("name", name);
        return reference;
    }

    /**
     * Whether this key stands for an object whose key another has taken by a {@linkplain SystemClient#movesInPlace move}. Only its identifier
     * finds such an object, not its name.
     */
    public boolean isDisplaced() {
        return name.endsWith(DISPLACED);
    }

    ObjectKey at(URI other) {
        return new ObjectKey(kind, other, name);
    }

    ObjectKey displaced() {
        return new ObjectKey(kind, endpoint, name + DISPLACED);
    }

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
