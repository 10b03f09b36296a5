package dev.trimtab.feature.rollouts;

import static dev.trimtab.api.rest.http.Dtos.each;
import static dev.trimtab.api.rest.http.Dtos.nullIfEmpty;
import static dev.trimtab.api.rest.http.Dtos.word;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Streams;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.transaction.TransactionJson;
import dev.trimtab.api.rest.transaction.TransactionResource;
import dev.trimtab.api.rest.transaction.TransactionWrites;
import dev.trimtab.api.rest.transaction.VerifiedChanges;
import dev.trimtab.api.rest.workflow.WorkflowJson;
import dev.trimtab.api.rest.workflow.WorkflowResource;
import dev.trimtab.contract.common.ApiChangeDto;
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
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.feature.rollouts.health.Inquiries.Occasion;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.InstanceStarter;
import dev.trimtab.workflow.runtime.WriteTerms;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code /api/v1/rollouts}. */
record RolloutResource(
        Rollouts rollouts, Orders orders, Undos undos, HealthChecks checks, ScheduleResource times, RestApi api)
        implements VerifiedChanges {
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
        Schedule.Time time = times.wanted(call).orElse(null);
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
        List<String> warnings = new ArrayList<>();
        return start(call, () -> {
                    TransactionWrites.Tried tried = TransactionWrites.tried(call, api.changes());
                    Order order = order(call, tried, false);
                    orders.requireConsentInWaves(
                            call.principal(),
                            consent(call),
                            tried.result().withEffects(checks.effects(call.principal(), order, tried.result())));
                    warnings.addAll(checks.plan(call.principal(), order, tried, Occasion.BASELINE)
                            .warnings());
                    if (tried.needsImport()) {
                        order = order(call, TransactionWrites.triedAfterImport(call, api.changes()), false);
                    }
                    warnings.addAll(tried.request().warnings());
                    warnings.addAll(rollouts.warnings(call.principal(), order));
                    lateApproval(call, tried).ifPresent(warnings::add);
                    return order;
                })
                .withWarnings(nullIfEmpty(warnings));
    }

    public RolloutPreviewDto previewChange(Call<?> call) {
        TransactionWrites.Tried tried = TransactionWrites.tried(call, api.changes());
        if (changesNothing(call, tried)) {
            return new RolloutPreviewDto(List.of(), List.of());
        }
        Order order = order(call, tried, false);
        List<Rollout.Wave> waves = rollouts.plan(call.principal(), order);
        HealthChecks.Plan health = checks.plan(call.principal(), order, tried, Occasion.DRY_RUN);
        Stream<String> unrestorable = checks.effects(call.principal(), order, tried.result()).stream()
                .filter(effect -> effect.kind() == DestructiveEffect.Kind.NO_UNDO)
                .map(effect -> effect.target() + ": " + effect.text());
        return new RolloutPreviewDto(
                        planned(waves),
                        Stream.concat(warnings(call, order, tried, health).stream(), unrestorable)
                                .toList())
                .withWatched(nullIfEmpty(health.watched()))
                .withUnwatched(nullIfEmpty(health.unwatched()));
    }

    /** Refuses such a request if it has a start time, since its author would expect it to be made then. */
    private boolean changesNothing(Call<?> call, TransactionWrites.Tried tried) {
        boolean isEmpty = tried.result().targets().values().stream()
                .allMatch(
                        change -> change.edits().isEmpty() && change.migrated().isEmpty());
        if (isEmpty && times.wanted(call).isPresent()) {
            throw Planner.refusal(
                    "the change makes no difference to the present configuration, so it cannot be scheduled");
        }
        return isEmpty;
    }

    private List<String> warnings(Call<?> call, Order order, TransactionWrites.Tried tried, HealthChecks.Plan health) {
        return Streams.concat(
                        rollouts.warnings(call.principal(), order).stream(),
                        health.warnings().stream(),
                        lateApproval(call, tried).stream())
                .toList();
    }

    private Optional<String> lateApproval(Call<?> call, TransactionWrites.Tried tried) {
        return times.wanted(call)
                .filter(_ -> tried.result().objections().stream().anyMatch(one -> one.check() == Check.APPROVAL))
                .map(time -> "the change needs an approval, which is requested at " + time.start()
                        + " and has to be given by " + time.latest());
    }

    @Override
    public ApiChangeDto plan(Call<?> call, TransactionWrites.Tried tried, ApiChangeDto answer) {
        if (changesNothing(call, tried)) {
            return answer;
        }
        Order order = order(call, tried, true);
        return withPlan(call, order, tried, Occasion.DRY_RUN, answer)
                .withEffects(TransactionJson.effects(checks.effects(call.principal(), order, tried.result())));
    }

    private ApiChangeDto withPlan(
            Call<?> call, Order order, TransactionWrites.Tried tried, Occasion occasion, ApiChangeDto answer) {
        var _ = rollouts.plan(call.principal(), order);
        HealthChecks.Plan health = checks.plan(call.principal(), order, tried, occasion);
        return answer.withWatched(order.watchOrNone().verify() == null ? null : health.watched())
                .withUnwatched(nullIfEmpty(health.unwatched()))
                .withWarnings(nullIfEmpty(
                        Stream.concat(answer.warningsOrEmpty().stream(), warnings(call, order, tried, health).stream())
                                .toList()));
    }

    @Override
    public Optional<ApiChangeDto> begin(Call<?> call) {
        var answer = new ApiChangeDto(true, List.of());
        Supplier<Order> ordering = () -> order(call, TransactionWrites.triedAfterImport(call, api.changes()), true);
        if (!rollouts.hasStarted(call.principal(), key(call))) {
            TransactionWrites.Tried tried = TransactionWrites.tried(call, api.changes());
            if (changesNothing(call, tried)) {
                return Optional.empty();
            }
            Order order = order(call, tried, true);
            orders.kernel()
                    .transactions()
                    .requireConsent(
                            call.principal(), consent(call), checks.effects(call.principal(), order, tried.result()));
            answer = withPlan(
                    call,
                    order,
                    tried,
                    Occasion.BASELINE,
                    answer.withWarnings(tried.request().warnings()));
            ordering = tried.needsImport() ? ordering : () -> order;
        }
        return Optional.of(answer.withRollout(start(call, ordering).id()));
    }

    public VerificationDto verification(Call<?> call) {
        return checks.require(call.principal(), TransactionResource.index(call));
    }

    private static List<PlannedWaveDto> planned(List<Rollout.Wave> waves) {
        return each(waves, wave -> new PlannedWaveDto(wave.name(), wave.clusters()));
    }

    private Order divided(Call<?> call, Order order) {
        return rollouts.divided(call.principal(), order, call.query().text("waves", ""));
    }

    private Order order(Call<?> call, TransactionWrites.Tried tried, boolean isOneWave) {
        String comment =
                isOneWave ? api.changes().options(call).comment() : call.query().text("comment", "");
        Order order = orders.ofChange(
                call.principal(),
                tried.request().json(),
                tried,
                call.query().text("policy", ""),
                comment.isEmpty() ? tried.request().comment() : comment,
                consent(call));
        return divided(
                call,
                checks.prepared(
                        call.principal(),
                        order,
                        tried,
                        isOneWave,
                        times.wanted(call).isEmpty()));
    }

    public RolloutDto startTemplate(Call<NewTemplateRolloutDto> call) {
        NewTemplateRolloutDto body = call.largeBody();
        var template = new Order.Template(body.service(), body.template());
        return start(
                call,
                () -> divided(
                        call,
                        orders.ofTemplate(
                                call.principal(),
                                template,
                                call.query().text("policy", ""),
                                call.query().text("comment", ""),
                                consent(call))));
    }

    private RolloutDto start(Call<?> call, Supplier<Order> ordering) {
        String waves = call.query().text("waves", "");
        String request = api.fingerprints()
                .keyed()
                .get()
                .hashString(
                        call.query().text("policy", "") + (waves.isEmpty() ? "" : "/" + waves)
                                + call.query().text("start-at", "") + " "
                                + call.ctx().body(),
                        StandardCharsets.UTF_8)
                .toString();
        return started(
                call,
                rollouts.start(
                        call.principal(),
                        key(call),
                        request,
                        ordering,
                        new WriteTerms(consent(call).words(), call.query().truth("no-overwrite", false)),
                        call.query().text("start-at") == null && call.query().text("start-within") == null
                                ? null
                                : scheduling(call)));
    }

    /** The time is checked only for a new rollout, so that a repeated request gets its answer also after that time. */
    private BiConsumer<String, Order> scheduling(Call<?> call) {
        return (id, order) -> {
            Order.Author author = Objects.requireNonNull(order.author());
            times.schedules()
                    .store(
                            id,
                            times.wanted(call).orElseThrow(),
                            author,
                            rollouts.policy(call.principal(), order),
                            orders.tryOut(author.principal(), order));
        };
    }

    public RolloutDto move(Call<RolloutMoveDto> call) {
        return whole(call, times.move(call, consent(call)));
    }

    /** The waves are committed in the caller's name, so their standing consent counts too. */
    private Consent consent(Call<?> call) {
        return WriteOptions.consent(call.query())
                .and(orders.kernel().transactions().standingConsent(call.principal()));
    }

    private static @Nullable String key(Call<?> call) {
        String key = call.ctx().header("Idempotency-Key");
        return key == null ? null : nullIfEmpty(key);
    }

    private RolloutDto started(Call<?> call, Optional<Progress> found) {
        Progress started = found.orElseThrow(WorkflowResource::keyReused);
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
        return new RolloutUndoPreviewDto(planned(plan.waves()), api.changes().preview(call, plan.tried()));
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
