package dev.trimtab.engine.xpath;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Sets;
import dev.trimtab.engine.expression.Expression;
import dev.trimtab.engine.pattern.Replacement;
import dev.trimtab.engine.pattern.XsdPatternException;
import dev.trimtab.engine.type.IpPrefix;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** Compiles a call of a function that only templates have. Each gives nothing for an input that is not set. No message has a value: it may be secret. */
record TemplateFunctions(ExprCompiler exprs, Expression.Call call, Scope scope) {
    /** Below this a number of XPath is exact. */
    private static final double HOST_MAX = 1L << 53;

    Typed compile(Function function) {
        return switch (function) {
            case IF -> choice();
            case LOOKUP -> Typed.value(lookup());
            case REPLACE -> Typed.value(replace());
            case IP_HOST -> {
                Expr.OfOptionalText number = argument(1);
                Expr.OfOptionalText host = ofPrefix((prefix, context) -> host(prefix, number.asNumber(context)));
                yield Typed.value(
                        (Expr.OfOptionalText) context -> number.find(context).flatMap(_ -> host.find(context)));
            }
            case IP_MASK -> Typed.value(ofPrefix((prefix, _) -> mask(prefix)));
            case IP_LENGTH -> Typed.value(ofPrefix((prefix, _) -> Integer.toString(prefix.length())));
            default -> throw new IllegalArgumentException(function + " is no function of templates");
        };
    }

    /** Only the branch that is chosen is evaluated. */
    private Typed choice() {
        Expr condition = scope.condition(compiled(0)).expr();
        Typed then = compiled(1);
        if (call.arguments().size() == 2) {
            Expr.OfOptionalText text = text(1, then);
            return Typed.value((Expr.OfOptionalText)
                    context -> condition.asBoolean(context) ? text.find(context) : Optional.empty());
        }
        Typed otherwise = compiled(2);
        if (then.expr() instanceof Expr.OfNodes one && otherwise.expr() instanceof Expr.OfNodes other) {
            Expr.OfNodes nodes = context -> (condition.asBoolean(context) ? one : other).select(context);
            return new Typed(
                    nodes, Sets.union(then.places(), otherwise.places()).immutableCopy());
        }
        if (then.expr() instanceof Expr.OfBoolean one && otherwise.expr() instanceof Expr.OfBoolean other) {
            return Typed.value(
                    (Expr.OfBoolean) context -> (condition.asBoolean(context) ? one : other).asBoolean(context));
        }
        Expr.OfOptionalText one = text(1, then);
        Expr.OfOptionalText other = text(2, otherwise);
        return Typed.value((Expr.OfOptionalText) context -> (condition.asBoolean(context) ? one : other).find(context));
    }

    private Expr.OfOptionalText lookup() {
        String name = literal(0, "the name of its table");
        Map<String, String> table = requireNonNull(scope.variables()).tables().get(name);
        if (table == null) {
            throw new UnsupportedXPathException("there is no table '" + name + "'", call.position());
        }
        Expr.OfOptionalText key = argument(1);
        if (call.arguments().size() == 3) {
            Expr.OfOptionalText otherwise = argument(2);
            return context -> key.find(context).map(table::get).or(() -> otherwise.find(context));
        }
        return context -> key.find(context)
                .map(found -> Optional.ofNullable(table.get(found))
                        .orElseThrow(
                                () -> new EvaluationException("looks up a key that the table '" + name + "' lacks")));
    }

    private Expr.OfOptionalText replace() {
        Expr.OfOptionalText text = argument(0);
        try {
            var replacement = new Replacement(literal(1, "its pattern"), literal(2, "its replacement"));
            return context -> text.find(context)
                    .map(found -> replacement.in(found, context.node().tree()::spend));
        } catch (XsdPatternException e) {
            throw new UnsupportedXPathException("replace() is wrong: " + e.getMessage(), call.position());
        }
    }

    private Expr.OfOptionalText ofPrefix(BiFunction<IpPrefix, Context, String> function) {
        Expr.OfOptionalText text = argument(0);
        return context -> text.find(context).map(found -> {
            IpPrefix prefix = IpPrefix.parse(found);
            if (prefix == null || !found.contains("/")) {
                throw new EvaluationException(
                        "gives " + call.function() + "() a text that is no IP prefix, such as 10.0.0.0/24");
            }
            return function.apply(prefix, context);
        });
    }

    /** Hosts count from 1. Only a prefix of one or two addresses has a host at its first address. */
    private static String host(IpPrefix prefix, double number) {
        if (number >= 1 && number < HOST_MAX && number == Math.rint(number)) {
            long offset = (long) number - (prefix.length() >= prefix.bits() - 1 ? 1 : 0);
            var address = new IpPrefix(prefix.first().add(BigInteger.valueOf(offset)), prefix.bits(), prefix.bits());
            if (prefix.isHost(address)) {
                return address.address();
            }
        }
        throw new EvaluationException("asks ip-host() for a host that the prefix does not have");
    }

    private static String mask(IpPrefix prefix) {
        BigInteger ones = BigInteger.ONE.shiftLeft(prefix.bits()).subtract(BigInteger.ONE);
        return new IpPrefix(ones, prefix.length(), prefix.bits()).address();
    }

    private Typed compiled(int index) {
        return exprs.compile(call.arguments().get(index), scope);
    }

    private Expr.OfOptionalText argument(int index) {
        return text(index, compiled(index));
    }

    private Expr.OfOptionalText text(int index, Typed typed) {
        return Expr.OfOptionalText.of(ExprCompiler.valueOf(call.arguments().get(index), typed, scope));
    }

    private String literal(int index, String what) {
        if (call.arguments().get(index) instanceof Expression.Literal(String text)) {
            return text;
        }
        throw new UnsupportedXPathException(call.function() + "() needs " + what + " in quotes", call.position());
    }
}
