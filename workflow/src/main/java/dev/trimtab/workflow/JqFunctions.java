package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.thisptr.jackson.jq.BuiltinFunctionLoader;
import net.thisptr.jackson.jq.Expression;
import net.thisptr.jackson.jq.Function;
import net.thisptr.jackson.jq.PathOutput;
import net.thisptr.jackson.jq.Scope;
import net.thisptr.jackson.jq.Version;
import net.thisptr.jackson.jq.Versions;
import net.thisptr.jackson.jq.exception.JsonQueryException;
import net.thisptr.jackson.jq.internal.JsonQueryFunction;
import net.thisptr.jackson.jq.internal.javacc.ExpressionParser;
import net.thisptr.jackson.jq.path.Path;

/** The functions that expressions can call: those of jackson-jq, those of jq that it lacks, and {@code entry}. All are metered. */
final class JqFunctions {
    static final Version JQ = Versions.JQ_1_7;

    /** What looks at the clock, at the server's environment, or at its functions. */
    private static final Set<String> IMPURE =
            Set.of("now", "env", "debug", "debug_scope", "builtins", "input", "inputs");
    /** Functions in Java that keep all values of an argument. */
    private static final Set<String> COLLECTING =
            Set.of("sort_by", "group_by", "min_by", "max_by", "pow", "atan2", "_sub_impl");
    /** Functions in Java that give a part of their input. */
    private static final Set<String> SELECTING = Set.of("getpath/1", "min_by/1", "max_by/1");

    private static final Scope SCOPE = load();

    private JqFunctions() {}

    static Scope newScope() {
        return Scope.newChildScope(SCOPE);
    }

    /** @param function such as {@code map/1} */
    static boolean exists(String function) {
        return SCOPE.getLocalFunctions().containsKey(function);
    }

    static boolean collects(String name) {
        return COLLECTING.contains(name);
    }

    private static Scope load() {
        Scope scope = Scope.newEmptyScope();
        Map<String, Function> all =
                new HashMap<>(BuiltinFunctionLoader.getInstance().listFunctions(JQ, scope));
        all.keySet().removeIf(name -> IMPURE.contains(name.replaceAll("/\\d+$", "")));
        all.putAll(JqDates.functions());
        all.put("_match_impl/3", JqRegex::match);
        all.put("_sub_impl/3", JqRegex::substitute);
        all.put("entry/2", new PathEntry());
        all.put("dnslabel/0", new DnsLabel());
        define(all, scope, "_nwise", "range(0; [length, 1] | max; $n) as $i | .[$i:$i + $n]", "$n");
        define(all, scope, "todate", "todateiso8601");
        define(all, scope, "fromdate", "fromdateiso8601");
        define(all, scope, "paths", "path(..) | select(length > 0)"); // the library's leaves out nulls
        define(all, scope, "isempty", "[first(stream)] == []", "stream");
        define(all, scope, "IN", ". as $value | isempty(stream | select(. == $value)) | not", "stream");
        define(all, scope, "IN", "isempty(select(source == stream)) | not", "source", "stream");
        define(all, scope, "INDEX", "[stream | {key: (key | tostring), value: .}] | from_entries", "stream", "key");
        define(all, scope, "INDEX", "INDEX(.[]; key)", "key");
        define(all, scope, "abs", "if . < 0 then -(.) else . end");
        all.forEach((name, function) -> scope.addFunction(name, metered(name, function)));
        JqLoops.functions().forEach(scope::addFunction);
        return scope;
    }

    private static void define(Map<String, Function> all, Scope scope, String name, String body, String... parameters) {
        try {
            all.put(
                    name + "/" + parameters.length,
                    new JsonQueryFunction(name, List.of(parameters), ExpressionParser.compile(body, JQ), scope));
        } catch (JsonQueryException e) {
            throw new IllegalStateException("the body of " + name + " is no expression", e);
        }
    }

    private static Function metered(String name, Function function) {
        if (!(function instanceof JsonQueryFunction)) {
            return new InJava(name, function, !SELECTING.contains(name));
        }
        JqTree.rewrite(function, (_, child) -> child instanceof Expression body ? JqMeter.meter(body) : child);
        return (scope, arguments, in, path, output, version) -> {
            Budget.present().step();
            function.apply(scope, arguments, in, path, output, version);
        };
    }

    /** A function that cannot be metered from within: it is checked before, and charged after. */
    private record InJava(String name, Function function, boolean creates) implements Function {
        @Override
        public void apply(
                Scope scope, List<Expression> arguments, JsonNode in, Path path, PathOutput output, Version version)
                throws JsonQueryException {
            Budget budget = Budget.present();
            budget.step();
            JqGuards.requireInput(budget, name, in);
            List<Expression> guarded = new ArrayList<>(arguments);
            if (!guarded.isEmpty()) {
                guarded.set(
                        0,
                        JqMeter.charged(
                                guarded.getFirst(),
                                (_, _, value) -> JqGuards.requireArgument(budget, name, in, value)));
            }
            function.apply(
                    scope,
                    guarded,
                    in,
                    path,
                    (value, at) -> {
                        budget.step();
                        if (creates) {
                            JqMeter.chargeDeep(budget, in, value);
                        }
                        output.emit(value, at);
                    },
                    version);
        }
    }
}
