package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import net.thisptr.jackson.jq.Expression;
import net.thisptr.jackson.jq.Function;
import net.thisptr.jackson.jq.PathOutput;
import net.thisptr.jackson.jq.Scope;
import net.thisptr.jackson.jq.exception.JsonQueryException;
import net.thisptr.jackson.jq.internal.misc.JsonNodeUtils;
import net.thisptr.jackson.jq.path.Path;
import org.jspecify.annotations.Nullable;

/** jq's loops without recursion: those of jackson-jq fill the stack after a few hundred rounds. */
final class JqLoops {
    private static final int PENDING_BYTES = 32;

    private JqLoops() {}

    private record Value(JsonNode json, @Nullable Path path) {}

    /** One round: emits what it has to, and hands the values of the next rounds to {@code next}. */
    private interface Body {
        void run(Scope scope, List<Expression> arguments, Value value, PathOutput output, PathOutput next)
                throws JsonQueryException;
    }

    static Map<String, Function> functions() {
        return Map.of(
                "until/2", loop(JqLoops::until),
                "while/2", loop(JqLoops::whilst),
                "recurse/1", loop(JqLoops::recurse),
                "recurse/2", loop(JqLoops::recurse));
    }

    private static Function loop(Body body) {
        return (scope, arguments, in, path, output, _) -> {
            Deque<Value> pending = new ArrayDeque<>(List.of(new Value(in, path)));
            List<Value> next = new ArrayList<>();
            while (!pending.isEmpty()) {
                body.run(scope, arguments, pending.pop(), output, (json, at) -> {
                    Budget.present().step();
                    Budget.present().charge(PENDING_BYTES);
                    next.add(new Value(json, at));
                });
                next.reversed().forEach(pending::push);
                next.clear();
            }
        };
    }

    private static void until(Scope scope, List<Expression> arguments, Value value, PathOutput output, PathOutput next)
            throws JsonQueryException {
        arguments.getFirst().apply(scope, value.json(), isDone -> {
            if (JsonNodeUtils.asBoolean(isDone)) {
                output.emit(value.json(), value.path());
            } else {
                arguments.get(1).apply(scope, value.json(), value.path(), next, false);
            }
        });
    }

    private static void whilst(Scope scope, List<Expression> arguments, Value value, PathOutput output, PathOutput next)
            throws JsonQueryException {
        arguments.getFirst().apply(scope, value.json(), holds -> {
            if (JsonNodeUtils.asBoolean(holds)) {
                output.emit(value.json(), value.path());
                arguments.get(1).apply(scope, value.json(), value.path(), next, false);
            }
        });
    }

    /** Without a condition it ends at null, as in jackson-jq. */
    private static void recurse(
            Scope scope, List<Expression> arguments, Value value, PathOutput output, PathOutput next)
            throws JsonQueryException {
        output.emit(value.json(), value.path());
        PathOutput filtered = (child, at) -> {
            if (arguments.size() > 1) {
                arguments.get(1).apply(scope, child, holds -> {
                    if (JsonNodeUtils.asBoolean(holds)) {
                        next.emit(child, at);
                    }
                });
            } else if (!child.isNull()) {
                next.emit(child, at);
            }
        };
        arguments.getFirst().apply(scope, value.json(), value.path(), filtered, false);
    }
}
