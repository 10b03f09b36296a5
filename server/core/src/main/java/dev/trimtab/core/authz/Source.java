package dev.trimtab.core.authz;

/** Where a command comes from. Only the server sets it; {@code Check} has the table of what each is exempt from. */
public enum Source {
    /** A person or a program, through any edge. */
    CLIENT,
    WORKFLOW,
    /** A followed commit, a latched value, or a recovery from a repository. */
    GIT,
    /** The plugin folder, and values that are adopted from a backend. */
    SERVER,
    /** Restores the values of services at the paths that it names, when their override has ended. */
    SERVICE,
    /** Pauses a loop, disables a workflow or removes an account, and does nothing else. */
    STOP,
    /** The server takes back a transaction that a backend refused, as was agreed when it was made. */
    REFUSAL_UNDO,
    /** The server takes back a commit that was not confirmed. The commit may have taken away what would allow that. */
    PENDING_UNDO,
    /** Gives stored values their canonical form, which changes no value. */
    UPGRADE
}
