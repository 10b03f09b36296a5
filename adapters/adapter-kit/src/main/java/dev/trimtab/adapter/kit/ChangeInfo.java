package dev.trimtab.adapter.kit;

import java.util.stream.Collectors;
import java.util.List;
import dev.trimtab.model.Path;
import java.util.Optional;
import java.util.Set;

/**
 * What the server says of the change that led to a configuration.
 *
 * @param transaction empty unless the backend {@linkplain Backend#wantsEachTransaction asks for it}, and for a repeated configuration
 * @param isUndo whether it takes a transaction back. An adopted object that leaves the configuration is then released, not deleted
 * @param isUnconfirmed whether it is undone unless somebody confirms it. A backend that
 *     {@linkplain EffectAnalyzer#defersEffects defers effects} destroys nothing until it gets a configuration without this mark
 * @param revision the target's revision that the configuration is; 0 if the server does not say
 * @param deleted with an undo, the nodes that other transactions have deleted on the way. Their objects are deleted
 * @param reportsDrift whether drift is corrected only after {@link Backend#prepareCorrection} from now on
 * @param undoesImport whether it only takes back an import. Objects are then left as they are, whoever has made them
 * @param takesOver the {@linkplain DestructiveEffect#objects objects} of others that somebody has allowed it to take over
 */
public record ChangeInfo(
        Optional<TransactionInfo> transaction,
        boolean isUndo,
        boolean isUnconfirmed,
        long revision,
        Set<Path> deleted,
        boolean reportsDrift,
        boolean undoesImport,
        Set<String> takesOver) {
    /** A change of which nothing is known. */
    public static final ChangeInfo NONE = new ChangeInfo(Optional.empty(), false, false);

    /** A change without a revision. */
    public ChangeInfo(Optional<TransactionInfo> transaction, boolean isUndo, boolean isUnconfirmed) {
        this(transaction, isUndo, isUnconfirmed, 0);
    }

    /** A change of a target whose drift is corrected. */
    public ChangeInfo(Optional<TransactionInfo> transaction, boolean isUndo, boolean isUnconfirmed, long revision) {
        this(transaction, isUndo, isUnconfirmed, revision, Set.of(), false, false);
    }

    /** A change that may take nothing over. */
    public ChangeInfo(
            Optional<TransactionInfo> transaction,
            boolean isUndo,
            boolean isUnconfirmed,
            long revision,
            Set<Path> deleted,
            boolean reportsDrift,
            boolean undoesImport) {
        this(transaction, isUndo, isUnconfirmed, revision, deleted, reportsDrift, undoesImport, Set.of());
    }

    /** Returns this change with consent to the take-overs among some effects. */
    public ChangeInfo takingOver(List<DestructiveEffect> effects) {
        Set<String> objects = effects.stream()
                .filter(one -> one.kind() == DestructiveEffect.Kind.TAKE_OVER
                        || one.kind() == DestructiveEffect.Kind.UNKNOWN)
                .flatMap(one -> one.objects().stream())
                .collect(Collectors.toSet());
        return new ChangeInfo(transaction, isUndo, isUnconfirmed, revision, deleted, reportsDrift, undoesImport, objects);
    }

    /** Whether an undo is why the objects of a node have left the configuration, if they have. */
    public boolean isUndoAt(Path node) {
        return isUndo && !deleted.contains(node) && (node.isRoot() || isUndoAt(node.parent()));
    }
}
