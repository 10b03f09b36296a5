package dev.trimtab.feature.rollouts;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;
import static dev.trimtab.contract.Dtos.word;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ListMultimap;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.transaction.TransactionRequest;
import dev.trimtab.api.rest.transaction.TransactionResource;
import dev.trimtab.api.rest.workflow.WorkflowJson;
import dev.trimtab.changes.Answer;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.Deferral;
import dev.trimtab.changes.How;
import dev.trimtab.changes.Options;
import dev.trimtab.contract.rollouts.NewRolloutDto;
import dev.trimtab.contract.rollouts.NewTemplateRolloutDto;
import dev.trimtab.contract.rollouts.PlannedWaveDto;
import dev.trimtab.contract.rollouts.RolloutAbortDto;
import dev.trimtab.contract.rollouts.RolloutClusterDto;
import dev.trimtab.contract.rollouts.RolloutDto;
import dev.trimtab.contract.rollouts.RolloutListDto;
import dev.trimtab.contract.rollouts.RolloutMoveDto;
import dev.trimtab.contract.rollouts.RolloutPauseDto;
import dev.trimtab.contract.rollouts.RolloutPreviewDto;
import dev.trimtab.contract.rollouts.RolloutUndoDto;
import dev.trimtab.contract.rollouts.RolloutUndoPreviewDto;
import dev.trimtab.contract.rollouts.RolloutWaveDto;
import dev.trimtab.contract.rollouts.RolloutsApi;
import dev.trimtab.contract.rollouts.VerificationDto;
import dev.trimtab.contract.workflows.ReasonDto;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Terms;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.InstanceStarter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code /api/v1/rollouts}. */
record RolloutResource(
        Rollouts rollouts,
        Orders orders,
        Undos undos,
        HealthChecks checks,
        ScheduleResource times,
        DeferredRollouts deferred,
        RestApi api) {
    private static final int LIMIT_MAX = 1000;

    /** The newest first, without their waves. */
    public RolloutListDto list(Call<?> call) {
        Query query = call.query();
        long limit = query.number("limit", 1, LIMIT_MAX, 100);
        List<Progress> found = rollouts.list(call.principal(), query.text("target"), query.text("deployment"));
        ListMultimap<String, Progress> undone = undos.byRollout();
        return new RolloutListDto(
                found.size(),
                found.stream()
                        .limit(limit)
                        .map(one -> summary(one, undone.get(one.instance().id())))
                        .toList());
    }

    public RolloutDto start(Call<NewRolloutDto> call) {
        NewRolloutDto body = call.body();
        var request = new Rollouts.Request(body.target(), body.deployment(), body.version(), body.downgradeOr(false));
        Principal author = call.principal();
        Schedule.Time time = times.schedules()
                .time(WriteOptions.choices(call.query(), null).start())
                .orElse(null);
        if (time == null) {
            return started(call, rollouts.start(author, request, key(call), consent(call)));
        }
        String key =
                Objects.requireNonNullElseGet(key(call), () -> UUID.randomUUID().toString());
        Consumer<CommitResult> scheduling = tried -> times.schedules()
                .store(
                        InstanceStarter.keyedId(author, key),
                        time,
                        Order.Author.of(author, consent(call)),
                        rollouts.deployment(author, request.target(), request.deployment())
                                .policy(),
                        tried);
        return started(
                call,
                rollouts.start(author, request, key, consent(call), Map.of(Progress.HAS_SCHEDULE, true), scheduling));
    }

    public RolloutDto startChange(Call<?> call) {
        Answer answer = inWaves(call, false);
        return started(
                        call,
                        rollouts.require(call.principal(), answer.handedOver().orElseThrow()))
                .withWarnings(nullIfEmpty(answer.warnings()));
    }

    public RolloutPreviewDto previewChange(Call<?> call) {
        Answer answer = inWaves(call, true);
        Deferral plan = Objects.requireNonNullElse(answer.deferral(), Deferral.NONE);
        Stream<String> unrestorable = answer.result().effects().stream()
                .filter(effect -> effect.kind() == DestructiveEffect.Kind.NO_UNDO)
                .map(effect -> effect.target() + ": " + effect.text());
        return new RolloutPreviewDto(
                        each(plan.waves(), wave -> new PlannedWaveDto(wave.name(), wave.targets())),
                        Stream.concat(plan.warnings().stream(), unrestorable).toList())
                .withWatched(nullIfEmpty(plan.watched()))
                .withUnwatched(nullIfEmpty(plan.unwatched()));
    }

    private Answer inWaves(Call<?> call, boolean isDryRun) {
        var request = TransactionRequest.of(call.ctx(), orders.kernel().transactions()::checkCount, null);
        Terms terms = WriteOptions.terms(call.ctx(), call.query()).orCommented(request.comment());
        var change = new Change(call.principal(), request.what(), Options.of(terms, how(call, request.verify())));
        return request.explaining(() -> api.changes().make(isDryRun ? change.asDryRun() : change));
    }

    private static How.Deferred how(Call<?> call, @Nullable JsonNode verify) {
        Query query = call.query();
        return WriteOptions.choices(query, verify)
                .inWaves(query.text("policy", ""), query.text("waves", ""), WriteOptions.request(call.ctx(), query));
    }

    public VerificationDto verification(Call<?> call) {
        return checks.require(call.principal(), TransactionResource.index(call));
    }

    private static List<PlannedWaveDto> planned(List<Rollout.Wave> waves) {
        return each(waves, wave -> new PlannedWaveDto(wave.name(), wave.clusters()));
    }

    public RolloutDto startTemplate(Call<NewTemplateRolloutDto> call) {
        NewTemplateRolloutDto body = call.largeBody();
        var template = new Order.Template(body.service(), body.template());
        Principal author = call.principal();
        Terms terms = WriteOptions.terms(call.ctx(), call.query());
        How.Deferred how = how(call, null);
        Supplier<Order> ordering = () -> deferred.divided(
                author,
                orders.ofTemplate(author, template, call.query().text("policy", ""), terms.comment(), consent(call)),
                how);
        return started(call, deferred.start(author, terms, how, ordering));
    }

    public RolloutDto move(Call<RolloutMoveDto> call) {
        return whole(call, times.move(call, consent(call)));
    }

    private Consent consent(Call<?> call) {
        return deferred.consent(call.principal(), WriteOptions.consent(call.query()));
    }

    private static @Nullable String key(Call<?> call) {
        String key = call.ctx().header("Idempotency-Key");
        return key == null ? null : nullIfEmpty(key);
    }

    private RolloutDto started(Call<?> call, Optional<Progress> found) {
        return started(
                call, found.orElseThrow(() -> new Failure.KeyReused(String.valueOf(key(call)), 0).asException()));
    }

    private RolloutDto started(Call<?> call, Progress started) {
        RequestAudit.note(call.ctx(), "instance " + started.instance().id());
        call.ctx()
                .header(
                        "Location",
                        RolloutsApi.GET_ROLLOUT.url(started.instance().id()));
        return whole(call, started);
    }

    public RolloutDto get(Call<?> call) {
        return whole(call, rollouts.require(call.principal(), call.param("id")));
    }

    public RolloutDto pause(Call<ReasonDto> call) {
        String reason = call.body().reason();
        return whole(call, rollouts.pause(call.principal(), call.param("id"), reason));
    }

    public RolloutDto resume(Call<?> call) {
        return whole(call, rollouts.resume(call.principal(), call.param("id"), consent(call)));
    }

    public RolloutDto abort(Call<RolloutAbortDto> call) {
        RolloutAbortDto body = call.body();
        return whole(call, rollouts.abort(call.principal(), call.param("id"), body.goBackOr(true), body.reason()));
    }

    public RolloutDto undo(Call<?> call) {
        return started(
                call,
                undos.start(
                        call.principal(),
                        call.param("id"),
                        call.query().text("comment", ""),
                        key(call),
                        consent(call)));
    }

    public RolloutUndoPreviewDto previewUndo(Call<?> call) {
        Undos.Plan plan = undos.plan(call.principal(), call.param("id"));
        return new RolloutUndoPreviewDto(planned(plan.waves()), api.codec().preview(call.principal(), plan.tried()));
    }

    private RolloutDto whole(Call<?> call, Progress progress) {
        List<Progress> undone = undos.byRollout().get(progress.instance().id());
        Optional<Rollout> ofTargets =
                rollouts.whole(progress).rollout().filter(one -> one.goal().kind() != null);
        return summary(progress, undone)
                .withTransactions(nullIfEmpty(ofTargets.map(Rollout::own).orElse(List.of())))
                .withVerification(ofTargets
                        .flatMap(one -> checks.of(call.principal(), one))
                        .orElse(null))
                .withVerified(checks.verifies(progress.instance().id()) ? true : null)
                .withSoakEnds(progress.soakEnd().orElse(null))
                .withWaves(each(undos.waves(call.principal(), progress, undone), RolloutResource::wave));
    }

    private RolloutDto summary(Progress progress, List<Progress> undos) {
        Instance instance = progress.instance();
        Instance.Pause pause = instance.pause();
        return new RolloutDto(
                        instance.id(),
                        progress.requested("target"),
                        progress.requested("deployment"),
                        progress.requested("version"),
                        word(progress.status()),
                        instance.by(),
                        instance.started(),
                        progress.rollout().map(one -> one.position().wave()).orElse(0),
                        progress.rollout()
                                .map(one -> one.position().waves().size())
                                .orElse(0))
                .withEnded(instance.ended())
                .withSchedule(times.of(progress).orElse(null))
                .withUndoes(nullIfEmpty(progress.undoes()))
                .withPartial((!progress.undoes().isEmpty() && progress.hasUnreachedMembers()) ? true : null)
                .withUndo(undos.isEmpty() ? null : dto(undos.getLast()))
                .withTitle(progress.title())
                .withComment(instance.state().input().path("comment").textValue())
                .withKind(
                        progress.isOfBundle()
                                ? "bundle"
                                : instance.key().isEmpty() || !progress.undoes().isEmpty() ? "change" : "template")
                .withFromVersion(nullIfEmpty(
                        progress.rollout().map(one -> one.goal().from()).orElse("")))
                .withMessage(progress.message().orElse(null))
                .withWaiting(WorkflowJson.waiting(instance))
                .withPause(pause == null ? null : new RolloutPauseDto(pause.by(), pause.reason(), pause.since()));
    }

    private static RolloutUndoDto dto(Progress undo) {
        Instance instance = undo.instance();
        return new RolloutUndoDto(instance.id(), word(undo.status()), instance.by(), instance.started())
                .withPartial(undo.hasUnreachedMembers() ? true : null);
    }

    private static RolloutWaveDto wave(Progress.Wave wave) {
        return new RolloutWaveDto(wave.name(), word(wave.status()), each(wave.clusters(), RolloutResource::cluster));
    }

    private static RolloutClusterDto cluster(Progress.Row member) {
        var cluster = new RolloutClusterDto(member.name(), word(member.standing()))
                .withMessage(nullIfEmpty(member.message()));
        Cluster live = member.live();
        return live == null
                ? cluster
                : cluster.withWantedVersion(live.wanted())
                        .withHealth(live.health())
                        .withRunningVersion(nullIfEmpty(live.running()));
    }
}
