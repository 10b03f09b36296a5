package dev.trimtab.feature.telemetry;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.LeafValues;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.feature.telemetry.dial.Dials;
import dev.trimtab.model.Path;
import io.javalin.http.Context;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Measurements with their age, and their past: {@code /api/v1/targets/{target}/dials}. */
record DialResource(ReadService reads, Dials dials) {
    private static final int LISTED_MAX = 10_000;
    private static final int MINUTES_MAX = 7 * 24 * 60;

    void list(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("path", "lists"));
        VisibleTarget target = target(ctx, principal);
        Path place = query.text("path") == null
                ? Path.ROOT
                : target.resolve(query.path("path")).path();
        List<Dials.Measurement> found = dials.below(target, place, query.truth("lists", true))
                .limit(LISTED_MAX + 1)
                .toList();
        ObjectNode body = Json.object().put("more", found.size() > LISTED_MAX);
        ArrayNode list = body.putArray("dials");
        Instant now = Instant.now();
        found.stream()
                .limit(LISTED_MAX)
                .sorted(Comparator.comparing(one -> one.path().toString()))
                .forEach(one -> list.add(json(one, now)));
        SessionResource.answer(ctx, body);
    }

    private static ObjectNode json(Dials.Measurement one, Instant now) {
        ObjectNode json = Json.object()
                .put("dial", one.dial())
                .put("path", one.path().toString())
                .put("status", one.status().name().toLowerCase(Locale.ROOT));
        one.leaf().type().definition().getUnits().ifPresent(units -> json.put("units", units));
        if (!one.error().isEmpty()) {
            json.put("error", one.error());
        }
        String value = one.value();
        if (value != null) {
            json.putRawValue("value", new RawValue(value)) // a number or a boolean
                    .put("time", one.time().truncatedTo(ChronoUnit.MILLIS).toString())
                    .put(
                            "age",
                            BigDecimal.valueOf(
                                    Math.max(
                                            0, Duration.between(one.time(), now).toMillis()),
                                    3));
        }
        LeafValues.Found setting = one.setting();
        if (setting != null) {
            json.putObject("setting").put("path", setting.path().toString()).put("value", setting.text());
        }
        return json;
    }

    void history(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("path", "minutes"));
        VisibleTarget target = target(ctx, principal);
        Path leaf = target.resolve(query.path("path")).path();
        Duration span = Duration.ofMinutes(query.number("minutes", 1, MINUTES_MAX, 60));
        ObjectNode body = Json.object().put("path", leaf.toString());
        ArrayNode points = body.putArray("points");
        dials.history(target, leaf, span)
                .forEach(point ->
                        points.addObject().put("time", point.time().toString()).put("value", point.value()));
        SessionResource.answer(ctx, body);
    }

    private VisibleTarget target(Context ctx, Principal principal) {
        return reads.read(principal, Action.READ, ModelRequest.target(ctx.pathParam("target")));
    }
}
