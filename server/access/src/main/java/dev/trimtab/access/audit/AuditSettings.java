package dev.trimtab.access.audit;

/**
 * The retention of the audit log.
 *
 * @param days how long; {@code audit-days}, default 365
 * @param bytes how much, without the refusals; {@code audit-mebibytes}, default 1,024 MiB
 */
public record AuditSettings(int days, long bytes) {
    /** Refusals have room of their own, half as much, and each day has its share of that. */
    long refusalBytesADay() {
        return bytes / 2 / days;
    }
}
