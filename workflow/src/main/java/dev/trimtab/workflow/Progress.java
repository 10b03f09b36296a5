package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.trimtab.workflow.State.Frame;
import dev.trimtab.workflow.State.Result;
import dev.trimtab.workflow.State.Status;
import dev.trimtab.workflow.Task.Flow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One instance while it goes from one state to the next. Used once; not thread-safe. */
final class Progress {
    /** Most tasks in a row that wait for nothing: more of them are a circle. */
    private static final int TASKS_MAX = 10_000;

    private final Definition definition;
    private final Engine.Facts facts;
    private final JsonNode workflow;
    private final Instant now;
    private final JsonNode input;
    private final List<Frame> frames;
    private final List<State.Undo> undos;
    private final int undosBefore;
    private final Steps steps;
    private JsonNode data;
    private JsonNode context;
    private Status status;
    private boolean undoing;
    private State.@Nullable Pending pending;
    private @Nullable Problem problem;
    private State.@Nullable Question question;

    Progress(Definition definition, Engine.Facts facts, State state, Instant now) {
        this.definition = definition;
        this.facts = facts;
        this.workflow = Descriptors.workflow(definition, facts, state.input());
        this.now = now;
        this.input = state.input();
        this.frames = new ArrayList<>(state.frames());
        this.undos = new ArrayList<>(state.undos());
        this.undosBefore = undos.size();
        this.data = state.data();
        this.context = state.context();
        this.status = state.status();
        this.undoing = state.undoing();
        this.pending = state.pending();
        this.problem = state.problem();
        this.question = state.question() == null && pending != null && pending.effect() instanceof Effect.Approval one
                ? new State.Question(state.questionNumber(), pending.number(), one)
                : state.question();
        this.steps = new Steps(state, pending == null ? null : place(), now);
    }

    State begin() {
        try {
            data = definition.document().input().of(data(input));
            if (definition.needs("context")) {
                context = data;
            }
        } catch (ProblemException e) {
            fail(e.problem());
        }
        return run();
    }

    private State run() {
        for (int left = TASKS_MAX; status == Status.RUNNING && pending == null; left--) {
            if (left == 0) {
                status = Status.FAILED;
                problem = Problem.standard(
                        "runtime", 500, "more than " + TASKS_MAX + " tasks followed each other without waiting");
            } else if (isDone(top())) {
                leave();
            } else {
                begin(present());
            }
            refundGarbage();
        }
        var next = new State(
                status,
                input,
                frames,
                data,
                context,
                pending,
                undos,
                undoing,
                steps.newest(),
                steps.count(),
                problem,
                question);
        return status == Status.RUNNING && undos.size() > undosBefore && areUndosTooLarge()
                ? Engine.abort(next, Problem.standard("runtime", 507, "too much is noted for undoing the steps"))
                : next;
    }

    /** An instance that only reads is not stored, so the limit of stored instances does not stop it. */
    private boolean areUndosTooLarge() {
        long chars = 0;
        for (int i = 0; i < undos.size() && chars <= JsonSize.CHARS_MAX; i++) {
            chars += JsonSize.of(undos.get(i).input()).chars();
        }
        return chars > JsonSize.CHARS_MAX;
    }

    /** Tells the budget how much of what the tasks have created is still in use. */
    private void refundGarbage() {
        Budget budget = Budget.present();
        if (budget.isFilling()) {
            Set<JsonNode> live = Collections.newSetFromMap(new IdentityHashMap<>());
            live.addAll(List.of(data, context));
            undos.forEach(undo -> live.add(undo.input()));
            for (Frame frame : frames) {
                live.add(frame.input());
                live.add(Objects.requireNonNullElse(frame.items(), data));
                live.add(frame.begun() == null ? data : frame.begun().input());
            }
            budget.keepAtMost(
                    live.stream().mapToLong(value -> JsonSize.of(value).bytes()).sum());
        }
    }

    private Frame top() {
        return frames.getLast();
    }

    private boolean isDone(Frame frame) {
        return frame.next() >= end(frame);
    }

    private int end(Frame frame) {
        return definition.tasks(frame.tasks()).size();
    }

    private Task present() {
        return task(top());
    }

    private Task task(Frame frame) {
        return definition.tasks(frame.tasks()).get(frame.next());
    }

    private Query.Data data(JsonNode in) {
        return data(in, Map.of());
    }

    private Query.Data data(JsonNode in, Map<String, JsonNode> more) {
        Map<String, JsonNode> variables = new HashMap<>();
        variables.put("workflow", workflow);
        variables.put("settings", facts.settings());
        variables.put("runtime", Descriptors.RUNTIME);
        variables.put("context", context);
        variables.putAll(more);
        frames.forEach(frame -> variables.putAll(frame.variables()));
        return new Query.Data(in, variables);
    }

    /** What the expressions of the present task see before it has its input. */
    private Query.Data beforeInput() {
        return data(data, ofTask(top(), null));
    }

    /** What the expressions in the body of the present task see. */
    private Query.Data inTask(JsonNode in, JsonNode taskInput) {
        return inTask(top(), in, taskInput);
    }

    private Query.Data inTask(Frame frame, JsonNode in, JsonNode taskInput) {
        Map<String, JsonNode> variables = ofTask(frame, null);
        if (definition.dialect() == Dialect.STANDARD) {
            variables.put("input", taskInput);
        }
        return data(in, variables);
    }

    /** What is seen behind the body of the present task. */
    private Query.Data afterTask(JsonNode in, JsonNode taskInput, JsonNode rawOutput) {
        return data(in, ofTask(top(), rawOutput)).with("input", taskInput);
    }

    private Map<String, JsonNode> ofTask(Frame frame, @Nullable JsonNode rawOutput) {
        Map<String, JsonNode> variables = new HashMap<>();
        if (frame.begun() != null) {
            variables.put("task", Descriptors.task(task(frame).head(), frame.begun(), rawOutput));
        }
        return variables;
    }

    /** Notes how the present task begins, if anything will ask. */
    private void noteBeginning(JsonNode rawInput) {
        if (definition.needs("task")) {
            frames.add(frames.removeLast().with(new State.Begun(now, rawInput)));
        } else if (present() instanceof Task.Attempt attempt
                && attempt.retry() != null
                && attempt.retry().within() != null) {
            frames.add(frames.removeLast().with(new State.Begun(now, NullNode.getInstance())));
        }
    }

    private void begin(Task task) {
        steps.begin(task);
        noteBeginning(data);
        try {
            Query condition = task.head().condition();
            if (condition != null && !condition.holds(beforeInput())) {
                steps.end(Result.SKIPPED, 0, "its condition does not hold");
                go(Flow.NEXT);
            } else {
                enter(task, task.head().input().of(beforeInput()));
            }
        } catch (ProblemException e) {
            fail(e.problem());
        }
    }

    private void enter(Task task, JsonNode in) throws ProblemException {
        Query.Data seen = inTask(in, in);
        switch (task) {
            case Task.Assign assign ->
                finish(assign.head(), in, assign.value().of(seen), assign.head().then());
            case Task.Choose choose -> finish(choose.head(), in, in, way(choose, seen));
            case Task.Group group -> push(group.body(), in, Map.of(), 0);
            case Task.Repeat loop -> {
                JsonNode items = loop.in().of(seen);
                if (!items.isArray()) {
                    throw new ProblemException(Problem.expression("'" + loop.in() + "' gives no list but " + items));
                }
                round(loop, items, 0, in);
            }
            case Task.Attempt attempt -> push(attempt.body(), in, Map.of(), 0);
            case Task.Pause pause ->
                await(new Effect.Timer(now.plus(duration(pause.time().of(seen))), false));
            case Task.Listen listen -> {
                List<EventFilter.Place> places = new ArrayList<>();
                for (EventFilter event : listen.events()) {
                    places.add(event.place(seen));
                }
                await(new Effect.AwaitEvent(places, now.plus(listen.within())));
            }
            case Task.Call call ->
                await(Functions.effect(call.function(), call.with().of(seen), now, definition.dialect()));
            case Task.Run run ->
                await(new Effect.Child(
                        run.workflow(), run.version(), run.input().of(seen), run.await()));
            case Task.Raise raise ->
                throw new ProblemException(problem(raise.error().of(seen)));
        }
    }

    private Duration duration(JsonNode time) throws ProblemException {
        try {
            return Durations.parse(time, definition.dialect());
        } catch (IllegalArgumentException e) {
            throw new ProblemException(Problem.validation(String.valueOf(e.getMessage())));
        }
    }

    private static Problem problem(JsonNode error) {
        return new Problem(
                error.path("type").asText("about:blank"),
                error.path("status").asInt(500),
                error.path("title").asText(""),
                error.path("detail").asText(""));
    }

    private void await(Effect effect) {
        pending = new State.Pending(steps.count(), now, effect, false);
        if (effect instanceof Effect.Approval approval) {
            question = new State.Question(question == null ? 1 : question.number() + 1, steps.count(), approval);
        }
    }

    private void settleQuestion() {
        question = question == null ? null : question.settled();
    }

    private void push(String tasks, JsonNode in, Map<String, JsonNode> variables, int round) {
        frames.add(new Frame(tasks, 0, in, variables, null, round, null));
        data = in;
    }

    private Flow way(Task.Choose choose, Query.Data seen) throws ProblemException {
        Flow otherwise = choose.head().then();
        for (Task.Case one : choose.cases()) {
            if (one.when() == null) {
                otherwise = one.then();
            } else if (one.when().holds(seen)) {
                return one.then();
            }
        }
        return otherwise;
    }

    /** Begins with the next item of a loop, or ends it. */
    private void round(Task.Repeat loop, JsonNode items, int index, JsonNode in) throws ProblemException {
        if (index < items.size()) {
            Map<String, JsonNode> variables =
                    Map.of(loop.each(), items.get(index), loop.at(), JsonNodeFactory.instance.numberNode(index));
            JsonNode present = index == 0 ? in : data;
            if (loop.loop() == null || loop.loop().holds(inTask(present, in).with(variables))) {
                frames.add(new Frame(loop.body(), 0, in, variables, items, index, null));
                data = present;
                return;
            }
        }
        finish(loop.head(), in, index == 0 ? in : data, loop.head().then());
    }

    /** Goes on behind a list of tasks that is done. */
    private void leave() {
        Frame done = frames.removeLast();
        if (frames.isEmpty()) {
            complete();
            return;
        }
        Task owner = present();
        int noted = undos.size();
        try {
            if (owner instanceof Task.Repeat loop && done.items() != null) {
                round(loop, done.items(), done.round() + 1, done.input());
            } else {
                finish(owner.head(), done.input(), data, owner.head().then());
            }
        } catch (ProblemException e) {
            fail(e.problem(), done, undos.size() > noted);
        }
    }

    /**
     * The task that holds a list has failed behind it.
     *
     * @param done the list, whose tasks are not done again
     * @param noted whether it is noted already what undoes the task; the place behind the end of the list says so
     */
    private void fail(Problem reason, Frame done, boolean noted) {
        List<Frame> before = List.copyOf(frames);
        fail(reason);
        if (status == Status.FAILED && frames.equals(before)) { // else a task further out has failed
            frames.add(done.at(noted ? end(done) + 1 : end(done)));
        }
    }

    private void finish(Task.Head head, JsonNode in, JsonNode raw, Flow flow) throws ProblemException {
        finish(head, in, raw, flow, new Engine.Answer(raw, Result.DONE, 0, ""));
    }

    private void finish(Task.Head head, JsonNode in, JsonNode raw, Flow flow, Engine.Answer answer)
            throws ProblemException {
        JsonNode output = raw;
        try {
            output = head.output().of(afterTask(raw, in, raw));
            if (head.export() != null) {
                context = head.export().of(afterTask(output, in, raw).with("output", output));
            }
        } finally { // the step is done, and has to be undone, also if its output fails
            if (head.undoes() && !undoing && answer.result() == Result.DONE) {
                undos.add(new State.Undo(
                        head.undo(),
                        JsonNodeFactory.instance
                                .objectNode()
                                .<com.fasterxml.jackson.databind.node.ObjectNode>set("input", in)
                                .set("output", output)));
            }
        }
        steps.end(answer.result(), answer.transaction(), answer.note());
        data = output;
        go(flow);
    }

    private void go(Flow flow) {
        Frame top = frames.removeLast();
        switch (flow) {
            case Flow.Next _ -> frames.add(top.at(top.next() + 1));
            case Flow.Exit _ -> frames.add(top.at(end(top)));
            case Flow.To(String name) -> frames.add(top.at(index(top, name)));
            case Flow.End _ -> {
                frames.clear();
                complete();
            }
        }
    }

    private int index(Frame frame, String name) {
        List<Task> tasks = definition.tasks(frame.tasks());
        for (int i = 0; i < tasks.size(); i++) {
            if (tasks.get(i).head().name().equals(name)) {
                return i;
            }
        }
        throw new IllegalStateException("the definition was not checked: " + name);
    }

    private void complete() {
        if (undoing) {
            undoNext();
            return;
        }
        try {
            data = definition.document().output().of(data(data));
            status = Status.COMPLETED;
        } catch (ProblemException e) {
            status = Status.FAILED;
            problem = e.problem();
        }
    }

    private void fail(Problem reason) {
        steps.end(Result.FAILED, 0, reason.toString());
        pending = null;
        for (int i = frames.size() - 1; i > 0; i--) {
            Frame frame = frames.get(i);
            if (task(frames.get(i - 1)) instanceof Task.Attempt attempt
                    && frame.tasks().equals(attempt.body())
                    && !isSpent(attempt, frames.get(i - 1), frame)
                    && catches(attempt, frames.get(i - 1), frame, reason)) {
                frames.subList(i, frames.size()).clear();
                recover(attempt, frame, reason);
                return;
            }
        }
        problem = reason;
        if (definition.document().undoesFailures() && !undoing) {
            undo();
        } else {
            status = Status.FAILED;
        }
    }

    /** Whether the last attempt has failed, and nothing is to be done about that: then the error goes on. */
    private boolean isSpent(Task.Attempt attempt, Frame owner, Frame failed) {
        return attempt.retry() != null && nextAttempt(attempt, owner, failed) == null && !attempt.recovers();
    }

    /** When the tasks of a {@code try} are done again; null if a limit is reached. */
    private @Nullable Instant nextAttempt(Task.Attempt attempt, Frame owner, Frame failed) {
        Task.Retry retry = attempt.retry();
        if (retry == null || failed.round() >= retry.retries()) {
            return null;
        }
        long seed = Descriptors.instance(definition, facts).toString().hashCode();
        Instant next = now.plus(retry.delay(failed.round(), seed));
        boolean isLate = retry.within() != null
                && owner.begun() != null
                && !next.isBefore(owner.begun().time().plus(retry.within()));
        return isLate ? null : next;
    }

    private boolean catches(Task.Attempt attempt, Frame owner, Frame failed, Problem reason) {
        JsonNode error = reason.json(place());
        Query.Data seen = inTask(owner, error, failed.input()).with(attempt.as(), error);
        try {
            for (var wanted : attempt.filter().of(seen).properties()) {
                String name = wanted.getKey().equals("details") ? "detail" : wanted.getKey();
                if (!error.path(name).asText().equals(wanted.getValue().asText())) {
                    return false;
                }
            }
            return (attempt.when() == null || attempt.when().holds(seen))
                    && (attempt.exceptWhen() == null || !attempt.exceptWhen().holds(seen));
        } catch (ProblemException _) {
            return false;
        }
    }

    private String place() {
        Frame top = top();
        return isDone(top) ? top.tasks() : present().head().place();
    }

    private void recover(Task.Attempt attempt, Frame failed, Problem reason) {
        JsonNode error = reason.json(attempt.head().place());
        Instant next = nextAttempt(attempt, top(), failed);
        if (next != null) {
            push(attempt.body(), failed.input(), Map.of(), failed.round() + 1);
            await(new Effect.Timer(next, true));
        } else if (attempt.recovers()) {
            push(attempt.recovery(), failed.input(), Map.of(attempt.as(), error), 0);
        } else {
            data = failed.input();
            int noted = undos.size();
            try {
                finish(attempt.head(), data, data, attempt.head().then());
            } catch (ProblemException e) {
                fail(e.problem(), failed, undos.size() > noted);
            }
        }
    }

    private void undo() {
        var compensation = new Compensation(definition, steps.newest(), undos);
        undos.clear();
        undos.addAll(compensation.undos());
        problem = compensation.explain(Objects.requireNonNull(problem));
        settleQuestion(); // going back needs nobody's yes
        undoing = true;
        status = Status.RUNNING;
        undoNext();
    }

    private void undoNext() {
        frames.clear();
        if (undos.isEmpty()) {
            status = Status.COMPENSATED;
        } else {
            State.Undo last = undos.removeLast();
            push(last.tasks(), last.input(), Map.of(), 0);
        }
    }

    State answer(Engine.Answer answer) {
        Effect effect = Objects.requireNonNull(pending).effect();
        pending = null;
        if (effect instanceof Effect.Approval) {
            settleQuestion();
        }
        if (!(effect instanceof Effect.Timer timer && timer.retry())) {
            Task.Head head = present().head();
            try {
                JsonNode in = head.input().of(beforeInput());
                JsonNode raw = effect instanceof Effect.Timer ? in : answer.value();
                finish(head, in, raw, head.then(), answer);
            } catch (ProblemException e) {
                steps.end(Result.FAILED, answer.transaction(), e.problem().toString());
                fail(e.problem());
            }
        }
        return run();
    }

    State refuse(Problem reason) {
        fail(reason);
        return run();
    }

    State retry() {
        status = Status.RUNNING;
        problem = undoing ? problem : null;
        if (pending != null) { // it was aborted, and goes on with this step
            return run();
        }
        if (frames.isEmpty()) { // only the output was left to be made
            complete();
        } else if (top().next() > end(top())) {
            undos.removeLast(); // it is noted again
            Frame done = frames.removeLast();
            frames.add(done.at(end(done)));
        } else if (!isDone(top())) {
            rewind();
        }
        return run();
    }

    /** Goes back to the beginning of the innermost list that is made to be tried again: what it has read may be out of date. */
    private void rewind() {
        for (int i = frames.size() - 1; i > 0; i--) {
            Frame frame = frames.get(i);
            if (task(frames.get(i - 1)) instanceof Task.Attempt attempt
                    && attempt.retry() != null
                    && frame.tasks().equals(attempt.body())) {
                frames.subList(i, frames.size()).clear();
                State.Begun first = top().begun();
                noteBeginning(first == null ? frame.input() : first.input());
                push(attempt.body(), frame.input(), Map.of(), 0);
                return;
            }
        }
    }

    State skip(String reason) {
        settleQuestion();
        pending = null;
        problem = undoing ? problem : null;
        if (frames.isEmpty()) {
            status = Status.COMPLETED;
        } else {
            status = Status.RUNNING;
            if (isDone(top())) { // what failed is the task that holds the list
                data = frames.removeLast().input();
            }
            Task task = present();
            steps.begin(task);
            steps.end(Result.SKIPPED, 0, reason);
            go(task.head().then());
        }
        return run();
    }

    State cancel(Problem reason, boolean undo) {
        if (pending != null) {
            steps.end(Result.FAILED, 0, reason.toString());
        }
        pending = null;
        problem = reason;
        if (undo) {
            undo();
        } else {
            status = Status.CANCELLED;
            frames.clear();
        }
        return run();
    }

    boolean holds(EventFilter.Place place, JsonNode value) throws ProblemException {
        var condition = (Effect.Condition) Objects.requireNonNull(pending).effect();
        JsonNode in = present().head().input().of(beforeInput());
        try {
            JsonNode at = JsonNodeFactory.instance
                    .objectNode()
                    .put("target", place.target())
                    .put("path", place.path());
            return Query.compile(condition.query()).holds(inTask(value, in).with(Map.of("input", in, "place", at)));
        } catch (IllegalArgumentException e) {
            throw new ProblemException(Problem.expression(String.valueOf(e.getMessage())));
        }
    }

    boolean accepts(int index, JsonNode event) {
        var listen = (Task.Listen) present();
        try {
            JsonNode in = definition.needs("input") ? listen.head().input().of(beforeInput()) : data;
            return listen.events().get(index).accepts(event, inTask(event, in).variables());
        } catch (ProblemException _) {
            return false;
        }
    }
}
