package dev.trimtab.core.target;

import dev.trimtab.core.target.Selector.Requirement;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the text of one {@link Selector}. */
final class SelectorParser {
    private static final int LENGTH_MAX = 4096;
    private static final int REQUIREMENTS_MAX = 64;

    /** A quoted value, an operator, a word, or any other character; empty at the end. */
    private static final Pattern TOKEN =
            Pattern.compile("\\s*+(\"(?:[^\"\\\\]++|\\\\.)*+\"|[=!]=|[^\\s,()=!<>\"]++|.|$)", Pattern.DOTALL);

    private static final Pattern VALUE = Pattern.compile("[\\w.-]+");

    private final String text;
    private final Matcher tokens;
    private String token = "";

    SelectorParser(String text) {
        this.text = text;
        this.tokens = TOKEN.matcher(text);
    }

    List<Requirement> requirements() {
        if (text.length() > LENGTH_MAX) {
            throw malformed("the selector is longer than " + LENGTH_MAX + " characters");
        }
        if (text.isBlank()) {
            throw malformed("the selector is empty; '*' selects all targets");
        }
        if (text.strip().equals("*")) {
            return List.of();
        }
        next();
        List<Requirement> all = new ArrayList<>();
        do {
            all.add(requirement());
        } while (accept(","));
        if (!token.isEmpty()) {
            throw expected("a comma or the end");
        }
        if (all.size() > REQUIREMENTS_MAX) {
            throw malformed("the selector has more than " + REQUIREMENTS_MAX + " requirements");
        }
        return List.copyOf(all);
    }

    private Requirement requirement() {
        if (accept("!")) {
            return new Requirement(label(), Set.of(), true);
        }
        String label = label();
        boolean isNegated = token.equals("!=") || token.equals("notin");
        if (accept("=") || accept("==") || accept("!=")) {
            return new Requirement(label, Set.of(value(isNegated)), isNegated);
        }
        if (accept("in") || accept("notin")) {
            return new Requirement(label, values(isNegated), isNegated);
        }
        if (!token.isEmpty() && !token.equals(",")) {
            throw expected("=, ==, !=, in, notin, a comma or the end");
        }
        return new Requirement(label, Set.of(), false);
    }

    private String label() {
        if (!TargetLabels.isName(token)) {
            throw expected("a label such as region or example.org/rack, or one of "
                    + String.join(", ", TargetLabels.BUILT_IN));
        }
        return next();
    }

    private Set<String> values(boolean isNegated) {
        if (!accept("(")) {
            throw expected("'('");
        }
        Set<String> values = new HashSet<>();
        do {
            values.add(value(isNegated));
        } while (accept(","));
        if (!accept(")")) {
            throw expected("a comma or ')'");
        }
        return values;
    }

    /** An empty value often comes from an unset variable. So it needs quotes, and cannot be negated, which would match everything. */
    private String value(boolean isNegated) {
        if (token.length() > (isNegated ? 2 : 1) && token.startsWith("\"")) {
            String quoted = next();
            return quoted.substring(1, quoted.length() - 1).replaceAll("(?s)\\\\(.)", "$1");
        }
        if (!VALUE.matcher(token).matches()) {
            throw expected(
                    "a value, without wildcards; one with other characters than [A-Za-z0-9._-] needs double quotes");
        }
        return next();
    }

    private boolean accept(String wanted) {
        boolean isThere = token.equals(wanted);
        if (isThere) {
            next();
        }
        return isThere;
    }

    /** Returns the present token, and moves on. */
    private String next() {
        String present = token;
        token = tokens.find() ? tokens.group(1) : "";
        return present;
    }

    private FailureException expected(String what) {
        String found = token.isEmpty() ? "ends too early" : "has '" + token + "' at character " + (tokens.start(1) + 1);
        return malformed("selector '" + text + "' " + found + "; expected is " + what);
    }

    private static FailureException malformed(String message) {
        return new Failure.Malformed(Path.ROOT, message).asException();
    }
}
