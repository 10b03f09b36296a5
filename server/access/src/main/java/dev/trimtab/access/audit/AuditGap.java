package dev.trimtab.access.audit;

import dev.trimtab.core.port.audit.AuditQuery;
import java.time.Instant;

/**
 * A time of which events are gone, or may be.
 *
 * @param node that had written them; empty if that is not known
 */
public record AuditGap(String node, Instant since, Instant until) {
    boolean concerns(AuditQuery query) {
        return !until.isBefore(query.since()) && since.isBefore(query.until());
    }
}
