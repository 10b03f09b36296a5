package dev.trimtab.api.rest.identity;

import static dev.trimtab.api.rest.http.Dtos.each;
import static dev.trimtab.api.rest.http.Dtos.nullIfEmpty;
import static dev.trimtab.api.rest.http.Dtos.nullIfZero;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.access.audit.AuditLog;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.contract.Wire;
import dev.trimtab.contract.identity.AuditGapDto;
import dev.trimtab.contract.identity.AuditPageDto;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.port.audit.AuditQuery;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Who did what: {@code /api/v1/audit}. */
public record AuditResource(AuditLog audit) {
    private static final int LIMIT_DEFAULT = 50;

    /** The newest first; {@code next} is the value of {@code before} that gives the next page, and is absent on the last. */
    public JsonNode list(Call<?> call) {
        Query query = call.query();
        AuditLog.Page page = audit.page(
                call.principal(),
                new AuditQuery(
                        query.number("before", 1, Long.MAX_VALUE, Long.MAX_VALUE),
                        (int) query.number("limit", 1, AuditQuery.LIMIT_MAX, LIMIT_DEFAULT),
                        query.text("user", ""),
                        word(query, "action", AuditEvent.Action.values()),
                        word(query, "outcome", AuditEvent.Outcome.values()),
                        query.text("text", ""),
                        query.time("since", Instant.MIN),
                        query.time("until", Instant.MAX)));
        var answer = new AuditPageDto(
                List.of(),
                nullIfZero(page.next().orElse(0)),
                nullIfEmpty(page.unreachable()),
                nullIfEmpty(each(page.missing(), gap -> new AuditGapDto(gap.node(), gap.since(), gap.until()))));
        return answer.toJson()
                .set("events", Wire.write(page.events())); // as they are stored, since their hashes cover them
    }

    private static <E extends Enum<E>> Optional<E> word(Query query, String name, E[] known) {
        String text = query.text(name);
        if (text == null) {
            return Optional.empty();
        }
        return Optional.of(Arrays.stream(known)
                .filter(each -> AuditEvent.word(each).equals(text))
                .findFirst()
                .orElseThrow(() -> Json.malformed("query parameter '" + name + "' is '" + text + "'; known are "
                        + Arrays.stream(known).map(AuditEvent::word).toList())));
    }
}
