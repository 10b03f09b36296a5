package dev.trimtab.feature.gitops.rest;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Body;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.feature.gitops.authority.Authority;
import dev.trimtab.feature.gitops.authority.Overrides;
import dev.trimtab.feature.gitops.control.GitOps;
import dev.trimtab.feature.gitops.files.Layout;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import io.javalin.http.Context;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** {@code /api/v1/targets/{target}/authority}, and its overrides. */
public record AuthorityResource(GitOps gitOps, ReadService reads) {
    private static final int VALUES_MAX = 10_000;
    private static final JsonWriter.Options WITH_DEFAULTS = new JsonWriter.Options(false, true, Content.CONFIG, 0);

    /** The rules and overrides that touch a path, and the owner of each value at or below it. */
    public void get(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("path", "limit"));
        TargetId target = PlanResource.target(ctx.pathParam("target"));
        VisibleTarget visible = reads.read(principal, Action.READ, target);
        Path path = query.text("path") == null ? Path.ROOT : query.path("path");
        long limit = query.number("limit", 0, VALUES_MAX, VALUES_MAX);
        Authority authority = gitOps.authority(target);
        ObjectNode body = Json.object();
        authority
                .repository()
                .ifPresent(one -> body.putObject("repository")
                        .put("name", one.name())
                        .put("url", one.url())
                        .put("branch", one.branch())
                        .put("proposes", one.follow() != null && one.follow().proposes()));
        ArrayNode rules = body.putArray("rules");
        authority.rules().stream()
                .filter(rule -> rule.place().touches(path)
                        && (rule.place().path().isRoot()
                                || visible.visibility().visible(rule.place().path())))
                .forEach(rule -> rules.addObject()
                        .put("name", rule.name())
                        .put("path", rule.place().toString())
                        .put("owner", rule.owner().text())
                        .put("latched", rule.latch() != null));
        ArrayNode overrides = body.putArray("overrides");
        authority.overrides().stream()
                .filter(one -> one.place().touches(path)
                        && (one.place().path().isRoot()
                                || visible.visibility().visible(one.place().path())))
                .forEach(one -> overrides.add(one.json()));
        ArrayNode values = body.putArray("values");
        body.put("more", false);
        for (Match match : limit == 0 ? List.<Match>of() : visible.find(path, Content.CONFIG, true)) {
            visible.leaves(match, WITH_DEFAULTS, (leaf, _, value) -> {
                if (values.size() < limit) {
                    value(
                            authority,
                            visible,
                            leaf,
                            values.addObject().put("path", leaf.toString()).put("value", text(value)));
                } else {
                    body.put("more", true);
                }
            });
        }
        SessionResource.answer(ctx, body);
    }

    private static void value(Authority authority, VisibleTarget visible, Path leaf, ObjectNode json) {
        Authority.Rule rule = authority.at(leaf);
        json.put("owner", rule.owner().text());
        if (!rule.name().isEmpty()) {
            json.put("rule", rule.name());
        }
        authority
                .repository()
                .ifPresent(one -> json.put(
                        "file",
                        one.file(
                                visible.view().snapshot().target(),
                                Layout.file(visible.model().root(), leaf))));
        authority
                .override(leaf)
                .ifPresent(one -> json.put("overriddenUntil", one.until().toString()));
    }

    private static String text(Value value) {
        return switch (value) {
            case Value.Text(String text) -> text;
            case Value.Int(long number) -> Long.toString(number);
            case Value.Uint(long number) -> Long.toUnsignedString(number);
            case Value.Bool(boolean truth) -> Boolean.toString(truth);
            case Value.Binary(byte[] bytes) -> Base64.getEncoder().encodeToString(bytes);
            case Value.Floating(double number) -> Double.toString(number);
            case Value.Decimal(BigDecimal number) -> number.toPlainString();
            case Value.Sequence(List<Value> elements) ->
                elements.stream().map(AuthorityResource::text).collect(Collectors.joining(", "));
            case Value.Json(byte[] json, boolean _) -> new String(json, StandardCharsets.UTF_8);
        };
    }

    public void override(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        Body body = Body.of(ctx, Set.of("path", "reason", "seconds"));
        Overrides.Entry entry = gitOps.override(
                principal,
                PlanResource.target(ctx.pathParam("target")),
                Query.path("path", body.text("path").orElse("/")),
                body.text("reason").orElse(""),
                Duration.ofSeconds(body.number("seconds").orElse(0)));
        RequestAudit.note(ctx, entry.place() + " until " + entry.until() + ": " + entry.reason());
        SessionResource.answer(ctx.status(201), entry.json());
    }

    public void endOverride(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("path"));
        gitOps.endOverride(
                principal,
                PlanResource.target(ctx.pathParam("target")),
                query.text("path") == null ? Path.ROOT : query.path("path"));
        ctx.status(204);
    }
}
