package dev.trimtab.queries.list;

import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.type.InvalidValueException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the text of a filter.
 *
 * <pre>
 * filter = all { "or" all }
 * all    = one { "and" one }
 * one    = "not" one | "(" filter ")" | leaf [ how value ]
 * how    = "=" | "!=" | "&lt;" | "&lt;=" | "&gt;" | "&gt;=" | "contains" | "prefix"
 * leaf   = name { "/" name }
 * value  = a word, or any text between two ' or two "
 * </pre>
 */
final class FilterParser {
    private static final int LENGTH_MAX = 2000;
    private static final int WORDS_MAX = 200;
    private static final int LEVELS_MAX = 20;
    private static final Pattern WORD =
            Pattern.compile("\\s*(?:([()]|!=|<=|>=|[=<>])|('[^']*'|\"[^\"]*\")|([^\\s()=<>!'\"]+))\\s*");

    private final Instance list;
    private final Function<String, LeafPath> leaves;
    private final List<String> words = new ArrayList<>();
    private int at;
    private int level;

    /** @param leaves finds the leaf of a name */
    FilterParser(Instance list, String text, Function<String, LeafPath> leaves) {
        this.list = list;
        this.leaves = leaves;
        if (text.length() > LENGTH_MAX) {
            throw LeafPath.malformed(list, "the filter has more than " + LENGTH_MAX + " characters");
        }
        Matcher matcher = WORD.matcher(text);
        int end = 0;
        while (end < text.length()) {
            if (!matcher.find(end) || matcher.start() != end || words.size() == WORDS_MAX) {
                throw wrong("a text without its end, a sign that is unknown, or too much, from '" + text.substring(end)
                        + "'");
            }
            words.add(matcher.group().strip());
            end = matcher.end();
        }
    }

    private RuntimeException wrong(String reason) {
        return LeafPath.malformed(list, "the filter is wrong: " + reason);
    }

    Filter filter() {
        Filter filter = any();
        if (at < words.size()) {
            throw wrong("'and' or 'or' is missing before '" + words.get(at) + "'");
        }
        return filter;
    }

    private boolean take(String word) {
        boolean isNext = at < words.size() && words.get(at).equals(word);
        at += isNext ? 1 : 0;
        return isNext;
    }

    private String next(String what) {
        if (at == words.size()) {
            throw wrong("it ends where " + what + " is missing");
        }
        return words.get(at++);
    }

    private Filter any() {
        Filter filter = all();
        while (take("or")) {
            filter = new Filter.Or(filter, all());
        }
        return filter;
    }

    private Filter all() {
        Filter filter = one();
        while (take("and")) {
            filter = new Filter.And(filter, one());
        }
        return filter;
    }

    private Filter one() {
        if (++level > LEVELS_MAX) {
            throw wrong("more than " + LEVELS_MAX + " levels");
        }
        Filter filter;
        if (take("not")) {
            filter = new Filter.Not(one());
        } else if (take("(")) {
            filter = any();
            if (!take(")")) {
                throw wrong("a ')' is missing");
            }
        } else {
            filter = test(leaves.apply(next("a leaf")));
        }
        level--;
        return filter;
    }

    private Filter test(LeafPath leaf) {
        String how = at < words.size() ? words.get(at) : "";
        return switch (how) {
            case "=" -> compares(leaf, Filter.Comparison.EQUAL);
            case "!=" -> new Filter.Not(compares(leaf, Filter.Comparison.EQUAL));
            case "<" -> compares(leaf, Filter.Comparison.LESS);
            case "<=" -> compares(leaf, Filter.Comparison.AT_MOST);
            case ">" -> compares(leaf, Filter.Comparison.GREATER);
            case ">=" -> compares(leaf, Filter.Comparison.AT_LEAST);
            case "contains" -> new Filter.Contains(leaf, part(), false);
            case "prefix" -> new Filter.Contains(leaf, part(), true);
            default -> new Filter.Present(leaf);
        };
    }

    private Filter compares(LeafPath leaf, Filter.Comparison comparison) {
        String text = value();
        try {
            return new Filter.Compares(
                    leaf, comparison, LeafValue.written(leaf.leaf().type(), text));
        } catch (InvalidValueException e) {
            throw wrong("'" + leaf.leaf().name() + "': " + e.message());
        }
    }

    private String part() {
        return value().toLowerCase(Locale.ROOT);
    }

    /** The value after the word that says how it is compared. */
    private String value() {
        at++;
        String word = next("a value");
        if (word.startsWith("'") || word.startsWith("\"")) {
            return word.substring(1, word.length() - 1);
        }
        if ("()=<>!".indexOf(word.charAt(0)) >= 0) {
            throw wrong("'" + word + "' stands where a value is missing");
        }
        return word;
    }
}
