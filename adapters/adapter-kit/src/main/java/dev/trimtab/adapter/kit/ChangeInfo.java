package dev.trimtab.adapter.kit;

import java.util.Optional;

/**
 * What the server says of the change that led to a configuration.
 *
 * @param transaction empty unless the backend {@linkplain Backend#wantsEachTransaction asks for it}, and for a repeated configuration
 * @param isUndo whether it takes a transaction back. An adopted object that leaves the configuration is then released, not deleted
 * @param isUnconfirmed whether it is undone unless somebody confirms it. A backend that
 *     {@linkplain EffectAnalyzer#defersEffects defers effects} destroys nothing until it gets a configuration without this mark
 */
public record ChangeInfo(Optional<TransactionInfo> transaction, boolean isUndo, boolean isUnconfirmed) {
    /** A change of which nothing is known. */
    public static final ChangeInfo NONE = new ChangeInfo(Optional.empty(), false, false);
}
