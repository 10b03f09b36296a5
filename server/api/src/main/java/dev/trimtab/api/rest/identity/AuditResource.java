package dev.trimtab.api.rest.identity;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;
import static dev.trimtab.contract.Dtos.nullIfZero;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.access.audit.AuditLog;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.CsvAnswer;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.contract.Wire;
import dev.trimtab.contract.identity.AuditGapDto;
import dev.trimtab.contract.identity.AuditPageDto;
import dev.trimtab.contract.table.AuditCsv;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.port.audit.AuditQuery;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.Selector;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Who did what: {@code /api/v1/audit}. */
public record AuditResource(AuditLog audit, ReadService reads, Models models) {
    private static final int LIMIT_DEFAULT = 50;

    /** Only a large change lists its targets. These are the places where the text of an event names one. */
    private static final String BEFORE_TARGET = String.join(
            "|",
            "^(?:create|update|replace|delete|allocate|require|read|call|correct|deliver) ",
            "^(?:destructive effect|\\w+ commit '.*') of ",
            "^[A-Z]+ /api/v1/(?:\\S+/)?targets/",
            "^[A-Z]+ /[^/]+/v\\d+\\.[^/]+/",
            " /system/targets/target\\[name=");

    private static final Pattern TARGET = Pattern.compile("(?=(?:" + BEFORE_TARGET + ")([a-z0-9.-]+))");

    /** The newest first; {@code next} is the value of {@code before} that gives the next page, and is absent on the last. */
    public void list(Call<?> call) {
        Query query = call.query();
        if (!CsvAnswer.isAsked(query)) {
            call.answer(page(call, query.number("before", 1, Long.MAX_VALUE, Long.MAX_VALUE), (int)
                    query.number("limit", 1, AuditQuery.LIMIT_MAX, LIMIT_DEFAULT)));
            return;
        }
        LongFunction<AuditPageDto> pages = before -> AuditPageDto.of(page(call, before, AuditQuery.LIMIT_MAX));
        CsvAnswer.send(
                call.ctx(),
                "audit",
                AuditCsv.HEADER,
                pages.apply(Long.MAX_VALUE),
                page -> Optional.ofNullable(page.next()).map(pages::apply),
                new AuditCsv()::lines);
    }

    private JsonNode page(Call<?> call, long before, int limit) {
        Query query = call.query();
        Set<String> targets = targets(call);
        AuditLog.Page page = read(call, before, targets.isEmpty() ? limit : AuditQuery.LIMIT_MAX);
        List<JsonNode> found = naming(targets, page);
        while (found.size() > limit) { // only the log knows the 'next' of an event, so a shorter page is read
            page = read(call, before, page.events().indexOf(found.get(limit)));
            found = naming(targets, page);
        }
        var answer = new AuditPageDto(
                List.of(),
                nullIfZero(page.next().orElse(0)),
                nullIfEmpty(page.unreachable()),
                nullIfEmpty(each(page.missing(), gap -> new AuditGapDto(gap.node(), gap.since(), gap.until()))));
        var secrets = AuditSecrets.of(models);
        List<JsonNode> events = found.stream()
                .flatMap(event -> secrets.masked(event, query.text("text", "")))
                .toList();
        return answer.toJson().set("events", Wire.write(events)); // as they are stored, since their hashes cover them
    }

    private AuditLog.Page read(Call<?> call, long before, int limit) {
        Query query = call.query();
        return audit.page(
                call.principal(),
                new AuditQuery(
                        before,
                        limit,
                        query.text("user", ""),
                        word(query, "action", AuditEvent.Action.values()),
                        word(query, "outcome", AuditEvent.Outcome.values()),
                        query.text("text", query.text("target", "")),
                        query.time("since", Instant.MIN),
                        query.time("until", Instant.MAX)));
    }

    /** Empty for any. A target that is named need not exist any more. */
    private Set<String> targets(Call<?> call) {
        String target = call.query().text("target");
        Optional<Selector> selector = call.query().selector();
        if (selector.isEmpty()) {
            return target == null ? Set.of() : Set.of(target);
        }
        if (target != null) {
            throw Json.malformed("'target' and 'selector' exclude each other");
        }
        return Set.copyOf(each(reads.select(call.principal(), selector.get()), TargetId::value));
    }

    private static List<JsonNode> naming(Set<String> targets, AuditLog.Page page) {
        return page.events().stream()
                .filter(event -> targets.isEmpty() || targetsOf(event).anyMatch(targets::contains))
                .toList();
    }

    static Stream<String> targetsOf(JsonNode event) {
        return Stream.concat(
                event.path("targets").valueStream().map(JsonNode::asText),
                event.path("what")
                        .valueStream()
                        .flatMap(text -> TARGET.matcher(text.asText()).results())
                        .map(match -> match.group(1)));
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
