package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.base.Ascii;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What an undo does about the steps that have no {@code compensate}. A definition without any has its transactions taken back. In
 * any other the author has chosen what is undone. Either way, the undo names the steps that stay.
 */
final class Compensation {
    /** Place of the list that takes one transaction back. */
    static final String AUTOMATIC = "/undo";

    static final List<Task> TASKS = List.of(new Task.Call(
            new Task.Head(
                    "undoTransaction",
                    AUTOMATIC + "/0/undoTransaction",
                    0,
                    null,
                    Template.SAME,
                    Template.SAME,
                    null,
                    Task.Flow.NEXT,
                    JsonNodeFactory.instance.objectNode(),
                    false),
            "trimtab.undo",
            Template.SAME));

    private static final Set<String> WRITES = Set.of("trimtab.set", "trimtab.undo");
    private static final int STAYING_CHARS_MAX = 400;
    private static final int REASON_CHARS_MAX = 500;

    private final List<State.Undo> undos;
    private final List<String> staying = new ArrayList<>();

    /** @param noted what the steps have noted for their undo */
    Compensation(Definition definition, List<State.Step> steps, List<State.Undo> noted) {
        this.undos = new ArrayList<>(noted);
        boolean isAutomatic =
                definition.allTasks().noneMatch(task -> task.head().undoes());
        var tasks = definition
                .allTasks()
                .collect(Collectors.toMap(task -> task.head().place(), task -> task));
        if (steps.size() == State.STEPS_MAX
                && steps.getFirst().number() > 1
                && tasks.values().stream().anyMatch(task -> acts(task) && !isCovered(task))) {
            staying.add("those before step " + steps.getFirst().number());
        }
        for (State.Step step : steps) {
            Task task = tasks.get(step.task());
            boolean isCommitted = step.transaction() != 0;
            if (task == null || (!isCommitted && step.result() != State.Result.DONE) || isCovered(task)) {
                continue;
            }
            if (isAutomatic && isCommitted && task instanceof Task.Call call && WRITES.contains(call.function())) {
                undos.add(new State.Undo(
                        AUTOMATIC, JsonNodeFactory.instance.objectNode().put("transaction", step.transaction())));
            } else if (acts(task) || (isAutomatic && isCommitted)) {
                staying.add(task.head().name() + (isCommitted ? " (transaction " + step.transaction() + ")" : ""));
            }
        }
    }

    /** Whether an undo is noted for the task, or for a task that holds it. */
    private boolean isCovered(Task task) {
        return undos.stream()
                .map(undo -> undo.tasks().replaceFirst("/metadata/compensate$", ""))
                .anyMatch(task.head()::isWithin);
    }

    private static boolean acts(Task task) {
        return switch (task) {
            case Task.Run _ -> true;
            case Task.Call call
            when call.function().equals("http") ->
                !call.head().definition().at("/with/method").asText().equalsIgnoreCase("get");
            case Task.Call call ->
                WRITES.contains(call.function()) || call.function().equals("trimtab.call");
            default -> false;
        };
    }

    /** In the order of the steps. */
    List<State.Undo> undos() {
        return undos;
    }

    /** The reason of the undo, with the steps that stay. */
    Problem explain(Problem reason) {
        if (staying.isEmpty()) {
            return reason;
        }
        String names = staying.stream().distinct().collect(Collectors.joining(", "));
        return new Problem(
                reason.type(),
                reason.status(),
                reason.title(),
                Ascii.truncate(reason.toString(), REASON_CHARS_MAX, "...") + "; these steps are not undone: "
                        + Ascii.truncate(names, STAYING_CHARS_MAX, "..."));
    }
}
