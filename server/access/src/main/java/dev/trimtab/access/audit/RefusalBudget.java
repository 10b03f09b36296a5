package dev.trimtab.access.audit;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.port.audit.AuditEvent;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Bounds the room that refusals take in a day. Those beyond the bound are counted by user and address, and one event tells of them all. One user
 * at one address gets a quarter of the room, so that a flood does not hide the refusals of others. Not thread-safe.
 */
final class RefusalBudget {
    private static final int SHARES = 4;
    private static final int SOURCES_MAX = 1000;
    private static final String OTHERS = "others";

    private final long bytesADay;
    private final Map<String, Long> usedBy = new HashMap<>();
    private final Map<String, Integer> counted = new HashMap<>();
    private long used;
    private LocalDate day = LocalDate.MIN;

    RefusalBudget(long bytesADay) {
        this.bytesADay = bytesADay;
    }

    static boolean isRefusal(AuditEvent event) {
        return event.outcome() == AuditEvent.Outcome.DENIED || event.outcome() == AuditEvent.Outcome.FAILED;
    }

    private static String source(AuditEvent event) {
        Principal who = event.principal();
        String address = who.origin().address();
        return (who.subject().isEmpty() ? "an unknown user" : who.subject())
                + (address.isEmpty() ? "" : " at " + address);
    }

    /** Whether a refusal gets a line of its own; otherwise it is counted. */
    boolean admits(Instant time, AuditEvent refusal) {
        LocalDate today = LocalDate.ofInstant(time, ZoneOffset.UTC);
        if (today.isAfter(day)) {
            day = today;
            used = 0;
            usedBy.clear();
        }
        String source = source(refusal);
        if (used < bytesADay && usedBy.getOrDefault(source, 0L) < bytesADay / SHARES) {
            return true;
        }
        counted.merge(counted.size() < SOURCES_MAX || counted.containsKey(source) ? source : OTHERS, 1, Integer::sum);
        return false;
    }

    void written(AuditEvent refusal, AuditLine line) {
        long bytes = line.text().getBytes(StandardCharsets.UTF_8).length;
        used += bytes;
        usedBy.merge(source(refusal), bytes, Long::sum);
    }

    /** The event that tells of what was counted since the last one, the largest numbers first; empty if nothing was. */
    Optional<AuditEvent> summary() {
        if (counted.isEmpty()) {
            return Optional.empty();
        }
        List<String> what = counted.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .limit(AuditEvent.WHAT_MAX)
                .map(source -> source.getValue() + " more refusals of " + source.getKey())
                .toList();
        long count = counted.values().stream().mapToLong(Integer::longValue).sum();
        counted.clear();
        return Optional.of(new AuditEvent(
                new Principal("", Set.of(), ""),
                AuditEvent.Action.ADMINISTER,
                what,
                (int) Math.min(count, Integer.MAX_VALUE),
                AuditEvent.Outcome.DENIED,
                0));
    }
}
