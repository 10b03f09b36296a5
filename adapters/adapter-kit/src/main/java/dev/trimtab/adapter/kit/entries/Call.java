package dev.trimtab.adapter.kit.entries;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.model.TargetId;
import java.util.List;

/**
 * For whom and where a function of {@link Entries} is called.
 *
 * @param target whose entry it is. A read of a whole list has any one of the targets that wait for it
 * @param parents for a nested list, the keys of each entry above it, the outermost first
 */
public record Call(TargetId target, List<ObjectNode> parents) {
    /** The keys of the nearest entry above a nested list. */
    public ObjectNode parent() {
        return parents.getLast();
    }
}
