package dev.trimtab.southbound.plan.shared;

/** What the delete of an entry does if others have values in that entry. */
public enum Removal {
    /** The entry is Trimtab's, and goes with the values of others. */
    WHOLE,
    /** The entry stays, as it was before the undone change or the deleted service. */
    OF_OUR_VALUES,
    /** The entry is that of others and stays, although a user has deleted it. Only our values go. */
    IN_VAIN
}
