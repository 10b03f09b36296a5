package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Body;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.api.rest.workflow.WorkflowJson;
import dev.trimtab.api.rest.workflow.WorkflowResource;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.runtime.Instance;
import io.javalin.http.Context;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** {@code /api/v1/rollouts}. */
public final class RolloutResource {
    private static final int LIMIT_MAX = 1000;

    private final Rollouts rollouts;

    public RolloutResource(Rollouts rollouts) {
        this.rollouts = rollouts;
    }

    /** The newest first, without their waves. */
    public void list(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("target", "deployment", "limit"));
        long limit = query.number("limit", 1, LIMIT_MAX, 100);
        List<Progress> found = rollouts.list(principal, query.text("target"), query.text("deployment"));
        ObjectNode body = Json.object().put("total", found.size());
        ArrayNode all = body.putArray("rollouts");
        found.stream().limit(limit).forEach(one -> all.add(summary(one)));
        WorkflowResource.answer(ctx, body);
    }

    public void start(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        Body body = Body.of(ctx, Set.of("target", "deployment", "version", "downgrade"));
        var request = new Rollouts.Request(
                body.requiredText("target"),
                body.requiredText("deployment"),
                body.requiredText("version"),
                body.truth("downgrade").orElse(false));
        String key = ctx.header("Idempotency-Key");
        Progress started = rollouts.start(principal, request, key == null || key.isEmpty() ? null : key)
                .orElseThrow(WorkflowResource::keyReused);
        RequestAudit.note(ctx, "instance " + started.instance().id());
        ctx.status(201)
                .header("Location", "/api/v1/rollouts/" + started.instance().id());
        answer(ctx, principal, started);
    }

    public void get(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        answer(ctx, principal, rollouts.require(principal, ctx.pathParam("id")));
    }

    public void pause(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        String reason = Body.of(ctx, Set.of("reason")).text("reason").orElse("");
        answer(ctx, principal, rollouts.pause(principal, ctx.pathParam("id"), reason));
    }

    public void resume(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        answer(ctx, principal, rollouts.resume(principal, ctx.pathParam("id")));
    }

    public void abort(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        Body body = Body.of(ctx, Set.of("reason", "goBack"));
        answer(
                ctx,
                principal,
                rollouts.abort(
                        principal,
                        ctx.pathParam("id"),
                        body.truth("goBack").orElse(true),
                        body.text("reason").orElse("")));
    }

    private void answer(Context ctx, Principal principal, Progress progress) {
        ObjectNode json = summary(progress);
        ArrayNode waves = json.putArray("waves");
        for (Progress.Wave wave : rollouts.waves(principal, progress)) {
            ArrayNode clusters = waves.addObject()
                    .put("name", wave.name())
                    .put("status", text(wave.status()))
                    .putArray("clusters");
            wave.clusters().forEach(member -> write(member, clusters.addObject()));
        }
        WorkflowResource.answer(ctx, json);
    }

    private static ObjectNode summary(Progress progress) {
        Instance instance = progress.instance();
        ObjectNode json = Json.object().put("id", instance.id());
        List.of("target", "deployment", "version").forEach(name -> json.put(name, progress.requested(name)));
        json.put("status", text(progress.status()))
                .put("by", instance.by())
                .put("started", instance.started().toString());
        if (instance.ended() != null) {
            json.put("ended", instance.ended().toString());
        }
        json.put("wave", progress.rollout().map(Rollout::wave).orElse(0))
                .put(
                        "waveCount",
                        progress.rollout()
                                .map(rollout -> rollout.waves().size())
                                .orElse(0));
        progress.rollout().ifPresent(rollout -> json.put("fromVersion", rollout.from()));
        progress.message().ifPresent(message -> json.put("message", message));
        State.Pending pending = instance.state().pending();
        if (pending != null && instance.state().status() == State.Status.RUNNING) {
            json.set("waiting", WorkflowJson.waiting(pending, instance));
        }
        Instance.Pause pause = instance.pause();
        if (pause != null) {
            json.putObject("pause")
                    .put("by", pause.by())
                    .put("reason", pause.reason())
                    .put("since", pause.since().toString());
        }
        return json;
    }

    private static void write(Progress.Member member, ObjectNode json) {
        json.put("name", member.name()).put("standing", text(member.standing()));
        Cluster live = member.live();
        if (live != null) {
            json.put("wantedVersion", live.wanted()).put("health", live.health());
            if (!live.running().isEmpty()) {
                json.put("runningVersion", live.running());
            }
        }
        if (!member.message().isEmpty()) {
            json.put("message", member.message());
        }
    }

    private static String text(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
