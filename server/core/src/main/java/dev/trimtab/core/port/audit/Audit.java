package dev.trimtab.core.port.audit;

/** Keeps what happened. Thread-safe, and quick: a change must not wait for it. */
@FunctionalInterface
public interface Audit {
    /** Keeps nothing. */
    Audit NONE = _ -> {};

    void record(AuditEvent event);
}
