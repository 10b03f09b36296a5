package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Where an instance stands; everything that is needed to go on. Immutable.
 *
 * @param frames the lists of tasks that it is in, the outermost first; empty when it has ended
 * @param data input of the present task; at the end, the output
 * @param context what tasks have exported
 * @param pending what it waits for; null unless it is running, or was aborted in the middle of a step
 * @param undos what undoes the steps so far, in the order of the steps
 * @param undoing whether steps are being undone
 * @param steps the newest {@value #STEPS_MAX}, the oldest first
 * @param count steps so far
 * @param problem why it has stopped, or was undone; null for none
 * @param question the newest that it has asked; null for none
 */
public record State(
        Status status,
        JsonNode input,
        List<Frame> frames,
        JsonNode data,
        JsonNode context,
        @Nullable Pending pending,
        List<Undo> undos,
        boolean undoing,
        List<Step> steps,
        int count,
        @Nullable Problem problem,
        @Nullable Question question) {
    /** Most steps that are remembered. */
    public static final int STEPS_MAX = 100;

    public State {
        frames = List.copyOf(frames);
        undos = List.copyOf(undos);
        steps = List.copyOf(steps);
    }

    /** The same with only the steps that were made since an earlier state. */
    public State withoutStepsOf(State earlier) {
        int shared = earlier.steps.isEmpty() ? 0 : steps.indexOf(earlier.steps.getLast()) + 1;
        List<Step> added = steps.subList(shared, steps.size());
        return new State(
                status, input, frames, data, context, pending, undos, undoing, added, count, problem, question);
    }

    /** The same with the timeouts of its pending step moved by some time. */
    public State postponed(Duration time) {
        return pending == null
                ? this
                : new State(
                        status,
                        input,
                        frames,
                        data,
                        context,
                        new Pending(
                                pending.number(),
                                pending.since().plus(time),
                                pending.effect().postponed(time),
                                pending.made()),
                        undos,
                        undoing,
                        steps,
                        count,
                        problem,
                        question);
    }

    /** The number of its newest question. A record that lacks {@link #question} counts from the question that it waits for. */
    public int questionNumber() {
        return question == null ? 1 : question.number();
    }

    /**
     * A question to a group.
     *
     * @param number counts the instance's questions from 1
     * @param step that has asked it
     * @param withoutYes the question, until its group has approved or skipped it; then null
     */
    public record Question(int number, int step, Effect.@Nullable Approval withoutYes) {
        Question settled() {
            return new Question(number, step, null);
        }
    }

    /** How an instance is. */
    public enum Status {
        RUNNING,
        /** A step failed and nothing caught it: somebody has to decide. */
        FAILED,
        COMPLETED,
        /** Ended by somebody; what it did stays. */
        CANCELLED,
        /** Ended, and what it did was undone. */
        COMPENSATED;

        public boolean isEnd() {
            return this != RUNNING && this != FAILED;
        }
    }

    /**
     * A list of tasks that is being worked on.
     *
     * @param tasks its place in the definition
     * @param next index of the present task
     * @param input what the list began with
     * @param variables what expressions see in it beside the others
     * @param items of a loop; null elsewhere
     * @param round index of the item, or how often an attempt was made again
     * @param begun how the present task began; null where nothing needs to know
     */
    public record Frame(
            String tasks,
            int next,
            JsonNode input,
            Map<String, JsonNode> variables,
            @Nullable JsonNode items,
            int round,
            @Nullable Begun begun) {
        public Frame {
            variables = Map.copyOf(variables);
        }

        Frame at(int index) {
            return new Frame(tasks, index, input, variables, items, round, null);
        }

        Frame with(Begun start) {
            return new Frame(tasks, next, input, variables, items, round, start);
        }
    }

    /**
     * How a task began.
     *
     * @param input raw, before {@code input.from}
     */
    public record Begun(Instant time, JsonNode input) {}

    /**
     * An effect that is being waited for.
     *
     * @param number of the step, which names the effect towards others
     * @param made whether the effect is done, and only its answer has to be found
     */
    public record Pending(int number, Instant since, Effect effect, boolean made) {}

    /**
     * How a step is undone.
     *
     * @param tasks their place
     */
    public record Undo(String tasks, JsonNode input) {}

    /**
     * What was done.
     *
     * @param task its place
     * @param transaction that it made; 0 for none
     * @param note what else is to be said: an error, that there was nothing to do, who approved
     */
    public record Step(
            int number, String task, Instant began, Instant ended, Result result, long transaction, String note) {}

    /** What became of a step. */
    public enum Result {
        DONE,
        /** There was nothing to do. */
        UNCHANGED,
        /** Its condition did not hold, or somebody has skipped it. */
        SKIPPED,
        FAILED
    }
}
