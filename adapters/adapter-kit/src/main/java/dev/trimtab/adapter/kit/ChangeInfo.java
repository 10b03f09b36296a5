package dev.trimtab.adapter.kit;

import java.util.Optional;

/**
 * What the server says of the change that led to a configuration.
 *
 * @param transaction empty unless the backend {@linkplain Backend#wantsEachTransaction asks for it}, and for a repeated configuration
 * @param isUndo whether it takes a transaction back. An adopted object that leaves the configuration is then released, not deleted
 * @param isUnconfirmed whether it is undone unless somebody confirms it. A backend that
 *     {@linkplain EffectAnalyzer#defersEffects defers effects} destroys nothing until it gets a configuration without this mark
 * @param revision the target's revision that the configuration is; 0 if the server does not say
 */
public record ChangeInfo(Optional<TransactionInfo> transaction, boolean isUndo, boolean isUnconfirmed, long revision) {
    /** A change of which nothing is known. */
    public static final ChangeInfo NONE = new ChangeInfo(Optional.empty(), false, false);

    /** A change without a revision. */
    public ChangeInfo(Optional<TransactionInfo> transaction, boolean isUndo, boolean isUnconfirmed) {
        this(transaction, isUndo, isUnconfirmed, 0);
    }
}
