package dev.trimtab.southbound.netconf.data;

/**
 * How edits are written for a device.
 *
 * @param usesRemove whether it has the operation {@code remove}
 * @param removesHidden whether a node is removed although a read does not show it
 */
public record EditStyle(boolean usesRemove, boolean removesHidden, Move move) {
    /** How an entry gets to the end of its ordered list. */
    public enum Move {
        /** A first edit deletes it, and a second adds it. Atomic only in a candidate. */
        TWO_EDITS,
        /** With the attribute {@code insert}. */
        INSERT,
        /** One edit deletes and adds it. */
        ONE_EDIT
    }
}
