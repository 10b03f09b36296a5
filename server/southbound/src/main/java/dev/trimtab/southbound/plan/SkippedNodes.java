package dev.trimtab.southbound.plan;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.HashedLeaves;
import dev.trimtab.southbound.observe.OptionalReads;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.DeviceMemory;
import java.util.List;
import java.util.Set;

/** Keeps a change from destroying what an import skips, since no undo could bring that back. Source: ADR 138. */
record SkippedNodes(BackendContext context, Backend backend, DeviceReads reads) {
    /** Whether the plan for an exclusive device deletes or replaces something that has such a node. Setting leaves needs no read. */
    boolean areIn(Plan plan, OptionalReads optional) {
        TargetSnapshot to = plan.to();
        Set<Path> removed = Set.copyOf(plan.removed());
        List<Path> places = plan.places().stream()
                .filter(place -> removed.contains(place) || !isLeaf(place, to))
                .toList();
        if (places.isEmpty()
                || !context.connection().drift().readsBack()
                || (context.sent().confirmed().isEmpty() && !plan.restoration().hasImport())) {
            return false;
        }
        var hashed = new HashedLeaves(backend.habits(), context.connection().drift());
        Set<Path> lost = Set.copyOf(places);
        return optional.read(() -> plan.isWhole() ? reads.whole(to) : reads.beforeWriting(places, to)).stream()
                .flatMap(present -> hashed.withoutMasks(to.model(), present).foreign().stream())
                .filter(node -> ChangedPaths.isWithin(node.path(), lost) && !Nodes.isState(to.model(), node.path()))
                .anyMatch(node -> reads.attributed().contains(node.path()) || !isOurs(node, plan));
    }

    private boolean isOurs(Violation node, Plan plan) {
        return context.memory().knows(DeviceMemory.Kind.ADDED, node.path(), node.value())
                || plan.from().stream()
                        .anyMatch(one -> Nodes.instance(one.model(), node.path())
                                .filter(at -> at.schema().kind() == SchemaNode.Kind.LEAF
                                        || !Nodes.isKnown(plan.to().model(), node.path()))
                                .flatMap(at -> one.read(at.id()))
                                .isPresent());
    }

    /** Refuses a plan that changes a leaf-list with a value that cannot be read. It is written as a whole. */
    void requireKept(Plan plan) throws BackendRefusedException {
        TargetSnapshot to = plan.to();
        for (Violation node : reads.foreign()) {
            boolean isLost = !node.rule().equals("leaf-list")
                    && !reads.attributed().contains(node.path())
                    && Nodes.instance(to.model(), node.path())
                            .filter(at -> at.schema().kind() == SchemaNode.Kind.LEAF_LIST
                                    && to.read(at.id()).isPresent()
                                    && plan.from().stream().noneMatch(one -> ChangedNodes.agree(one, to, at)))
                            .isPresent();
            if (isLost) {
                throw new BackendRefusedException(
                        node.path()
                                + " cannot be changed: the device has a value in it that does not fit the model, and no undo could restore that. Remove it on the device first");
            }
        }
    }

    private static boolean isLeaf(Path place, TargetSnapshot configuration) {
        return configuration
                .model()
                .root()
                .descendant(place)
                .filter(node -> node.kind() == SchemaNode.Kind.LEAF)
                .isPresent();
    }
}
