package dev.trimtab.api.rest.identity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.audit.AuditLog;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.port.audit.AuditQuery;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Who did what: {@code /api/v1/audit}. */
public record AuditResource(AuditLog audit) {
    private static final int LIMIT_DEFAULT = 50;

    /** The newest first; {@code next} is the value of {@code before} that gives the next page, and is absent on the last. */
    public void list(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("limit", "before", "user", "action", "outcome", "text", "since", "until"));
        AuditLog.Page page = audit.page(
                principal,
                new AuditQuery(
                        query.number("before", 1, Long.MAX_VALUE, Long.MAX_VALUE),
                        (int) query.number("limit", 1, AuditQuery.LIMIT_MAX, LIMIT_DEFAULT),
                        Objects.requireNonNullElse(query.text("user"), ""),
                        word(query, "action", AuditEvent.Action.values()),
                        word(query, "outcome", AuditEvent.Outcome.values()),
                        Objects.requireNonNullElse(query.text("text"), ""),
                        query.time("since", Instant.MIN),
                        query.time("until", Instant.MAX)));
        ObjectNode body = Json.object();
        body.putArray("events").addAll(page.events());
        page.next().ifPresent(next -> body.put("next", next));
        if (!page.unreachable().isEmpty()) {
            page.unreachable().forEach(body.putArray("unreachable")::add);
        }
        page.missing()
                .forEach(gap -> body.withArray("missing")
                        .addObject()
                        .put("node", gap.node())
                        .put("since", gap.since().toString())
                        .put("until", gap.until().toString()));
        SessionResource.answer(ctx, body);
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
