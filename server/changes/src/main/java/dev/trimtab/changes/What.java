package dev.trimtab.changes;

import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.target.Selector;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What a change consists of. */
public sealed interface What {
    /** The kinds that lead to operations. Only these can be verified, scheduled or made in waves. */
    sealed interface Edits extends What {}

    /**
     * Operations that name their targets and entries.
     *
     * @param expected revisions that targets must be at
     * @param lineages of the targets where it is an import or an undo
     * @param imports selects the operations that first import what only a device has. Unless it is null, the delete of a partly imported
     *     entry does so too
     */
    record Operations(
            List<Operation> operations,
            Map<TargetId, Revision> expected,
            Map<TargetId, Lineage> lineages,
            @Nullable Predicate<Operation> imports)
            implements Edits {
        /** Creates operations for which no device is read. */
        public Operations(List<Operation> operations, Map<TargetId, Revision> expected) {
            this(operations, expected, Map.of(), null);
        }
    }

    /**
     * The command of a workflow or a repository, which has its own source and records.
     *
     * @param imports as in {@link Operations}
     */
    record OfServer(Command command, @Nullable Predicate<Operation> imports) implements Edits {}

    /**
     * Numbered operations, which may have selectors and wildcards. Their mistakes are a {@link RefusedEditsException}.
     *
     * @param isWhole false if further operations could not be read. The change is then refused, with the mistakes of these too
     * @param matched null, or what a dry run has answered; the change is refused if it now matches something else
     * @param draft null, or the id of a draft on which a dry run is tried
     */
    record Transaction(
            List<Written> written,
            boolean isWhole,
            Map<TargetId, Revision> expected,
            @Nullable String matched,
            @Nullable String draft)
            implements Edits {}

    /**
     * The way back to earlier configurations. The server finds the operations, since they may have secrets. Source: ADR 202.
     *
     * @param matched as in {@link Transaction}
     */
    record Back(
            Goal goal,
            Path place,
            Map<TargetId, Revision> expected,
            @Nullable String matched) implements Edits {}

    /** Where a way back leads. */
    sealed interface Goal {
        /**
         * An archived version of one device.
         *
         * @param source the target whose version it is. It is another one if the target replaces that
         * @param time null for the source's last configuration
         */
        record Version(
                TargetId target, TargetId source, @Nullable Instant time) implements Goal {}

        /** The time at which a device got a revision. For a target without an archive, it is the stored configuration. */
        record OfRevision(TargetId target, Revision revision) implements Goal {}

        /** What each selected device had at a time. */
        record Selected(Selector selector, Instant time) implements Goal {}
    }

    /** Operations, of which those on some targets are written for other {@code versions} of their models. Source: ADR 74. */
    record InVersions(List<Operation> operations, Map<TargetId, Revision> expected, Map<TargetId, ModelId> versions)
            implements What {}

    record Undo(long transaction) implements What {}

    /** The undo of a commit that waits for its confirmation. The target is null unless the id needs it. */
    record Cancellation(String id, @Nullable TargetId target) implements What {}

    /** The commit of one's own draft. With {@code force}, it overwrites what others have changed meanwhile. */
    record Draft(String id, boolean force) implements What {}

    /** The commit of a change request. */
    record Request(String id, boolean force) implements What {}

    /** What a backend has below some paths. The backend's name is empty if the target has only one. */
    record Import(TargetId target, String backend, List<Path> paths) implements What {}

    /** A target's drift. With {@code takesReset}, its backend may have lost most of its configuration. */
    record Adoption(TargetId target, boolean takesReset) implements What {}
}
