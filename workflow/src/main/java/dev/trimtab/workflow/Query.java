package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.thisptr.jackson.jq.Expression;
import net.thisptr.jackson.jq.Scope;
import net.thisptr.jackson.jq.exception.JsonQueryException;
import net.thisptr.jackson.jq.internal.javacc.ExpressionParser;
import net.thisptr.jackson.jq.internal.javacc.ExpressionParserConstants;
import net.thisptr.jackson.jq.internal.javacc.Token;

/** An expression in jq. Immutable and thread-safe. */
final class Query {
    private static final int CHARS_MAX = 4000;

    private final Expression compiled;
    private final JqNames names;
    private final String text;

    private Query(Expression tree, String text) {
        this.names = JqNames.of(tree);
        this.compiled = JqMeter.meter(tree);
        this.text = text;
    }

    /** What an expression is evaluated on: {@code .} and the variables by their names without {@code $}. */
    record Data(JsonNode in, Map<String, JsonNode> variables) {
        Data with(String name, JsonNode value) {
            return with(Map.of(name, value));
        }

        Data with(Map<String, JsonNode> more) {
            Map<String, JsonNode> all = new HashMap<>(variables);
            all.putAll(more);
            return new Data(in, all);
        }
    }

    /** Whether a text has the marks of an expression around it. */
    static boolean isMarked(String text) {
        return text.startsWith("${") && text.endsWith("}");
    }

    /**
     * Compiles an expression, with or without the marks around it.
     *
     * @throws IllegalArgumentException with what is wrong
     */
    static Query compile(String text) {
        String bare =
                isMarked(text.strip()) ? text.strip().substring(2, text.strip().length() - 1) : text;
        if (bare.length() > CHARS_MAX) {
            throw new IllegalArgumentException("an expression has at most " + CHARS_MAX + " characters");
        }
        try {
            Expression compiled = ExpressionParser.compile(bare, JqFunctions.JQ);
            if (definesFunction(bare)) {
                throw new IllegalArgumentException("'def' is not supported");
            }
            return new Query(compiled, bare.strip());
        } catch (JsonQueryException | RuntimeException | Error e) { // the parser's own errors are no exceptions
            throw new IllegalArgumentException("'" + bare.strip() + "' is no expression of jq: " + firstLine(e), e);
        }
    }

    /** The work of such functions cannot be counted, so that one could go on for ever. */
    private static boolean definesFunction(String text) {
        var tokens = new ExpressionParser(new StringReader(text));
        Token token = tokens.getNextToken();
        while (token.kind != ExpressionParserConstants.EOF) {
            Token next = tokens.getNextToken();
            if (token.kind == ExpressionParserConstants.KEYWORD_DEF && next.kind != ExpressionParserConstants.COLON) {
                return true;
            }
            token = next;
        }
        return false;
    }

    private static String firstLine(Throwable e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("it cannot be read");
    }

    /** The variables and functions that it uses. */
    JqNames names() {
        return names;
    }

    /** The one value that the expression gives; null if it gives none. */
    JsonNode of(Data data) throws ProblemException {
        try {
            return Budget.limit(() -> evaluate(data, Budget.present()));
        } catch (StackOverflowError _) {
            throw failed("it recurses too deeply");
        } catch (JsonQueryException | RuntimeException e) {
            throw failed(firstLine(e));
        }
    }

    private JsonNode evaluate(Data data, Budget budget) throws JsonQueryException {
        Scope scope = JqFunctions.newScope();
        data.variables().forEach(scope::setValue);
        List<JsonNode> values = new ArrayList<>(1);
        long before = budget.held();
        budget.beginExpression();
        try {
            compiled.apply(scope, data.in(), value -> {
                if (!values.isEmpty()) {
                    throw new IllegalArgumentException("it gives several values; put [ ] around it for a list");
                }
                values.add(value);
            });
            return values.isEmpty() ? NullNode.getInstance() : values.getFirst();
        } finally {
            if (budget.held() > before) { // only the result stays
                budget.keepAtMost(before
                        + (values.isEmpty() ? 0 : JsonSize.of(values.getFirst()).bytes()));
            }
        }
    }

    private ProblemException failed(String reason) {
        return new ProblemException(Problem.expression("'" + text + "' fails: " + reason));
    }

    /** Whether the value is anything but false and null, as jq has it. */
    boolean holds(Data data) throws ProblemException {
        JsonNode value = of(data);
        return !value.isNull() && !(value.isBoolean() && !value.booleanValue());
    }

    @Override
    public String toString() {
        return text;
    }
}
