package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Takes one instance of a workflow from one state to the next.
 *
 * <p>Every method gives the state in which the instance waits for an effect, has failed or has ended. It does nothing itself: whoever calls
 * it does what {@link State#pending} says and hands in the answer. Immutable and thread-safe.
 */
public final class Engine {
    private final Definition definition;
    private final Facts facts;

    /**
     * What expressions know of an instance beside its data.
     *
     * @param by on whose behalf it acts
     * @param settings of the workflow
     */
    public record Facts(String id, Instant started, String by, JsonNode settings) {}

    public Engine(Definition definition, Facts facts) {
        this.definition = definition;
        this.facts = facts;
    }

    public Definition definition() {
        return definition;
    }

    public State start(JsonNode input) {
        JsonNode none = NullNode.getInstance();
        List<State.Frame> first = List.of(new State.Frame(DefinitionReader.DO, 0, none, Map.of(), null, 0, null));
        var state = new State(
                State.Status.RUNNING, input, first, input, none, null, List.of(), false, List.of(), 0, null, null);
        return next(state, facts.started(), Progress::begin);
    }

    private Progress progress(State state, Instant now) {
        return new Progress(definition, facts, state, now);
    }

    private State next(State state, Instant now, Function<Progress, State> transition) {
        return Budget.limit(() -> transition.apply(progress(state, now)));
    }

    /**
     * The state to commit together with the effect that is pending: the effect is done, and its answer is still to come.
     *
     * <p>After a restart it says that the effect must not be done again.
     */
    public static State made(State state) {
        State.Pending pending = Objects.requireNonNull(state.pending());
        return with(state, new State.Pending(pending.number(), pending.since(), pending.effect(), true));
    }

    /** The same with a condition that began to hold, or ended to. */
    public static State since(State state, @Nullable Instant since) {
        State.Pending pending = Objects.requireNonNull(state.pending());
        var before = (Effect.Condition) pending.effect();
        var effect = new Effect.Condition(before.places(), before.query(), before.steady(), since, before.until());
        return with(state, new State.Pending(pending.number(), pending.since(), effect, pending.made()));
    }

    /** The same with what the pending function has to remember. */
    public static State remember(State state, JsonNode memo, String waitingFor) {
        State.Pending pending = Objects.requireNonNull(state.pending());
        var before = (Effect.Call) pending.effect();
        var effect = new Effect.Call(before.function(), before.arguments(), memo, waitingFor);
        return with(state, new State.Pending(pending.number(), pending.since(), effect, pending.made()));
    }

    private static State with(State state, State.Pending pending) {
        return new State(
                state.status(),
                state.input(),
                state.frames(),
                state.data(),
                state.context(),
                pending,
                state.undos(),
                state.undoing(),
                state.steps(),
                state.count(),
                state.problem(),
                state.question());
    }

    /**
     * What came of the pending effect.
     *
     * @param result of the step
     * @param transaction that the step made; 0 for none
     * @param note for people; empty for none
     */
    public record Answer(JsonNode value, State.Result result, long transaction, String note) {
        public static Answer of(JsonNode value) {
            return new Answer(value, State.Result.DONE, 0, "");
        }
    }

    /** Goes on after the pending effect. */
    public State answer(State state, Answer answer, Instant now) {
        return next(state, now, progress -> progress.answer(answer));
    }

    /** Goes on after the pending effect has failed. */
    public State refuse(State state, Problem problem, Instant now) {
        return next(state, now, progress -> progress.refuse(problem));
    }

    /**
     * Fails an instance where it stands, without evaluating anything: no {@code catch} is tried and nothing is undone. A step that may have
     * had its effect stays pending, so that {@link #retry} goes on with it and does not do it twice.
     */
    public static State abort(State state, Problem problem) {
        State.Pending pending = state.pending();
        boolean isUnderWay = pending != null
                && (pending.made()
                        || pending.effect() instanceof Effect.Request
                        || pending.effect() instanceof Effect.Call);
        return new State(
                State.Status.FAILED,
                state.input(),
                state.frames(),
                state.data(),
                state.context(),
                isUnderWay ? pending : null,
                state.undos(),
                state.undoing(),
                state.steps(),
                state.count(),
                problem,
                state.question());
    }

    /** Does the step again at which an instance has failed; in a {@code try} with {@code retry}, all of its tasks. */
    public State retry(State state, Instant now) {
        return next(state, now, Progress::retry);
    }

    /** Goes on behind the step at which an instance has failed, or waits; the step hands on what it got. */
    public State skip(State state, String reason, Instant now) {
        return next(state, now, progress -> progress.skip(reason));
    }

    /**
     * Ends an instance.
     *
     * @param undo whether to undo its steps first
     */
    public State cancel(State state, Problem reason, boolean undo, Instant now) {
        return next(state, now, progress -> progress.cancel(reason, undo));
    }

    /** Whether the pending condition holds for what is at one of its places now; null stands for nothing. */
    public boolean holds(State state, EventFilter.Place place, JsonNode value) throws ProblemException {
        return Budget.limit(() -> progress(state, facts.started()).holds(place, value));
    }

    /** Whether one of the pending filters, the one with {@code index}, accepts an event. */
    public boolean accepts(State state, int index, JsonNode event) {
        return Budget.limit(() -> progress(state, facts.started()).accepts(index, event));
    }
}
