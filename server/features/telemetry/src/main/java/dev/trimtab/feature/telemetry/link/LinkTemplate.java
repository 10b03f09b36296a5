package dev.trimtab.feature.telemetry.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.net.PercentEscaper;
import dev.trimtab.core.authz.RulePattern;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The part of a link's URL that follows the server. A placeholder's place decides how its value is escaped, and places where no escaping
 * is known to be right are refused.
 *
 * @param query in the language of the log server; empty for none
 */
record LinkTemplate(String page, String query) {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-zA-Z][\\w.-]*|/[^{}]*)}");
    private static final Pattern VALUE = Pattern.compile("target|(/[a-zA-Z_][\\w.-]*+)++");
    private static final List<String> TIMES = List.of("from", "to", "from-ms", "to-ms", "seconds");
    private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)*+'|`[^`]*+`");
    private static final PercentEscaper LITERAL = new PercentEscaper("-._~:/?#@!$&'()*+,;=%", false);

    Optional<String> problem() {
        if (!page.startsWith("/")
                || Pattern.compile("%(?!\\p{XDigit}{2})").matcher(page).find()) {
            return Optional.of("the page must begin with a slash, and have %25 for a percent sign");
        }
        if (page.contains("{query}") == query.isEmpty()) {
            return Optional.of("a link needs both a query and {query} in its page, or neither");
        }
        return Stream.concat(
                        placeholders(page).map(this::problemInPage),
                        placeholders(query).map(this::problemInQuery))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<String> problemInPage(MatchResult at) {
        String name = at.group(1);
        boolean isParameter = page.substring(0, at.start()).matches("(?s).*[?&][\\w.-]+=")
                && page.substring(at.end()).matches("(?s)|[&#].*");
        if (page.lastIndexOf('?', at.start()) < 0) {
            return Optional.of(
                    at.group() + " must come after the page's question mark, where it cannot change the path");
        } else if (name.equals("query")) {
            return unless(
                    isParameter || isIn('"', at) || isIn('\'', at),
                    "{query} must be a whole parameter, a JSON string \"{query}\" or a Rison string '{query}'");
        } else if (VALUE.matcher(name).matches()) {
            return unless(isParameter, at.group() + " must be a whole parameter of the page, or be in the query");
        }
        return unless(
                TIMES.contains(name),
                at.group() + " is unknown; a page can have query, target, a leaf's path without keys, and " + TIMES);
    }

    private Optional<String> problemInQuery(MatchResult at) {
        if (!VALUE.matcher(at.group(1)).matches()) {
            return Optional.of(
                    at.group() + " is unknown; a query can have {target} and leaves such as {/site/site-id}");
        }
        String before = query.substring(0, at.start());
        return unless(
                !endsInQuotes(before) && !before.strip().endsWith("~"),
                at.group() + " becomes a quoted string, so it cannot be inside quotes or be a regular expression");
    }

    private static Optional<String> unless(boolean isRight, String problem) {
        return isRight ? Optional.empty() : Optional.of(problem);
    }

    private boolean isIn(char quote, MatchResult at) {
        return page.startsWith(quote + at.group() + quote, at.start() - 1)
                && !endsInQuotes(page.substring(0, at.start() - 1));
    }

    private static boolean endsInQuotes(String text) {
        return STRING.matcher(text).replaceAll("").matches("(?s).*[\"'`].*");
    }

    private static Stream<MatchResult> placeholders(String text) {
        return PLACEHOLDER.matcher(text).results();
    }

    Stream<RulePattern> leaves() {
        return Stream.concat(placeholders(page), placeholders(query))
                .map(at -> at.group(1))
                .filter(name -> name.startsWith("/") && VALUE.matcher(name).matches())
                .map(RulePattern::parse);
    }

    /** @param values of {@code target}, and of each of the {@link #leaves} by its path */
    String fill(Map<String, String> values, Instant from, Instant to) {
        Map<String, String> all = new HashMap<>(values);
        all.put("from", from.toString());
        all.put("to", to.toString());
        all.put("from-ms", Long.toString(from.toEpochMilli()));
        all.put("to-ms", Long.toString(to.toEpochMilli()));
        all.put("seconds", Long.toString(Duration.between(from, to).toSeconds()));
        all.put(
                "query",
                PLACEHOLDER.matcher(query).replaceAll(at -> Matcher.quoteReplacement(quoted(value(values, at)))));
        return LITERAL.escape(PLACEHOLDER.matcher(page).replaceAll(at -> encoded(value(all, at), at)));
    }

    private static String value(Map<String, String> values, MatchResult at) {
        return Objects.requireNonNull(values.get(at.group(1)));
    }

    /** LogQL, KQL and LogsQL read JSON's escapes. Grafana would take {@code $name} and {@code [[name]]} for its variables. */
    private static String quoted(String value) {
        return new TextNode(value).toString().replace("$", "\\u0024").replace("[", "\\u005b");
    }

    private String encoded(String value, MatchResult at) {
        String text = value;
        if (isIn('"', at)) {
            text = new String(JsonStringEncoder.getInstance().quoteAsString(value));
        } else if (isIn('\'', at)) {
            text = value.replace("!", "!!").replace("'", "!'");
        }
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}
