package dev.trimtab.engine.xpath;

import dev.trimtab.engine.expression.AxisName;
import dev.trimtab.engine.expression.Expression;
import dev.trimtab.engine.expression.Operator;
import dev.trimtab.model.Quirk;
import dev.trimtab.model.XPathExtension;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.opendaylight.yangtools.yang.model.api.type.LeafrefTypeDefinition;

/** Compiles every form of expression but location paths and function calls. */
final class ExprCompiler {
    private final PathCompiler paths;
    private final YangFunctionCompiler yangFunctions;
    private final FunctionCompiler functions;
    private final Identities identities;
    private final Extensions extensions;
    private final TypedComparisons booleans;
    private final boolean isAbsentUnequal;

    ExprCompiler(Identities identities, Extensions extensions, TypedComparisons booleans, Set<Quirk> quirks) {
        this.booleans = booleans;
        this.isAbsentUnequal = quirks.contains(Quirk.ABSENT_UNEQUAL);
        this.identities = identities;
        this.extensions = extensions;
        this.paths = new PathCompiler(this, extensions, quirks.contains(Quirk.ANY_MODULE_NAMES));
        this.yangFunctions = new YangFunctionCompiler(this, identities);
        this.functions = new FunctionCompiler(this, yangFunctions, extensions);
    }

    /** The nodes that a value of {@code type} at {@code place} refers to. */
    Typed leafrefTargets(Place place, LeafrefTypeDefinition type, Reads reads) {
        return yangFunctions.targets(place, type, reads);
    }

    Typed compile(Expression expression, Scope scope) {
        Typed typed = compileAlone(expression, scope);
        int distance = Distance.of(expression);
        return scope.isSharedFrom(distance) && !(typed.expr() instanceof Expr.OfOptionalText)
                ? new Typed(SharedExpr.of(typed.expr(), distance), typed.places())
                : typed;
    }

    private Typed compileAlone(Expression expression, Scope scope) {
        return switch (expression) {
            case Expression.Path path -> paths.compile(path, scope);
            case Expression.Continued path -> paths.compileFrom(compile(path.start(), scope), path.steps(), scope);
            case Expression.Filter filter -> filter(filter, scope);
            case Expression.Call call -> functions.compile(call, scope);
            case Expression.Variable variable -> variable(variable, scope);
            case Expression.Union union -> union(union, scope);
            case Expression.Disjunction any -> Typed.value(any(conditions(any.operands(), scope)));
            case Expression.Conjunction all -> Typed.value(all(conditions(all.operands(), scope)));
            case Expression.Binary binary -> Typed.value(binary(binary, scope));
            case Expression.Negation negation -> Typed.value(negated(valueOf(negation.operand(), scope)));
            case Expression.Literal literal -> Typed.value(literal(literal.text()));
            case Expression.Numeral number -> Typed.value(number(number.value()));
        };
    }

    /** Compiles an expression whose one value is used: of nodes, that of the first. */
    Expr valueOf(Expression expression, Scope scope) {
        return valueOf(expression, compile(expression, scope), scope);
    }

    /** The same for one that is compiled already. */
    static Expr valueOf(Expression expression, Typed typed, Scope scope) {
        scope.reads().addValues(typed.places());
        addFirst(expression, typed, scope);
        return typed.expr();
    }

    /** Compiles an expression whose value is used, not only the existence of its nodes. */
    private Typed typedValueOf(Expression expression, Scope scope) {
        Typed typed = compile(expression, scope);
        scope.reads().addValues(typed.places());
        return typed;
    }

    /** A template is refused if order matters, so it must not count a leaf of the one entry that a predicate looks at. */
    private static void addFirst(Expression expression, Typed typed, Scope scope) {
        if (scope.variables() == null
                || !typed.places().stream().allMatch(place -> isSingle(expression, place.schema()))) {
            scope.reads().addFirst(typed.places());
        }
    }

    /** Whether a path goes up from the context node, and then down to {@code end} through no list. */
    private static boolean isSingle(Expression expression, XSchema end) {
        if (!(expression instanceof Expression.Path path)) {
            return false;
        }
        XSchema at = end;
        for (Expression.Step step : path.steps().stream()
                .dropWhile(up -> up.axis() == AxisName.PARENT || up.axis() == AxisName.SELF)
                .toList()) {
            if (step.axis() != AxisName.CHILD || at == null || at.repeats()) {
                return false;
            }
            at = at.parent();
        }
        return true;
    }

    static Typed current(Scope scope) {
        return new Typed((Expr.OfNodes) context -> List.of(context.current()), scope.current());
    }

    static Expr.OfText literal(String text) {
        return new Expr.Constant(text);
    }

    private static Expr.OfNumber number(double number) {
        return _ -> number;
    }

    private static Expr.OfNumber negated(Expr expr) {
        return context -> -expr.asNumber(context);
    }

    private static Expr.OfBoolean any(List<Typed> parts) {
        List<Expr> exprs = parts.stream().map(Typed::expr).toList();
        return context -> exprs.stream().anyMatch(expr -> expr.asBoolean(context));
    }

    private static Expr.OfBoolean all(List<Typed> parts) {
        List<Expr> exprs = parts.stream().map(Typed::expr).toList();
        return context -> exprs.stream().allMatch(expr -> expr.asBoolean(context));
    }

    private List<Typed> conditions(List<Expression> parts, Scope scope) {
        return parts.stream().map(part -> scope.condition(compile(part, scope))).toList();
    }

    private List<Typed> compileAll(List<Expression> parts, Scope scope) {
        return parts.stream().map(part -> compile(part, scope)).toList();
    }

    private Typed variable(Expression.Variable variable, Scope scope) {
        if (scope.variables() != null) {
            return scope.variables().compile(variable);
        }
        if (!variable.name().equals("this")) {
            throw new UnsupportedXPathException(
                    "YANG has no variables, and so no $" + variable.name(), variable.position());
        }
        extensions.require(XPathExtension.THIS_VARIABLE, "the variable $this", variable.position());
        return current(scope);
    }

    private Typed filter(Expression.Filter filter, Scope scope) {
        Typed filtered = compile(filter.operand(), scope);
        Expr.OfNodes nodes = filtered.nodes("a predicate", filter.position());
        List<Expr> predicates = predicates(filter.predicates(), scope.at(filtered.places()));
        Expr.OfNodes kept = context -> {
            List<XNode> left = DocumentOrder.sorted(nodes.select(context));
            for (Expr predicate : predicates) {
                left = Step.filter(left, predicate, context);
            }
            return left;
        };
        return new Typed(kept, filtered.places());
    }

    /** Compiles the predicates of one step. */
    List<Expr> predicates(List<Expression> predicates, Scope scope) {
        List<Expr> compiled = new ArrayList<>();
        for (Expression predicate : predicates) {
            compiled.add(scope.condition(compile(predicate, scope)).expr());
            if (Syntax.isPositional(predicate)) {
                scope.reads().orderMatters();
            }
        }
        return compiled;
    }

    private Expr binary(Expression.Binary binary, Scope scope) {
        Typed leftSide = typedValueOf(binary.left(), scope);
        Typed rightSide = typedValueOf(binary.right(), scope);
        Expr left = identities.comparable(leftSide.expr(), binary.left(), rightSide, scope);
        Expr right = identities.comparable(rightSide.expr(), binary.right(), leftSide, scope);
        if (binary.operator().isArithmetic()) {
            addFirst(binary.left(), leftSide, scope);
            addFirst(binary.right(), rightSide, scope);
        }
        return switch (binary.operator()) {
            case PLUS -> (Expr.OfNumber) context -> left.asNumber(context) + right.asNumber(context);
            case MINUS -> (Expr.OfNumber) context -> left.asNumber(context) - right.asNumber(context);
            case MULTIPLY -> (Expr.OfNumber) context -> left.asNumber(context) * right.asNumber(context);
            case DIVIDE -> (Expr.OfNumber) context -> left.asNumber(context) / right.asNumber(context);
            case REMAINDER -> (Expr.OfNumber) context -> left.asNumber(context) % right.asNumber(context);
            case EQUAL, NOT_EQUAL, GREATER, GREATER_OR_EQUAL, LESS, LESS_OR_EQUAL ->
                comparison(
                        binary.operator(),
                        new Side(left, booleans.comparable(left, leftSide.places(), binary.right(), scope)),
                        new Side(right, booleans.comparable(right, rightSide.places(), binary.left(), scope)));
        };
    }

    /** One side of a comparison, as it is written and as it is compared. */
    private record Side(Expr written, Expr compared) {
        /** Whether it has nodes that meet a boolean, which only asks whether they exist. */
        boolean asksForExistence(Side other) {
            return compared instanceof Expr.OfNodes && other.compared instanceof Expr.OfBoolean;
        }

        boolean isAbsent(Context context) {
            return written instanceof Expr.OfNodes nodes
                    && nodes.select(context).isEmpty();
        }
    }

    private Expr comparison(Operator operator, Side left, Side right) {
        Expr.OfBoolean plain = Comparison.of(operator).compile(left.compared(), right.compared());
        if (!isAbsentUnequal
                || (operator != Operator.EQUAL && operator != Operator.NOT_EQUAL)
                || left.asksForExistence(right)
                || right.asksForExistence(left)) {
            return plain;
        }
        return (Expr.OfBoolean) context -> left.isAbsent(context) == right.isAbsent(context)
                ? plain.asBoolean(context)
                : operator == Operator.NOT_EQUAL;
    }

    private Typed union(Expression.Union union, Scope scope) {
        List<Typed> parts = compileAll(union.operands(), scope);
        List<Expr.OfNodes> sets =
                parts.stream().map(part -> part.nodes("|", union.position())).toList();
        Set<Place> places = new LinkedHashSet<>();
        parts.forEach(part -> places.addAll(part.places()));
        Expr.OfNodes all = context -> {
            Set<XNode> nodes = new LinkedHashSet<>();
            sets.forEach(set -> nodes.addAll(set.select(context)));
            return List.copyOf(nodes);
        };
        return new Typed(all, places);
    }
}
