package dev.trimtab.adapter.kit.entries;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.model.TargetId;
import java.util.List;

/**
 * For whom and where a function of {@link Entries} is called.
 *
 * @param target whose entry it is. A read of a whole list has any one of the targets that wait for it
 * @param parents for a nested list, the keys of each entry above it, the outermost first
 * @param outputs what earlier calls have handed back for the entry, such as a password. A write or an action hands something back by
 *     putting it here. Whoever may write the entry gets it from the list's YANG action {@code outputs}
 */
public record Call(TargetId target, List<ObjectNode> parents, ObjectNode outputs) {
    /** The keys of the nearest entry above a nested list. */
    public ObjectNode parent() {
        return parents.getLast();
    }

    /** Without the outputs, which are secrets. */
    @Override
    public String toString() {
        return "call for " + target + " below " + parents;
    }
}
