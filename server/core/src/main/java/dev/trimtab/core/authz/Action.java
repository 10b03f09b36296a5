package dev.trimtab.core.authz;

/** An action of a principal on a target. */
public enum Action {
    READ,
    WRITE,
    SUBSCRIBE,
    ROLLBACK,
    ADMIN,
    /** See who did what, and who may do what; asked about the target {@code system} only. */
    AUDIT,
    /** See the values of secrets, where they may be read at all. */
    REVEAL,
    /** Call YANG actions and RPCs; asked about the path of the action, such as {@code /site[site-id=a]/restart}. */
    CALL,
    /** Have writes become proposals, which somebody with {@link #WRITE} commits. See {@link Authorizer#effective}. */
    PROPOSE,
    /** Take over or import the objects that somebody else has made at an adapter's systems. */
    TAKE_OVER,
    /** Read a device's own text in the archive, with all of its secrets; asked about the whole target. */
    READ_TEXT
}
