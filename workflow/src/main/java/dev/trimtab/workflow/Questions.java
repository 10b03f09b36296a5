package dev.trimtab.workflow;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the questions that a skip would pass without asking them. */
public final class Questions {
    private final Lookup lookup;
    private final Set<Definition> seen = new HashSet<>();

    /** Finds the workflow that a task runs. */
    @FunctionalInterface
    public interface Lookup {
        /** Finds the newest version if none is given. */
        Optional<Definition> find(String name, @Nullable String version);
    }

    private Questions(Lookup lookup) {
        this.lookup = lookup;
    }

    /** Whether the step at which an instance has failed holds a question that the instance has not asked at that step. */
    public static boolean wouldSkipUnasked(Definition definition, State state, Lookup lookup) {
        State.Question question = state.question();
        if (state.frames().isEmpty() || (question != null && question.step() == state.count())) {
            return false;
        }
        State.Frame top = state.frames().getLast();
        List<Task> list = definition.tasks(top.tasks());
        if (top.next() >= list.size()) {
            return false; // the list has run
        }
        String place = list.get(top.next()).head().place();
        return new Questions(lookup)
                .ask(definition.allTasks().filter(task -> task.head().isWithin(place)));
    }

    private boolean ask(Stream<Task> tasks) {
        return tasks.anyMatch(task -> switch (task) {
            case Task.Call call -> call.function().equals("trimtab.approve");
            case Task.Run run ->
                run.await()
                        && lookup.find(run.workflow(), run.version())
                                .filter(seen::add)
                                .filter(other -> ask(other.allTasks()))
                                .isPresent();
            default -> false;
        });
    }
}
