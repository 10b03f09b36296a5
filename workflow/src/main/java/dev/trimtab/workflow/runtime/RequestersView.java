package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.databind.node.NullNode;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.Problem;
import dev.trimtab.workflow.State;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An instance for the user whose change has started it, and who has no rights to its workflow. The workflow acts with its own groups, so its
 * data and its texts may have anybody's values. This view has only how the instance stands, and what it waits for.
 */
final class RequestersView {
    private static final String HIDDEN = "the details are shown to those who may read the workflow";

    private RequestersView() {}

    static Instance of(Instance whole) {
        State state = whole.state();
        State.Pending pending = state.pending();
        Instance.Pause pause = whole.pause();
        return new Instance(
                whole.id(),
                whole.workflow(),
                whole.version(),
                whole.by(),
                "",
                whole.started(),
                whole.ended(),
                whole.parent(),
                whole.heard(),
                whole.keepsKey(),
                new State(
                        state.status(),
                        NullNode.getInstance(),
                        List.of(),
                        NullNode.getInstance(),
                        NullNode.getInstance(),
                        pending == null
                                ? null
                                : new State.Pending(
                                        pending.number(), pending.since(), of(pending.effect()), pending.made()),
                        List.of(),
                        state.undoing(),
                        List.of(),
                        state.count(),
                        of(state.problem()),
                        null),
                whole.dialect(),
                whole.cause(),
                pause == null ? null : new Instance.Pause(pause.by(), HIDDEN, pause.since()));
    }

    private static Effect of(Effect effect) {
        return switch (effect) {
            case Effect.Timer timer -> timer;
            case Effect.Approval asked ->
                new Effect.Approval(asked.group(), "", asked.until(), asked.excludesRequester());
            case Effect.Outcome _ -> waitingFor("the backends to confirm its change");
            case Effect.Condition _ -> waitingFor("a condition");
            case Effect.Request _ -> waitingFor("an answer of another system");
            case Effect.Child _ -> waitingFor("another workflow");
            case Effect.AwaitEvent _ -> waitingFor("an event");
            case Effect.Read _, Effect.Change _, Effect.Call _ -> waitingFor("");
        };
    }

    private static Effect waitingFor(String what) {
        return new Effect.Call("", NullNode.getInstance(), NullNode.getInstance(), what);
    }

    private static @Nullable Problem of(@Nullable Problem problem) {
        return problem == null ? null : Problem.standard("runtime", problem.status(), HIDDEN);
    }
}
