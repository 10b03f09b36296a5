package dev.trimtab.core.candidate;

import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.model.Violation;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.common.QName;
import org.opendaylight.yangtools.yang.data.api.schema.DistinctNodeContainer;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/**
 * Refuses a value that creates a list entry whose keys are all empty. That is usually an unset variable, and such an entry has no URL. A
 * path can still name the entry, as gNMI allows.
 */
final class NamelessEntries {
    private NamelessEntries() {}

    static void refuse(Step.Write write, TreeDraft draft) {
        // The path of a creation is made from its value.
        boolean isNamedByPath = !(write.operation() instanceof Operation.Create);
        if (firstNew(write.node(), null, isNamedByPath) == null) {
            return;
        }
        MapEntryNode entry = firstNew(write.node(), draft.read(write.at().id()).orElse(null), isNamedByPath);
        if (entry != null) {
            List<String> keys =
                    entry.name().keySet().stream().map(QName::getLocalName).toList();
            String message = "a new entry of " + entry.name().getNodeType().getLocalName() + " has no name: its key "
                    + String.join(" and ", keys) + " is empty";
            throw new Failure.Invalid(
                            write.operation().target(),
                            List.of(new Violation(write.at().path(), "key", null, message, null)))
                    .asException();
        }
    }

    private static @Nullable MapEntryNode firstNew(
            NormalizedNode written, @Nullable NormalizedNode stored, boolean isExempt) {
        if (stored == null
                && !isExempt
                && written instanceof MapEntryNode entry
                && entry.name().values().stream().allMatch(""::equals)) {
            return entry;
        }
        if (written instanceof DistinctNodeContainer<?, ?> container) {
            for (NormalizedNode child : container.body()) {
                MapEntryNode found = firstNew(
                        child,
                        stored == null
                                ? null
                                : NormalizedNodes.getDirectChild(stored, child.name())
                                        .orElse(null),
                        false);
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }
}
