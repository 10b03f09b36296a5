package dev.trimtab.changes;

import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Operation;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.service.PriorImports;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What takes some targets back.
 *
 * @param expected the revisions for which it was found
 * @param imports come before the operations
 * @param reversible the effects that an undo repairs
 * @param warnings name the differences that remain
 * @param comment for a request without one
 */
record Way(
        Map<TargetId, Revision> expected,
        Map<TargetId, Lineage> lineages,
        List<PriorImports.Import> imports,
        List<Operation> operations,
        List<DestructiveEffect> effects,
        Set<DestructiveEffect> reversible,
        List<String> warnings,
        String comment) {
    /** Lists some things in a warning; empty if there are none. */
    static Optional<String> named(Stream<?> things, int max) {
        List<String> all = things.map(Object::toString).toList();
        return Optional.of(String.join(", ", all.subList(0, Math.min(max, all.size())))
                        + (all.size() > max ? " and " + (all.size() - max) + " more" : ""))
                .filter(_ -> !all.isEmpty());
    }
}
