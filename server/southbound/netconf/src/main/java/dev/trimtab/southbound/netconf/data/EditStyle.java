package dev.trimtab.southbound.netconf.data;

/**
 * How edits are written for a device.
 *
 */
public record EditStyle(Removal removal, Hidden hidden, Move move) {
    /** Where a node is removed although a read does not show it. */
    public enum Hidden {
        NOWHERE,
        IN_SHOWN_ENTRIES,
        /** Also in an entry that is not shown, with the default operation {@code none}. */
        EVERYWHERE
    }

    /** How a node is deleted. */
    public enum Removal {
        /** With the operation {@code remove}. A leaf has its value: some devices check the type even here. */
        REMOVE,
        /** The same with {@code delete}. */
        DELETE,
        /** With {@code delete}, and a leaf is an empty element. */
        DELETE_EMPTY
    }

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
