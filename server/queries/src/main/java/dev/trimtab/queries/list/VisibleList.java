package dev.trimtab.queries.list;

import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathExpansion;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;

/**
 * The part of one list that a reader may see. Not thread-safe.
 *
 * @param visibility asked only where part of the list may be hidden
 * @param existence which defaults are in use
 */
record VisibleList(Instance list, Visibility visibility, Existence existence) {

    /** @param defaults whether a default that is in use counts as a value */
    static VisibleList of(VisibleTarget target, Instance list, boolean defaults) {
        return new VisibleList(
                list,
                target.visibility().seesAllOf(list.path())
                        ? (target.visibility().reveals(list.path()) ? Visibility.ALL : Visibility.MASKED)
                        : target.visibility(),
                defaults ? target.view().snapshot().existence() : Existence.STORED);
    }

    boolean seesEverything() {
        return visibility.seesAllOf(list.path());
    }

    /** The entries that the reader may see. No answer may depend on the others, not even a position. */
    List<DataContainerNode> seen(List<DataContainerNode> entries) {
        return seesEverything()
                ? entries
                : entries.stream()
                        .filter(entry -> visibility.visible(path(entry)))
                        .toList();
    }

    Path path(DataContainerNode entry) {
        return path(list.path(), list.schema(), entry);
    }

    /** The path of an entry; those without keys all have that of their list. */
    static Path path(Path ofList, SchemaNode schema, DataContainerNode entry) {
        return entry instanceof MapEntryNode keyed
                ? ofList.parent().child(PathExpansion.element(schema, keyed.name()))
                : ofList;
    }

    /** The entry's place; null where nobody will ask for it. */
    @Nullable YangInstanceIdentifier id(DataContainerNode entry) {
        if (list.path().isRoot()) {
            return list.id();
        }
        return existence.isConditional(list.schema()) && entry instanceof MapEntryNode keyed
                ? list.id().node(keyed.name())
                : null;
    }
}
