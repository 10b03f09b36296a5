package dev.trimtab.feature.services.render;

import com.google.common.collect.Streams;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.candidate.Renderer;
import dev.trimtab.core.candidate.TargetDraft;
import dev.trimtab.core.candidate.Workspace;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.records.PriorValues;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * What a command itself does to a target, before services add their output.
 *
 * @param before equal to {@code after} if the target is new or is migrated
 * @param written whether the command names a node
 * @param removals see {@link Removals}
 * @param prior what the device had before services, if the command changes the target by replacing all of it, as an import does; otherwise empty
 */
record HandChange(
        Command command,
        LoadedModel model,
        NormalizedNode before,
        NormalizedNode after,
        List<Edit> edits,
        List<Path> namedPaths,
        Predicate<YangInstanceIdentifier> written,
        boolean isMigration,
        Undone undone,
        List<Undone> removals,
        Returns returns,
        TargetId target,
        Map<NodeKey, PriorValues.Saved> prior) {

    static HandChange of(Workspace workspace, TargetId target, Returns returns, RecordStore store) {
        TargetDraft draft = workspace.draft(target);
        Renderer.Configuration after = draft.after();
        Renderer.Configuration before = workspace.before(target).orElse(after);
        boolean isMigration = !before.served().equals(after.served());
        boolean replacesAll = !draft.edits().isEmpty()
                && workspace.command().operations().stream()
                        .anyMatch(one -> one instanceof Operation.Replace
                                && one.target().equals(target)
                                && one.path().isRoot());
        return new HandChange(
                workspace.command(),
                after.served().model(),
                isMigration ? after.root() : before.root(),
                after.root(),
                draft.edits(),
                draft.namedPaths(),
                draft.written(),
                isMigration,
                new Undone(
                        after.served().model(),
                        workspace.command().provenance().undone().get(target)),
                returns.removals().stream()
                        .map(one ->
                                new Undone(after.served().model(), one.targets().get(target)))
                        .toList(),
                returns,
                target,
                replacesAll ? PriorValues.of(store, target) : Map.of());
    }

    /** Git's files and the server's own undos speak only of people's values. What they delete stays while a service claims it. */
    boolean withdraws() {
        return command.is(Trait.FROM_FILES) || command.is(Trait.AUTOMATIC);
    }

    /** What a file in Git has is a person's claim. A client that writes back what it has read claims nothing. */
    boolean claims(Slot slot) {
        return command.is(Trait.FROM_FILES) && written.test(slot.at().id());
    }

    /** An undo writes only what people had. */
    boolean bringsBack(Slot slot) {
        return command.is(Trait.UNDO)
                && slot.valueIn(after) != null
                && !Objects.equals(slot.valueIn(after), slot.valueIn(before));
    }

    /** What a device had before a service wanted the same is shared, as if it had been imported first. */
    boolean imports(Slot slot) {
        PriorValues.Saved saved = prior.get(slot.key());
        String value = slot.valueIn(after);
        return saved != null
                && value != null
                && value.equals(slot.valueIn(before))
                && (!slot.isLeaf() || saved.json().equals(slot.json(value)));
    }

    /** Whether a person sets this very leaf, and not something around it. */
    boolean sets(Slot slot) {
        return slot.isLeaf()
                && !restores()
                && written.test(slot.at().id())
                && namedPaths.contains(slot.at().path());
    }

    /** Whether it ends the override of the nodes that it names. */
    boolean restores() {
        return command.is(Trait.RESTORES_RENDERED);
    }

    /** Where it may concern claims. */
    Stream<Path> places() {
        if (isMigration) {
            return Stream.of(Path.ROOT);
        }
        boolean byName = restores() || command.is(Trait.FROM_FILES);
        return Streams.concat(
                edits.stream().map(Edit::path),
                byName ? namedPaths.stream() : Stream.empty(),
                prior.keySet().stream().map(NodeKey::path),
                undone.shared());
    }
}
