package dev.trimtab.southbound.archive;

import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.plan.DeliveryPlan;
import dev.trimtab.southbound.records.SentRevisions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What delivery has done at a device that the history of the configuration does not tell. */
record OwnWrites(Set<Write> all) {
    static final OwnWrites NONE = new OwnWrites(Set.of());

    /** Beyond so many, the writes of a kind count for the whole device. */
    static final int MAX = 1000;

    enum Kind {
        /** A correction has replaced or deleted what the device had. */
        OVERWRITTEN,
        /** A correction has written what the device lacked. */
        REFILLED,
        /** A change has deleted a node, perhaps one of others, as in a list that a service owns. */
        DELETED,
        /** A change has given the device its own values back. */
        RETURNED,
        /** A change that was set aside is sent again. The device has confirmed its revision before. */
        RETRIED
    }

    record Write(Kind kind, Path path) {
        boolean isCorrection() {
            return kind == Kind.OVERWRITTEN || kind == Kind.REFILLED;
        }
    }

    static List<Write> of(DeliveryPlan plan, SentRevisions sent) {
        List<Write> writes = new ArrayList<>();
        for (Edit drift : plan.corrected()) {
            writes.add(new Write(drift.before() == null ? Kind.REFILLED : Kind.OVERWRITTEN, drift.path()));
        }
        plan.removed().forEach(node -> writes.add(new Write(Kind.DELETED, node)));
        if (plan.writesOldValues()) {
            Stream.concat(
                            plan.change().updates().stream().map(BackendChange.Update::path),
                            plan.change().replacements().stream().map(BackendChange.Replacement::path))
                    .forEach(node -> writes.add(new Write(Kind.RETURNED, node)));
        }
        sent.confirmed()
                .filter(device -> sent.isAltered(device.revision())
                        && device.model().equals(plan.to().model()))
                .ifPresent(device -> TreeParts.edits(device, sent.original(device)).stream()
                        .map(Edit::path)
                        .filter(plan::writes)
                        .forEach(node -> writes.add(new Write(Kind.RETRIED, node))));
        return writes;
    }

    Set<Path> paths(Kind kind) {
        return all.stream().filter(one -> one.kind() == kind).map(Write::path).collect(Collectors.toSet());
    }

    boolean overlaps(Kind kind, Path node) {
        return all.stream().anyMatch(one -> one.kind() == kind && Nodes.overlap(one.path(), node));
    }

    boolean covers(Kind kind, Path node) {
        return all.stream().anyMatch(one -> one.kind() == kind && Nodes.isWithin(node, one.path()));
    }
}
