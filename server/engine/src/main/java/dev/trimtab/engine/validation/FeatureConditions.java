package dev.trimtab.engine.validation;

import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.Quirk;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.opendaylight.yangtools.yang.model.api.MustDefinition;

/**
 * Evaluates the {@code if-feature} extensions in a {@code must}, for {@link Quirk#CONDITIONAL_MUSTS}. The expressions are those of RFC 7950
 * section 7.20.2. A feature is known by its name alone, and all are enabled unless the model lists some. For one expression.
 */
final class FeatureConditions {
    private static final Pattern TOKEN = Pattern.compile("[()]|[^\\s()]+");

    private final ModelDescription model;
    private final Deque<String> tokens;

    private FeatureConditions(ModelDescription model, String expression) {
        this.model = model;
        this.tokens = TOKEN.matcher(expression)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(ArrayDeque::new));
    }

    /** Whether a rule applies with the features of its model. */
    static boolean hold(MustDefinition must, ModelDescription model) {
        var declared = must.asEffectiveStatement().getDeclared();
        return !model.quirks().contains(Quirk.CONDITIONAL_MUSTS)
                || declared == null
                || declared.declaredSubstatements().stream()
                        .filter(one -> one.statementDefinition()
                                .getStatementName()
                                .getLocalName()
                                .equals("if-feature"))
                        .allMatch(one -> new FeatureConditions(model, String.valueOf(one.rawArgument())).any());
    }

    private boolean any() {
        boolean result = all();
        while (take("or")) {
            result |= all();
        }
        return result;
    }

    private boolean all() {
        boolean result = factor();
        while (take("and")) {
            result &= factor();
        }
        return result;
    }

    private boolean factor() {
        if (take("not")) {
            return !factor();
        }
        if (take("(")) {
            boolean inner = any();
            var _ = take(")");
            return inner;
        }
        String name = String.valueOf(tokens.poll());
        String feature = name.substring(name.indexOf(':') + 1);
        return model.features().isEmpty()
                || model.features().values().stream().flatMap(Set::stream).anyMatch(feature::equals);
    }

    private boolean take(String token) {
        return token.equals(tokens.peek()) && tokens.poll() != null;
    }
}
