package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import net.thisptr.jackson.jq.Expression;
import net.thisptr.jackson.jq.PathOutput;
import net.thisptr.jackson.jq.Scope;
import net.thisptr.jackson.jq.exception.JsonQueryException;
import net.thisptr.jackson.jq.internal.misc.Pair;
import net.thisptr.jackson.jq.internal.operators.BinaryOperator;
import net.thisptr.jackson.jq.internal.tree.ArrayConstruction;
import net.thisptr.jackson.jq.internal.tree.FunctionCall;
import net.thisptr.jackson.jq.internal.tree.NegativeExpression;
import net.thisptr.jackson.jq.internal.tree.ObjectConstruction;
import net.thisptr.jackson.jq.internal.tree.RecursionOperator;
import net.thisptr.jackson.jq.internal.tree.ReduceExpression;
import net.thisptr.jackson.jq.internal.tree.StringInterpolation;
import net.thisptr.jackson.jq.internal.tree.Tuple;
import net.thisptr.jackson.jq.internal.tree.binaryop.assignment.Assignment;
import net.thisptr.jackson.jq.internal.tree.binaryop.assignment.ComplexAssignment;
import net.thisptr.jackson.jq.internal.tree.binaryop.assignment.UpdateAssignment;
import net.thisptr.jackson.jq.internal.tree.fieldaccess.BracketExtractFieldAccess;
import net.thisptr.jackson.jq.internal.tree.fieldaccess.BracketFieldAccess;
import net.thisptr.jackson.jq.path.Path;
import org.jspecify.annotations.Nullable;

/** Rewrites a syntax tree of jq so that whatever repeats or creates values charges the {@link Budget}. See ADR 40. */
final class JqMeter {
    private static final int REFERENCE_BYTES = 8;
    private static final int PATH_BYTES = 64;
    /** Of a character in a builder that grows, and then in the string. */
    private static final int BUILT_CHAR_BYTES = 6;

    private JqMeter() {}

    /** Accounts for one value that an expression gives; may throw {@link Budget.ExceededException}. */
    interface Charge {
        void of(Budget budget, JsonNode in, JsonNode out);
    }

    static Expression meter(Expression tree) {
        return (Expression) node(tree);
    }

    /** An expression whose values are charged before they are handed on. */
    static Expression charged(Expression expression, Charge charge) {
        return (scope, in, path, output, requirePath) -> {
            Budget budget = Budget.present();
            expression.apply(
                    scope,
                    in,
                    path,
                    (value, at) -> {
                        budget.step();
                        charge.of(budget, in, value);
                        output.emit(value, at);
                    },
                    requirePath);
        };
    }

    /** For a value all of whose nodes may be new. */
    static void chargeDeep(Budget budget, JsonNode in, JsonNode out) {
        if (!JsonSize.isSame(out, in)) {
            budget.check(out, in);
            budget.charge(JsonSize.added(out, in).bytes());
        }
    }

    /** For a new node whose children are charged already. */
    private static void chargeShallow(Budget budget, JsonNode in, JsonNode out) {
        budget.charge(JsonSize.ownBytes(out));
        budget.check(out, in);
    }

    private static Object node(Object node) {
        JqTree.rewrite(node, (field, child) -> child(node, field, node(child)));
        return switch (node) {
            case ArrayConstruction array -> charged(array, JqMeter::chargeShallow);
            case ObjectConstruction object -> charged(object, JqMeter::chargeShallow);
            case StringInterpolation text -> charged(text, JqMeter::chargeShallow);
            case NegativeExpression number -> charged(number, JqMeter::chargeShallow);
            case BracketFieldAccess slice
            when JqTree.require(slice, "isRange", Boolean.class) -> charged(slice, JqMeter::chargeShallow);
            case Expression assignment
            when isAssignment(assignment) -> charged(assignment, (budget, in, out) -> budget.check(out, in));
            case Tuple _, BracketExtractFieldAccess _, RecursionOperator _ ->
                charged((Expression) node, (_, _, _) -> {});
            case BinaryOperator operator -> new Operator(operator);
            default -> node;
        };
    }

    private static boolean isAssignment(Object node) {
        return node instanceof Assignment || node instanceof UpdateAssignment || node instanceof ComplexAssignment;
    }

    /** Charges for what a parent does with the values of a child. */
    private static Object child(Object parent, String field, Object child) {
        if (parent instanceof StringInterpolation && child instanceof Pair<?, ?> part) {
            return Pair.of(part._1, charged((Expression) part._2, JqMeter::chargeInterpolated));
        }
        if (!(child instanceof Expression expression)) {
            return child;
        }
        return switch (parent) {
            case ArrayConstruction _ -> collected(expression);
            case FunctionCall call
            when JqFunctions.collects(JqTree.require(call, "name", String.class)) -> collected(expression);
            case StringInterpolation _ -> charged(expression, JqMeter::chargeInterpolated);
            case ReduceExpression _ when field.equals("reduceExpr") -> new Round(expression);
            case ReduceExpression _
            when field.equals("initExpr") ->
                charged(
                        expression,
                        (budget, _, out) -> budget.charge(budget.measure(out).bytes()));
            case BracketFieldAccess _
            when field.equals("startExpr") -> charged(expression, (_, _, out) -> JqGuards.requireIndex(out));
            default ->
                !isAssignment(parent) ? expression : field.equals("lhs") ? assigned(expression) : collected(expression);
        };
    }

    private static Expression collected(Expression expression) {
        return charged(expression, (budget, _, _) -> budget.charge(REFERENCE_BYTES));
    }

    private static void chargeInterpolated(Budget budget, JsonNode in, JsonNode part) {
        budget.charge(BUILT_CHAR_BYTES * budget.measure(part).chars());
    }

    /** One round of {@code reduce}: of all that it creates, only the accumulator stays. */
    private record Round(Expression update) implements Expression {
        @Override
        public void apply(Scope scope, JsonNode in, Path path, PathOutput output, boolean requirePath)
                throws JsonQueryException {
            Budget budget = Budget.present();
            budget.step();
            long before = budget.held();
            @Nullable JsonNode[] last = {null};
            update.apply(scope, in, value -> last[0] = value);
            JsonNode next = last[0];
            if (next != null) {
                budget.keepAtMost(before + Budget.growth(in, next));
                output.emit(next, null);
            }
        }
    }

    private static Expression assigned(Expression places) {
        return (scope, in, path, output, requirePath) -> {
            Budget budget = Budget.present();
            budget.charge(JsonSize.ownBytes(in));
            places.apply(
                    scope,
                    in,
                    path,
                    (value, at) -> {
                        budget.charge(PATH_BYTES);
                        output.emit(value, at == null ? null : new Place(at, budget));
                    },
                    requirePath);
        };
    }

    /** The left side of an assignment, which copies each container on its way. */
    private record Place(Path path, Budget budget) implements Path {
        @Override
        public void toJsonNode(ArrayNode out) throws JsonQueryException {
            path.toJsonNode(out);
        }

        @Override
        public void get(JsonNode in, Path from, PathOutput output, boolean permissive) throws JsonQueryException {
            path.get(in, from, output, permissive);
        }

        @Override
        public JsonNode mutate(JsonNode in, Mutation mutation, boolean makeParent) throws JsonQueryException {
            budget.step();
            ArrayNode elements = JsonNodeFactory.instance.arrayNode();
            path.toJsonNode(elements);
            JqGuards.requirePath(budget, elements);
            long before = budget.held();
            JsonNode out = path.mutate(in, mutation, makeParent);
            JsonSize added = JsonSize.added(out, in);
            if (added.excess().isPresent()) {
                budget.measure(out);
            }
            long growth = Math.max(0, added.bytes() - JsonSize.added(in, out).bytes());
            budget.keepAtMost(before);
            budget.charge(growth);
            return out;
        }
    }

    private record Operator(BinaryOperator operator) implements BinaryOperator {
        @Override
        public JsonNode apply(ObjectMapper mapper, JsonNode left, JsonNode right) throws JsonQueryException {
            Budget budget = Budget.present();
            budget.step();
            JqGuards.requireOperands(budget, image(), left, right);
            JsonNode out = operator.apply(mapper, left, right);
            if (!JsonSize.isSame(out, left) && !JsonSize.isSame(out, right)) {
                if (image().equals("*") || image().equals("/")) {
                    chargeDeep(budget, left, out);
                } else {
                    chargeShallow(budget, left, out);
                }
            }
            return out;
        }

        @Override
        public String image() {
            return operator.image();
        }
    }
}
