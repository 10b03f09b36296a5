package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.model.Path;
import java.net.URI;

/**
 * An object that a system is to hold.
 *
 * @param system whose success and failure the object shares; mostly the endpoint of its key
 * @param origin the node of the configuration that it was made from
 * @param body as the system takes it; not changed once it is here
 */
public record WantedObject(ObjectKey key, URI system, Path origin, ObjectNode body) {
    /** The same object with another body. */
    public WantedObject with(ObjectNode other) {
        return new WantedObject(key, system, origin, other);
    }
}
