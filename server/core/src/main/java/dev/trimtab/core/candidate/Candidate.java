package dev.trimtab.core.candidate;

import com.google.common.collect.Maps;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Migrated;
import dev.trimtab.core.command.Notices;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.Base;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.port.render.LazyRenderState;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.validation.ConstraintIndexes;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidateTip;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeSnapshot;

/**
 * The trees that one command leads to, not yet committed.
 *
 * @param id of its append
 * @param reads what it depends on and does not change: {@code system}, which says what targets there are and of which models, and
 *     targets that are already as the command wants them, and targets that it checked references against
 * @param needsSameSystem whether any change of {@code system} outdates it, such as a new target that may refer to what it deletes
 */
public record Candidate(
        UUID id,
        PendingCommand pending,
        Map<TargetId, Part> parts,
        Map<TargetId, Base> reads,
        boolean needsSameSystem,
        ModelChanges models,
        Notices notices) {

    /**
     * One target's share.
     *
     * @param baseSnapshot what it builds on
     * @param indexes what validation knows about the tree that it leads to
     * @param edits what it changes; empty when nothing
     * @param migrated whether the tree has another model than the target's present one
     * @param heapBytes what the tree does not share with the one that it builds on; 0 of a dry run, which nobody keeps
     * @param growth the bytes that it adds to the configuration; negative if it takes more away
     * @param rendered empty unless it changes the renderer's state, or overwrites rendered values
     * @param merged see {@link Lineage#merged}
     */
    public record Part(
            WorkingTree.BaseSnapshot baseSnapshot,
            DataTreeModification modification,
            DataTreeCandidateTip tip,
            ConstraintIndexes indexes,
            List<Edit> edits,
            Optional<Migrated> migrated,
            long heapBytes,
            long growth,
            Optional<Rendered> rendered,
            Set<Path> merged) {
        Part with(Rendered output) {
            return new Part(
                    baseSnapshot,
                    modification,
                    tip,
                    indexes,
                    edits,
                    migrated,
                    heapBytes,
                    growth,
                    Optional.of(output),
                    merged);
        }

        /** Returns the edits without the renderer's output. */
        public List<Edit> requestedEdits() {
            return rendered.map(Rendered::requested).orElse(edits);
        }

        /** The renderer's state for the configuration that it leads to. */
        LazyRenderState renderState() {
            return rendered.map(output -> LazyRenderState.of(output.state())).orElse(baseSnapshot.renderState());
        }

        /** The size of the configuration that it leads to. */
        public long bytes() {
            return baseSnapshot.bytes() + growth;
        }

        public WorkingTree tree() {
            return baseSnapshot.tree();
        }

        Base base() {
            return baseSnapshot.base();
        }

        public TargetChange change() {
            return new TargetChange(
                    tree().served().model().id(),
                    baseSnapshot.nextRevision(),
                    edits,
                    migrated,
                    rendered.map(Rendered::requested),
                    rendered.map(Rendered::sharesBefore).orElse(Map.of()),
                    rendered.map(Rendered::ownedLists).orElse(Map.of()),
                    Lineage.NONE.merging(merged));
        }

        /** The configuration that it builds on, without the transaction and time of that. */
        public TargetSnapshot before() {
            return snapshot(base().revision(), baseSnapshot.snapshot()).with(baseSnapshot.renderState());
        }

        /** The configuration that it leads to, likewise. */
        public TargetSnapshot after() {
            return snapshot(baseSnapshot.nextRevision(), TreeEdits.after(modification))
                    .with(renderState());
        }

        private TargetSnapshot snapshot(Revision revision, DataTreeSnapshot data) {
            return new TargetSnapshot(tree().target(), tree().served(), revision, 0, Instant.EPOCH, data);
        }

        boolean isIdle() {
            return edits.isEmpty() && migrated.isEmpty() && rendered.isEmpty();
        }
    }

    public boolean isOfSystem() {
        return parts.containsKey(TargetId.SYSTEM);
    }

    /** Whether there is something to commit. */
    public boolean changesAnything() {
        Command command = pending.command();
        return !parts.isEmpty() || !command.records().isEmpty() || command.confirmation() != null;
    }

    /** The estimated heap of its trees, without the nodes that they share with their bases. */
    public long heapBytes() {
        long sum = 0;
        for (Part part : parts.values()) {
            sum += part.heapBytes();
        }
        return sum;
    }

    /** Returns this candidate without the parts that change nothing, which it only depends on. */
    public Candidate withoutIdle() {
        Map<TargetId, Part> busy = new LinkedHashMap<>();
        Map<TargetId, Base> others = new HashMap<>(reads);
        parts.forEach((target, part) -> {
            others.remove(target);
            if (part.isIdle()) {
                others.put(target, part.base());
            } else {
                busy.put(target, part);
            }
        });
        return new Candidate(id, pending, busy, others, needsSameSystem, models, notices);
    }

    public Map<TargetId, TargetChange> changes() {
        return changes(Map.of());
    }

    /** Returns its changes, with the lineages that an {@link Examination} has given to some. */
    public Map<TargetId, TargetChange> changes(Map<TargetId, Lineage> examined) {
        Command command = pending.command();
        Map<TargetId, TargetChange> changes = new LinkedHashMap<>();
        parts.forEach((target, part) -> changes.put(
                target,
                part.change()
                        .with(
                                examined.containsKey(target)
                                        ? examined.get(target)
                                        : command.lineageAt(target)
                                                .with(command.terms().consent(), false))));
        return changes;
    }

    /** Puts its trees on top, so that the next candidates build on them. */
    public void stack() {
        parts.values().forEach(part -> part.tree().stack(id, part));
    }

    /** Whether this candidate was built on what one of {@code appends} would have made. */
    public boolean buildsOnOneOf(Collection<UUID> appends) {
        return Stream.concat(parts.values().stream().map(Part::base), reads.values().stream())
                .anyMatch(base -> appends.contains(base.madeBy()));
    }

    /** Returns this candidate for the case that the targets have changed since it was built, but none of its own. */
    public Candidate withSystem(Base present) {
        if (isOfSystem() || needsSameSystem) {
            return this;
        }
        Map<TargetId, Base> others = new HashMap<>(reads);
        others.put(TargetId.SYSTEM, present);
        return new Candidate(id, pending, parts, others, needsSameSystem, models, notices);
    }

    public Append append(byte[] payload, List<RecordChange> records) {
        Map<TargetId, Base> bases = new HashMap<>();
        parts.forEach((target, part) -> bases.put(target, part.base()));
        boolean isUrgent = isOfSystem()
                && UrgentEdits.areAll(
                        Maps.transformValues(parts, part -> part.change().edits()));
        return new Append(id, bases, reads, payload, records, isUrgent);
    }

    /** The targets that its author writes to without a change. The commit of a proposal has no operations there, only lineages. */
    public Set<TargetId> unchanged() {
        var command = pending.command();
        return Stream.concat(
                        command.operations().stream()
                                .filter(operation -> !(operation instanceof Operation.Require))
                                .map(Operation::target),
                        command.lineages().keySet().stream()
                                .filter(_ -> command.principal().proposal() != null))
                .filter(target -> !target.equals(TargetId.SYSTEM) && !parts.containsKey(target))
                .collect(Collectors.toSet());
    }
}
