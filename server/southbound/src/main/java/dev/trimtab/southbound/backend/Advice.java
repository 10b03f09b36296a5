package dev.trimtab.southbound.backend;

/** A way out of a refusal, a hold or drift, which its message words for people. The exhaustive check follows each, and demands that it helps. */
public enum Advice {
    /** The server tries again by itself, and the backend may take the change then. */
    WAIT,
    UNDO,
    CORRECT,
    ADOPT,
    IMPORT
}
