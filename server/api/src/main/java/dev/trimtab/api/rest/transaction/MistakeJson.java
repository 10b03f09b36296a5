package dev.trimtab.api.rest.transaction;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Problem;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.failure.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** What is wrong with operations, as JSON: a violation is told with its target and the number of the operation that is to blame. */
final class MistakeJson {
    static final String NUMBER = "operation";

    private MistakeJson() {}

    /** @param operations by the numbers that the mistakes have */
    static List<ObjectNode> violations(List<Mistake> mistakes, IntFunction<@Nullable Operation> operations) {
        List<ObjectNode> all = new ArrayList<>();
        for (Mistake mistake : mistakes) {
            int number = mistake.operation();
            for (JsonNode violation : violations(mistake, number == 0 ? null : operations.apply(number))) {
                ObjectNode json = Json.object();
                if (number > 0) {
                    json.put(NUMBER, number);
                }
                json.put("target", mistake.target().value());
                all.add(json.setAll((ObjectNode) violation));
            }
        }
        return all;
    }

    private static ArrayNode violations(Mistake mistake, @Nullable Operation operation) {
        if (mistake.failure() instanceof Failure.Invalid invalid) {
            return Problem.violations(invalid.violations());
        }
        Problem problem = Problems.of(mistake.failure());
        ArrayNode one = Json.array();
        ObjectNode json = one.addObject();
        if (operation != null) {
            json.put("path", operation.path().toString());
        }
        json.put("rule", problem.type()).put("message", problem.detail());
        return one;
    }
}
