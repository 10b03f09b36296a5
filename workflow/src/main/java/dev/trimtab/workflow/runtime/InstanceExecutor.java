package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.trimtab.changes.Answer;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.Deferral;
import dev.trimtab.changes.How;
import dev.trimtab.changes.Options;
import dev.trimtab.changes.Verdict;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.ConsentRequiredException;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.RollbackCommand;
import dev.trimtab.core.command.TargetLockedException;
import dev.trimtab.core.command.Terms;
import dev.trimtab.core.feed.StateNeeds;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.read.FetchedState;
import dev.trimtab.core.read.StateSource;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.Engine;
import dev.trimtab.workflow.EventFilter;
import dev.trimtab.workflow.Problem;
import dev.trimtab.workflow.ProblemException;
import dev.trimtab.workflow.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One instance, taken as far as it can go now. Used once, by one thread, while nobody else changes the instance. */
final class InstanceExecutor {
    private static final int COMMENT_MAX = 900;

    /** In the memo of a call: the subject of its transaction, if that is not the workflow. */
    private static final String AUTHOR = "author";
    /** How long an instance lets others go first. */
    private static final Duration PAUSE = Duration.ofMillis(50);

    /** How often a step asks again for a target that a pending commit locks. */
    private static final Duration LOCK_POLL = Duration.ofSeconds(1);

    /** How often a step asks for the verdict of its deferred change. */
    private static final Duration VERDICT_POLL = Duration.ofSeconds(1);

    private final WorkflowServices parts;
    private final Instances instances;
    private final Runner runner;
    private final Workflow workflow;
    private final Engine engine;
    private Instances.Kept kept;
    /** Where the instance stands; ahead of what is kept while it only reads. */
    private State state;
    /** If it begins to wait for an event, it is for one after this transaction: what it has read before may be older. */
    private long known;

    /** The request for approval that it waits for; empty for none. */
    private String request = "";

    /** This is null unless the instance has to wait for a person. */
    private Instance.@Nullable Pause pause;

    InstanceExecutor(
            WorkflowServices parts, Instances instances, Runner runner, Workflow workflow, Instances.Kept kept) {
        this.parts = parts;
        this.instances = instances;
        this.runner = runner;
        this.workflow = workflow;
        this.kept = kept;
        this.state = kept.instance().state();
        this.engine = engine(workflow, kept.instance());
        this.known = parts.transactions().shown();
    }

    static Engine engine(Workflow workflow, Instance instance) {
        return new Engine(
                workflow.definition().in(instance.dialect()),
                new Engine.Facts(instance.id(), instance.started(), instance.by(), workflow.settings()));
    }

    private Instant now() {
        return parts.clock().instant();
    }

    /** Somebody's decision. */
    interface Decision {
        State of(Engine engine, State state, Instant now);
    }

    /** Does it; false if the instance was changed by another server meanwhile. */
    boolean steer(Decision decision) {
        State.Pending pending = state.pending();
        State next = decision.of(engine, state, now());
        if (next.undoing() && !state.undoing() && pending != null && isCommitted(pending)) {
            // The change is committed and its answer was never noted, as after a crash. It has to be undone too.
            next = decision.of(engine, answer(engine.retry(state, now()), earlier(pending)), now());
        }
        Optional<String> deferred = SetStep.handedOver(pending);
        if (deferred.isPresent() && !deferred.equals(SetStep.handedOver(next.pending()))) {
            long stays = abandon(deferred.get());
            if (stays != 0 && next.undoing() && !state.undoing()) {
                next = decision.of(engine, answer(engine.retry(state, now()), stays), now());
            }
        }
        state = next;
        boolean isSaved = save();
        if (isSaved
                && pending != null
                && !pending.equals(next.pending())
                && pending.effect() instanceof Effect.Call call
                && call.memo().has(Effect.Call.REQUEST)) {
            parts.withdraw().accept(call.memo().path(Effect.Call.REQUEST).asText());
        }
        return isSaved;
    }

    /** Aborts a deferred change that no step waits for any more. Returns its transaction if it has been kept by now, and otherwise 0. */
    private long abandon(String id) {
        try {
            parts.changes().verdicts().abort(workflow.principal(), id, "the workflow has left its step");
            Verdict verdict = parts.changes().verdicts().of(workflow.principal(), id);
            return verdict.stand() == Verdict.Stand.KEPT ? verdict.transaction() : 0;
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.NotFound) {
                return 0; // it has ended long ago
            }
            throw e;
        }
    }

    private static boolean isCommitted(State.Pending pending) {
        return pending.made() && (pending.effect() instanceof Effect.Change || pending.effect() instanceof Effect.Call);
    }

    /**
     * Goes on until the instance has to wait, has failed or has ended.
     *
     * @throws FailureException if the store is away; it may be tried again
     */
    void run() {
        runner.release(kept).ifPresent(answer -> {
            state = answer.state();
            known = answer.known();
            saveAnswer();
        });
        while (state.status() == State.Status.RUNNING && kept.instance().pause() == null) {
            Effect effect = Objects.requireNonNull(state.pending()).effect();
            long before = parts.transactions().shown();
            State next = attempt(state.pending());
            if (next == null) {
                break;
            }
            state = next;
            known = switch (effect) {
                case Effect.Read _ -> before;
                case Effect.Change _ ->
                    state.steps().stream().mapToLong(State.Step::transaction).reduce(before, Math::max);
                default -> parts.transactions().shown();
            };
            if (effect instanceof Effect.Request
                    || (effect instanceof Effect.Call call && call.function().equals(ActionStep.FUNCTION))) {
                saveAnswer();
            }
        }
        if (!save()) {
            runner.wake(kept.instance().id()); // it goes on from where it stands
        } else if (kept.instance().ended() != null && kept.instance().parent() != null) {
            runner.wake(kept.instance().parent());
        }
    }

    /** An answer is kept at once: what comes next may have to be tried again, and the other system should not be asked again for that. */
    private void saveAnswer() {
        try {
            save();
        } catch (FailureException e) {
            runner.hold(kept.instance().id(), new Runner.Answered(kept.record().version(), state, known));
            throw e;
        }
    }

    /** Goes on with the first event of a transaction that it waits for; false if there is none. */
    boolean hear(long transaction, Changes.Events events) {
        var wanted = (Effect.AwaitEvent) Objects.requireNonNull(state.pending()).effect();
        for (int i = 0; i < wanted.places().size(); i++) {
            for (JsonNode event : events.at(wanted.places().get(i), workflow)) {
                if (engine.accepts(state, i, event)) {
                    JsonNode answer = JsonNodeFactory.instance.arrayNode().add(event);
                    state = engine.answer(state, Engine.Answer.of(answer), now());
                    Instances.Encoded next =
                            instances.encode(kept.instance().with(state, now()).heard(transaction));
                    instances.excess(kept, next).ifPresent(reason -> {
                        throw new Failure.Malformed(Path.ROOT, reason).asException();
                    });
                    return instances.commit(instances.replacement(kept, next));
                }
            }
        }
        return false;
    }

    /** Keeps where the instance stands; false if somebody else has changed it, and then it stands as they have left it. */
    private boolean save() {
        Instance before = kept.instance();
        if (state.equals(before.state()) && pause == null) {
            return true;
        }
        Instance next = pause == null
                ? before.with(state, now())
                : before.with(state, now()).paused(pause);
        if (state.pending() != null && state.pending().effect() instanceof Effect.AwaitEvent) {
            next = next.heard(Math.max(before.heard(), known));
        }
        Instances.Encoded encoded = instances.encode(next);
        Optional<String> excess = instances.excess(kept, encoded);
        if (excess.isPresent() && state.status() != State.Status.COMPENSATED) { // that end keeps its own reason

            Problem problem = Problem.standard("runtime", 507, excess.get());
            state = refuse(before.state(), problem);
            encoded = encode(state);
        }
        runner.crashes().survived(before.id());
        boolean isSaved = instances.commit(instances.replacement(kept, encoded));
        kept = instances.find(before.id()).orElse(kept);
        if (!isSaved) {
            state = kept.instance().state();
        }
        return isSaved;
    }

    private Instances.Encoded encode(State next) {
        return instances.encode(kept.instance().with(next, now()));
    }

    /** Fails the next step. A change that is committed has not failed: it is not made again, and it can be undone. */
    private State refuse(State from, Problem problem) {
        State.Pending pending = from.pending();
        if (pending == null || !isCommitted(pending)) {
            return engine.refuse(from, problem, now());
        }
        State after = answer(from, earlier(pending));
        return after.pending() == null ? after : engine.refuse(after, problem, now());
    }

    /** The state after what is pending; null if it has to be waited for. */
    private @Nullable State attempt(State.Pending pending) {
        if (!pending.made() && runner.shouldPause(kept.instance().id())) {
            return sleep(now().plus(PAUSE));
        }
        try {
            return switch (pending.effect()) {
                case Effect.Read read -> engine.answer(state, Engine.Answer.of(read(read)), now());
                case Effect.Change change ->
                    forStarter(() -> change(
                            pending,
                            new StepFunction.Commit(change, JsonNodeFactory.instance.objectNode(), false, null)));
                case Effect.Call call
                when call.function().equals(ActionStep.FUNCTION) -> forStarter(() -> action(call));
                case Effect.Call call
                when call.function().equals(SetStep.FUNCTION) -> forStarter(() -> set(pending, SetStep.of(call)));
                case Effect.Call call -> call(pending, call);
                case Effect.Outcome outcome -> outcome(outcome);
                case Effect.Condition condition -> condition(condition);
                case Effect.Request request -> forStarter(() -> request(pending, request));
                case Effect.Child child -> forStarter(() -> child(pending, child));
                case Effect.Timer timer ->
                    isOver(timer.until())
                            ? engine.answer(state, Engine.Answer.of(NullNode.getInstance()), now())
                            : sleep(timer.until());
                case Effect.Approval approval ->
                    expect(approval.until(), "nobody of " + approval.group() + " answered in time");
                case Effect.AwaitEvent news -> {
                    news.places().forEach(place -> Configurations.path(place.path()));
                    Instance instance = kept.instance();
                    runner.listeners()
                            .add(
                                    instance.id(),
                                    news.places(),
                                    state.equals(instance.state()) ? instance.heard() : known);
                    yield expect(news.until(), "no such event came in time");
                }
            };
        } catch (FailureException e) {
            if (Problems.isPassing(e.failure())) {
                throw e;
            }
            return engine.refuse(state, Problems.of(e.failure()), now());
        } catch (ProblemException e) {
            return engine.refuse(state, e.problem(), now());
        }
    }

    private interface Act {
        @Nullable State get() throws ProblemException;
    }

    /** Pauses in place of a step for which whoever started the instance has lost the right. An undo was agreed with its change. */
    private @Nullable State forStarter(Act step) throws ProblemException {
        Optional<String> lost =
                state.undoing() || Objects.requireNonNull(state.pending()).made()
                        ? Optional.empty()
                        : runner.lostRights(kept.instance(), workflow);
        return lost.isPresent() ? pause(lost.get()) : step.get();
    }

    private @Nullable State pause(String reason) {
        pause = Instance.Pause.ofServer(reason, now());
        return null;
    }

    /** Makes a change with the present rights of its author, or pauses. */
    private @Nullable State asAuthor(State.Pending pending, StepFunction.Commit commit) throws ProblemException {
        Principal author = commit.author();
        if (author == null || (commit.change().undone() != 0 && !commit.isUndo())) {
            return change(pending, commit);
        }
        Principal present = parts.present().apply(author).orElse(null);
        if (present == null) {
            return pause("its author " + author.subject()
                    + " has been removed or disabled. Abort it, and start it again yourself");
        }
        try {
            return change(
                    pending,
                    new StepFunction.Commit(
                            commit.change(),
                            commit.value(),
                            commit.isUndo(),
                            present,
                            commit.confirmation(),
                            commit.isVerified()));
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.Denied || e.failure() instanceof Failure.NotFound) {
                return pause("its author " + author.subject() + " can no longer make this change: "
                        + e.failure().message());
            }
            throw e;
        }
    }

    private boolean isOver(Instant until) {
        return !now().isBefore(until);
    }

    private @Nullable State sleep(Instant until) {
        runner.wakeAt(kept.instance().id(), until);
        return null;
    }

    private @Nullable State awaitDecision(Failure.ApprovalRequired required) {
        request = required.request();
        runner.watch(kept.instance().id(), () -> parts.changeRequests().apply(required.request()));
        return sleep(now().plus(required.retryAfter()));
    }

    private @Nullable State expect(Instant until, String otherwise) {
        return isOver(until) ? engine.refuse(state, Problem.timeout(otherwise), now()) : sleep(until);
    }

    private JsonNode read(Effect.Read read) {
        return Configurations.read(parts.reads(), visible(read.target()), read);
    }

    private @Nullable State call(State.Pending pending, Effect.Call call) throws ProblemException {
        if (pending.made()) {
            return answer(state, earlier(pending));
        }
        var invocation = new StepFunction.Invocation(
                key(pending),
                call.arguments(),
                call.memo(),
                pending.since(),
                now(),
                workflow.principal(),
                this::visible,
                false);
        return switch (runner.function(call.function()).poll(invocation)) {
            case StepFunction.Done done ->
                engine.answer(state, new Engine.Answer(done.value(), State.Result.DONE, 0, done.note()), now());
            case StepFunction.Wait wait -> {
                state = Engine.remember(state, wait.memo(), wait.waitingFor());
                yield sleep(now().plus(wait.delay()));
            }
            case StepFunction.Pause wanted -> {
                state = Engine.remember(state, wanted.memo(), "");
                yield pause(wanted.reason());
            }
            case StepFunction.Commit commit -> {
                State before = state;
                try { // the memo of a call that is made is its answer
                    Principal author = commit.author();
                    state = Engine.remember(
                            state,
                            author == null ? commit.value() : commit.value().put(AUTHOR, author.subject()),
                            "");
                    yield forStarter(() -> asAuthor(pending, commit));
                } finally {
                    state = request.isEmpty()
                            ? before
                            : Engine.remember(
                                    before,
                                    call.memo().<ObjectNode>deepCopy().put(Effect.Call.REQUEST, request),
                                    "the approval of request " + request);
                }
            }
        };
    }

    /** That the call is begun is stored first, so that nobody makes it again after a crash. */
    private @Nullable State action(Effect.Call call) throws ProblemException {
        ActionStep step = ActionStep.of(call);
        State idle = Engine.remember(state, ActionStep.memo(false), "");
        state = idle;
        step.requireNew(call);
        step.requireNoReplay(parts, outermost(kept.instance()));
        State begun = Engine.remember(idle, ActionStep.memo(true), "the action " + step);
        state = begun;
        if (!save() || !state.equals(begun)) {
            return state; // it has grown too large to be kept, or somebody else has changed it
        }
        state = idle;
        try {
            return engine.answer(idle, Engine.Answer.of(step.call(parts.actions(), workflow.principal())), now());
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.Unavailable || e.failure() instanceof Failure.Throttled) {
                save(); // nothing was done, so it is tried again
                throw e;
            }
            if (e.failure() instanceof Failure.ApprovalRequired required
                    && !required.request().isEmpty()) {
                save();
                return awaitDecision(required);
            }
            throw new ProblemException(Problems.of(e.failure()));
        }
    }

    /** The outermost instance that waits for this one, or else this one. */
    private Instance outermost(Instance instance) {
        return Optional.ofNullable(instance.parent())
                .flatMap(instances::find)
                .map(parent -> outermost(parent.instance()))
                .orElse(instance);
    }

    private VisibleTarget visible(String target) {
        return parts.reads().read(workflow.principal(), Action.READ, Configurations.target(target));
    }

    private @Nullable State set(State.Pending pending, SetStep step) throws ProblemException {
        var commit = new StepFunction.Commit(step.change(), JsonNodeFactory.instance.objectNode(), false, null);
        if (step.how() instanceof How.Deferred) {
            return deferred(pending, step, commit);
        }
        if (!step.how().undoesIfRefused()) {
            return change(pending, commit, step::request);
        }
        if (pending.made()) {
            return unlessRefused(pending, step);
        }
        // The stored state says that the change is made, so the wait goes on after a restart.
        return change(pending, commit, step::request) == null
                ? null
                : kept.instance().state();
    }

    /** Waits for the backends of a step's transaction, which is undone if one of them refuses it. */
    private @Nullable State unlessRefused(State.Pending pending, SetStep step) {
        CommitResult made =
                parts.transactions().earlier(workflow.principal(), key(pending)).orElse(null);
        if (made == null || made.index() == 0) {
            return answer(state, 0);
        }
        runner.watch(kept.instance().id(), Outcomes.present(made.index(), parts));
        Options options = Options.of(Terms.NONE, step.how()).waiting(Duration.ZERO);
        Answer answer = parts.changes().await(new Change(workflow.principal(), List.of(), options), made);
        Instant end = made.time().plus(SetStep.REFUSAL_WAIT);
        if (Objects.requireNonNull(answer.delivery()).isComplete()) {
            return answer(state, made.index());
        }
        if (isOver(end)) {
            ObjectNode memo = JsonNodeFactory.instance.objectNode();
            answer.warnings().forEach(memo.putArray("warnings")::add);
            return answer(Engine.remember(state, memo, ""), made.index());
        }
        state = Engine.remember(
                state, JsonNodeFactory.instance.objectNode(), "the backends of transaction " + made.index());
        return sleep(end);
    }

    /** Hands a change over, and waits for its verdict. After a crash, the step's key finds the same change again. */
    private @Nullable State deferred(State.Pending pending, SetStep step, StepFunction.Commit commit)
            throws ProblemException {
        String id = SetStep.handedOver(pending).orElse(null);
        if (id == null) {
            Answer answer;
            try {
                answer = parts.changes().make(step.request(onTerms(command(pending, commit), commit)));
            } catch (ConsentRequiredException refusal) {
                throw lacksConsent(refusal);
            }
            if (answer.handedOver().isEmpty()) {
                return answer(state, answer.result().index());
            }
            id = answer.handedOver().get();
            state = Engine.remember(state, SetStep.memo(id), "the verdict of " + Deferral.NAME + " " + id);
        }
        Verdict verdict = parts.changes().verdicts().of(workflow.principal(), id);
        return switch (verdict.stand()) {
            case OPEN -> sleep(now().plus(VERDICT_POLL));
            case KEPT -> answer(state, verdict.transaction());
            case FAILED -> throw new ProblemException(Problem.standard("runtime", 409, verdict.sentence()));
        };
    }

    private ProblemException lacksConsent(ConsentRequiredException refusal) {
        return new ProblemException(Problem.standard(
                "runtime",
                409,
                refusal.failure().message() + ": trimtab workflows retry "
                        + kept.instance().id() + " --" + Consent.OPTION + " " + Consent.to(refusal.effects())));
    }

    private @Nullable State change(State.Pending pending, StepFunction.Commit commit) throws ProblemException {
        return change(pending, commit, Change::of);
    }

    /** The transaction and the state in which it is made are one entry of the log. */
    private @Nullable State change(State.Pending pending, StepFunction.Commit commit, Function<Command, Change> request)
            throws ProblemException {
        Effect.Change change = commit.change();
        if (pending.made()) {
            return answer(state, earlier(pending));
        }
        Instances.Encoded made = encode(Engine.made(state));
        requireRoom(made, answer(state, Long.MAX_VALUE));
        runner.crashes().survived(kept.instance().id());
        try {
            Command command = onTerms(command(pending, commit), commit)
                    .with(instances.replacement(kept, made))
                    .awaiting(commit.confirmation());
            CommitResult result = parts.changes().make(request.apply(command)).result();
            kept = instances.find(made).orElseThrow();
            // If the transaction was made by an earlier attempt, the instance may be further already.
            return made.isIn(kept.record())
                    ? answer(state, result.index())
                    : kept.instance().state();
        } catch (FailureException e) {
            // If the record has moved on, an earlier attempt whose answer was lost, or another server, has made the
            // step.
            Instances.Kept present = instances.find(made).orElseThrow(() -> e);
            if (present.record().version() != kept.record().version()) {
                kept = present;
                return kept.instance().state();
            }
            if (e.failure() instanceof Failure.ApprovalRequired required
                    && !required.request().isEmpty()) {
                return awaitDecision(required);
            }
            if (e instanceof ConsentRequiredException refusal) {
                throw lacksConsent(refusal);
            }
            if (e instanceof TargetLockedException) {
                return sleep(now().plus(LOCK_POLL));
            }
            if ((change.undone() != 0 || pending.effect() instanceof Effect.Call)
                    && e.failure() instanceof Failure.Conflict) {
                return sleep(now().plus(PAUSE)); // a target has changed just now, perhaps elsewhere
            }
            throw e;
        }
    }

    /**
     * A step has its own consent and that of the instance's starter. An undo that the workflow makes by itself never waits for consent. A
     * compensation that writes fixed values needs consent only to overrule what somebody has done since.
     */
    private Command onTerms(Command command, StepFunction.Commit commit) {
        Consent given = consent().and(Consent.parse(commit.change().allowEffects()));
        if (state.undoing() && !commit.isUndo() && commit.change().undone() == 0) {
            return command.allowing(given.and(Consent.of(Stream.of(DestructiveEffect.Kind.values())
                    .filter(kind -> kind != DestructiveEffect.Kind.OVERWRITE && kind != DestructiveEffect.Kind.RESUME)
                    .toArray(DestructiveEffect.Kind[]::new))));
        }
        if (state.undoing() || (commit.isUndo() && commit.author() == null)) {
            // Nobody has previewed it, so it leaves the values that colleagues have set at a device since.
            return command.allowing(Consent.of(DestructiveEffect.Kind.values()))
                    .withLineages(Map.copyOf(Maps.transformValues(
                            command.lineages(),
                            one -> one.isUndo() && !one.is(Lineage.Mark.KEEPS_DRIFT)
                                    ? one.keepingDrift(command.source())
                                    : one)));
        }
        Command promised = commit.isVerified()
                ? command.withLineages(Maps.toMap(
                        command.targets(), target -> command.lineageAt(target).verified()))
                : command;
        return promised.allowing(given)
                .withNoOverwrite(
                        kept.instance().cause().termsOrEarlier().noOverwrite() && !command.is(Source.Trait.AUTOMATIC));
    }

    private Consent consent() {
        return kept.instance()
                .cause()
                .termsOrEarlier()
                .consent()
                .and(runner.earlier().consentOf(workflow));
    }

    /** No change is made that the instance could not remember afterwards. */
    private void requireRoom(Instances.Encoded made, State after) throws ProblemException {
        Optional<String> excess = instances.excess(kept, made, kept.instance().with(after, now()));
        if (excess.isPresent()) {
            throw new ProblemException(Problem.standard("runtime", 507, excess.get()));
        }
    }

    private Command command(State.Pending pending, StepFunction.Commit commit) {
        Effect.Change change = commit.change();
        boolean isUndo = commit.isUndo();
        Principal author = commit.author();
        Principal principal = Objects.requireNonNullElse(author, workflow.principal());
        String comment = comment(change.comment());
        Command wanted = change.undone() == 0
                ? new Command(
                        principal,
                        parts.operations(change, author),
                        comment,
                        "",
                        Configurations.revisions(change.revisions()),
                        false)
                : parts.transactions()
                        .rollbacks()
                        .undoing(
                                isUndo
                                        ? new RollbackCommand(principal, change.undone(), new Terms(comment, "", false))
                                        : rollback(principal, change.undone(), comment),
                                change.keepsNewer());
        return wanted.on(new Terms(comment, key(pending), false)).from(isUndo ? Source.WORKFLOW_UNDO : wanted.source());
    }

    /** The id of the instance whose step has an idempotency key. */
    static String instanceOf(String key) {
        return key.substring(0, Math.max(0, key.lastIndexOf('/')));
    }

    /** A definition can name any transaction. Only the undo of the instance's own is automatic, and has an author's rights. */
    private RollbackCommand rollback(Principal principal, long index, String comment) {
        Transaction undone = History.find(index, parts.store());
        if (undone.principal().equals(principal.subject())
                && undone.idempotencyKey().text().startsWith(kept.instance().id() + "/")) {
            // An author's change must go back even if they have lost their rights since.
            return RollbackCommand.automatic(
                    Source.COMPENSATION,
                    principal.equals(workflow.principal())
                            ? principal
                            : new Principal(
                                            principal.subject(),
                                            Sets.union(principal.groups(), Set.of("administrator")),
                                            principal.method())
                                    .as(principal.source()),
                    index,
                    comment);
        }
        return new RollbackCommand(workflow.principal(), index, new Terms(comment, "", false));
    }

    /** The idempotency key of a step. */
    private String key(State.Pending pending) {
        return kept.instance().id() + "/" + pending.number();
    }

    /** The transaction that a step has made; 0 if it had nothing to do. */
    private long earlier(State.Pending pending) {
        Principal maker =
                pending.effect() instanceof Effect.Call call && call.memo().has(AUTHOR)
                        ? new Principal(call.memo().path(AUTHOR).asText(), Set.of(), "workflow")
                        : workflow.principal();
        return parts.transactions()
                .earlier(maker, key(pending))
                .map(CommitResult::index)
                .orElse(0L);
    }

    private State answer(State from, long transaction) {
        ObjectNode value = JsonNodeFactory.instance.objectNode();
        if (Objects.requireNonNull(from.pending()).effect() instanceof Effect.Call call) {
            value.setAll((ObjectNode) call.memo());
        }
        value.put("transaction", transaction == 0 ? null : transaction).put("changed", transaction != 0);
        return engine.answer(
                from,
                transaction == 0
                        ? new Engine.Answer(value, State.Result.UNCHANGED, 0, "everything was so already")
                        : new Engine.Answer(value, State.Result.DONE, transaction, ""),
                now());
    }

    /** What the history says: why, and on whose behalf. */
    private String comment(String why) {
        String reason = why.isEmpty() ? workflow.definition().title() : why;
        return reason.substring(0, Math.min(reason.length(), COMMENT_MAX)) + WorkflowRun.suffix(kept.instance());
    }

    private @Nullable State outcome(Effect.Outcome outcome) {
        if (outcome.transaction() == 0) {
            JsonNode none = JsonNodeFactory.instance.objectNode().put("outcome", "none");
            return engine.answer(
                    state, new Engine.Answer(none, State.Result.UNCHANGED, 0, "there is no transaction"), now());
        }
        runner.watch(kept.instance().id(), Outcomes.present(outcome.transaction(), parts));
        Optional<Problem> refusal = Outcomes.refusal(outcome.transaction(), workflow.principal(), parts);
        if (refusal.isPresent()) {
            return engine.refuse(state, refusal.get(), now());
        }
        List<String> missing = Outcomes.missing(outcome.transaction(), workflow.principal(), parts);
        if (missing.isEmpty()) {
            boolean isApplied = Outcomes.concernsBackends(outcome.transaction(), parts);
            String word = Outcomes.word(outcome.transaction(), parts);
            JsonNode value = JsonNodeFactory.instance.objectNode().put("outcome", isApplied ? word : "none");
            return engine.answer(
                    state,
                    isApplied
                            ? Engine.Answer.of(value)
                            : new Engine.Answer(value, State.Result.UNCHANGED, 0, "no target of it has a backend"),
                    now());
        }
        return expect(
                outcome.until(),
                "the backends of " + String.join(", ", missing) + " did not confirm transaction "
                        + outcome.transaction() + " in time");
    }

    private @Nullable State condition(Effect.Condition condition) throws ProblemException {
        List<TargetId> targets = condition.places().stream()
                .map(place -> Configurations.target(place.target()))
                .distinct()
                .toList();
        runner.watch(
                kept.instance().id(),
                () -> targets.stream().map(parts.targets()::find).toList());
        Finding found = find(condition);
        Instant since = condition.since();
        if (!found.holds() && since != null) {
            state = Engine.since(state, null);
        } else if (found.holds()) {
            if (since == null) {
                since = now();
                state = Engine.since(state, since);
            }
            Instant steady = since.plus(condition.steady());
            if (isOver(steady)) {
                JsonNode value = JsonNodeFactory.instance.objectNode().set("value", found.value());
                return engine.answer(state, Engine.Answer.of(value), now());
            }
            runner.wakeAt(kept.instance().id(), steady);
        }
        return expect(
                condition.until(),
                "'" + condition.query() + "' did not hold at " + found.where()
                        + (condition.steady().equals(Duration.ZERO) ? "" : " for " + condition.steady()) + " in time");
    }

    /**
     * How a condition stands.
     *
     * @param where the first place at which it does not hold; otherwise all of them
     * @param value at the last place that was looked at
     */
    private record Finding(boolean holds, String where, JsonNode value) {}

    private Finding find(Effect.Condition condition) throws ProblemException {
        JsonNode value = NullNode.getInstance();
        for (EventFilter.Place place : condition.places()) {
            VisibleTarget stored = visible(place.target());
            List<Path> path = List.of(Configurations.path(place.path()));
            if (parts.reads().hasBackend(stored.view().snapshot().target())) {
                parts.reads().needs().briefly(stored.view().snapshot().target(), path);
                runner.wakeAt(kept.instance().id(), now().plus(StateNeeds.BRIEF.dividedBy(2)));
            }
            FetchedState fetched = parts.reads().fetch(stored, path, StateSource.Age.POLLED);
            value = Configurations.value(parts.reads().with(stored, fetched), path.getFirst(), Content.ALL);
            if (fetched.hides(stored, path.getFirst(), Content.ALL) || !engine.holds(state, place, value)) {
                return new Finding(false, place.path() + " of " + place.target(), value);
            }
        }
        return new Finding(true, condition.where(), value);
    }

    /** Noted before it is sent, so that it has the same idempotency key if it is sent again. */
    private State request(State.Pending pending, Effect.Request request) throws ProblemException {
        State noted = state;
        save();
        if (!state.equals(noted)) {
            return state; // it has grown too large to be kept, or somebody else has changed it
        }
        return engine.answer(state, Engine.Answer.of(runner.requests().send(request, key(pending))), now());
    }

    private @Nullable State child(State.Pending pending, Effect.Child child) throws ProblemException {
        String id = Instance.child(kept.instance().id(), pending);
        if (!pending.made()) {
            Instance begun = runner.create(
                    new Runner.Start(
                            id,
                            child.workflow(),
                            child.version(),
                            kept.instance().by(),
                            child.input(),
                            Cause.of(kept.instance()).on(kept.instance().cause().terms())),
                    workflow,
                    child.await() ? kept.instance().id() : null);
            List<RecordChange> changes = new ArrayList<>(instances.creation(begun));
            state = Engine.made(state);
            changes.addAll(instances.replacement(kept, encode(state)));
            runner.crashes().survived(kept.instance().id());
            if (!runner.begin(id, changes)) {
                Instances.Kept present = instances.find(kept.instance().id()).orElse(kept);
                if (present.record().version() != kept.record().version()) { // an earlier attempt was answered late
                    kept = present;
                    return kept.instance().state();
                }
                throw new ProblemException(Problem.standard(
                        "runtime", 409, "an instance of " + child.workflow() + " is about the same object already"));
            }
            kept = instances.find(kept.instance().id()).orElseThrow();
        }
        if (!child.await()) {
            return engine.answer(
                    state,
                    Engine.Answer.of(JsonNodeFactory.instance.objectNode().put("instance", id)),
                    now());
        }
        State end = instances.find(id).map(one -> one.instance().state()).orElse(null);
        if (end == null || end.status() == State.Status.COMPLETED) {
            return engine.answer(state, Engine.Answer.of(end == null ? NullNode.getInstance() : end.data()), now());
        }
        return end.status().isEnd()
                ? engine.refuse(
                        state,
                        Problem.standard(
                                "runtime",
                                500,
                                "workflow " + child.workflow() + " (" + id + ") was ended: " + end.problem()),
                        now())
                : null;
    }
}
