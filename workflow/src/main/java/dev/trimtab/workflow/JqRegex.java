package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.JsonNodeType;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import net.thisptr.jackson.jq.Expression;
import net.thisptr.jackson.jq.PathOutput;
import net.thisptr.jackson.jq.Scope;
import net.thisptr.jackson.jq.Version;
import net.thisptr.jackson.jq.exception.JsonQueryException;
import net.thisptr.jackson.jq.internal.misc.OnigUtils;
import net.thisptr.jackson.jq.internal.misc.Preconditions;
import net.thisptr.jackson.jq.internal.misc.UnicodeUtils;
import net.thisptr.jackson.jq.path.Path;
import org.joni.Matcher;
import org.joni.Region;
import org.jspecify.annotations.Nullable;

/** The two functions beneath all of jq's regular expressions. They replace those of jackson-jq, whose searches cannot be stopped. */
final class JqRegex {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int PATTERN_CHARS_MAX = 4000;
    /** Of a match or a group as an object, without its text. */
    private static final int SPAN_BYTES = 450;
    /** Of a character in UTF-8 and in the index of code points. */
    private static final int CHAR_BYTES = 15;

    private final Budget budget = Budget.present();
    private final OnigUtils.Pattern pattern;
    private final byte[] text;

    /** A match or a group, in bytes; {@code begin} is negative for a group that took no part. */
    private record Span(int begin, int end, @Nullable String name, List<Span> groups) {}

    private JqRegex(JsonNode in, JsonNode regex, JsonNode flags) throws JsonQueryException {
        Preconditions.checkInputType("a regular expression", in, JsonNodeType.STRING);
        Preconditions.checkArgumentType("a regular expression", 1, regex, JsonNodeType.STRING);
        Preconditions.checkArgumentType("a regular expression", 2, flags, JsonNodeType.STRING, JsonNodeType.NULL);
        if (regex.textValue().length() > PATTERN_CHARS_MAX) {
            throw new Budget.ExceededException(
                    "a regular expression has more than " + PATTERN_CHARS_MAX + " characters");
        }
        budget.requireRoom((long) CHAR_BYTES * in.textValue().length());
        this.pattern = new OnigUtils.Pattern(regex.textValue(), flags.textValue());
        this.text = in.textValue().getBytes(StandardCharsets.UTF_8);
    }

    /** {@code _match_impl(regex; flags; isTest)}. */
    @SuppressWarnings("unused") // the parameters of a Function
    static void match(
            Scope scope, List<Expression> arguments, JsonNode in, Path path, PathOutput output, Version version)
            throws JsonQueryException {
        for (JsonNode isTest : values(arguments.get(2), scope, in)) {
            for (JsonNode flags : values(arguments.get(1), scope, in)) {
                arguments.getFirst().apply(scope, in, regex -> {
                    JsonNode result = new JqRegex(in, regex, flags).result(isTest.asBoolean());
                    output.emit(result, null);
                });
            }
        }
    }

    /** {@code _sub_impl(regex; replacement; flags)}. */
    @SuppressWarnings("unused") // the parameters of a Function
    static void substitute(
            Scope scope, List<Expression> arguments, JsonNode in, Path path, PathOutput output, Version version)
            throws JsonQueryException {
        for (JsonNode regex : values(arguments.getFirst(), scope, in)) {
            for (JsonNode flags : values(arguments.get(2), scope, in)) {
                new JqRegex(in, regex, flags).replace(arguments.get(1), scope, output);
            }
        }
    }

    private static List<JsonNode> values(Expression expression, Scope scope, JsonNode in) throws JsonQueryException {
        List<JsonNode> values = new ArrayList<>();
        expression.apply(scope, in, value -> {
            Budget.present().charge(Long.BYTES);
            values.add(value);
        });
        return values;
    }

    private List<Span> find(boolean all) {
        List<Span> matches = new ArrayList<>();
        int offset = 0;
        do {
            budget.step();
            Matcher matcher = RegexWatchdog.search(pattern.regex, text, offset);
            if (matcher == null) {
                break;
            }
            Span match = span(matcher);
            matches.add(match);
            offset = match.end() > match.begin() ? match.end() : nextCharacter(match.end());
        } while (all && offset < text.length);
        return matches;
    }

    private int nextCharacter(int offset) {
        int next = offset + 1;
        while (next < text.length && (text[next] & 0xC0) == 0x80) {
            next++;
        }
        return next;
    }

    private Span span(Matcher matcher) {
        List<Span> groups = new ArrayList<>();
        Region region = matcher.getRegion();
        for (int i = 1; region != null && i < region.getNumRegs(); i++) {
            budget.charge(SPAN_BYTES + 2L * (region.getEnd(i) - region.getBeg(i)));
            groups.add(new Span(region.getBeg(i), region.getEnd(i), pattern.names[i], List.of()));
        }
        budget.charge(SPAN_BYTES);
        return new Span(matcher.getBegin(), matcher.getEnd(), null, groups);
    }

    private JsonNode result(boolean isTest) {
        long before = budget.held();
        List<Span> found = find(!isTest && pattern.global);
        budget.keepAtMost(before); // the result is charged
        if (isTest) {
            return JSON.booleanNode(!found.isEmpty());
        }
        int[] characters = UnicodeUtils.UTF8CharIndex(text);
        ArrayNode matches = JSON.arrayNode();
        for (Span match : found) {
            ArrayNode captures =
                    describe(match, characters, matches.addObject()).putArray("captures");
            for (Span group : match.end() > match.begin() ? match.groups() : List.<Span>of()) {
                describe(group, characters, captures.addObject()).put("name", group.name());
            }
        }
        return matches;
    }

    private ObjectNode describe(Span span, int[] characters, ObjectNode json) {
        boolean isMatched = span.begin() >= 0;
        return json.put("offset", isMatched ? characters[span.begin()] : -1)
                .put("length", isMatched ? characters[span.end()] - characters[span.begin()] : 0)
                .put("string", text(span));
    }

    private @Nullable String text(Span span) {
        return span.begin() < 0 ? null : text(span.begin(), span.end());
    }

    private String text(int begin, int end) {
        return new String(text, begin, end - begin, StandardCharsets.UTF_8);
    }

    /** Gives one string for each combination of replacements. */
    private void replace(Expression replacement, Scope scope, PathOutput output) throws JsonQueryException {
        List<Span> matches = find(pattern.global);
        List<List<JsonNode>> choices = new ArrayList<>();
        for (Span match : matches) {
            ObjectNode named = JSON.objectNode();
            match.groups().stream()
                    .filter(group -> group.name() != null)
                    .forEach(group -> named.put(group.name(), text(group)));
            choices.add(values(replacement, scope, named));
        }
        int[] chosen = new int[matches.size()];
        boolean isMore = choices.stream().noneMatch(List::isEmpty);
        while (isMore) {
            var result = new StringBuilder();
            int copied = 0;
            for (int i = 0; i < chosen.length; i++) {
                result.append(text(copied, matches.get(i).begin()))
                        .append(choices.get(i).get(chosen[i]).asText());
                Budget.requireText(result.length());
                copied = matches.get(i).end();
            }
            output.emit(JSON.textNode(result.append(text(copied, text.length)).toString()), null);
            isMore = advance(chosen, choices);
        }
    }

    private static boolean advance(int[] chosen, List<List<JsonNode>> choices) {
        for (int i = 0; i < chosen.length; i++) {
            chosen[i] = (chosen[i] + 1) % choices.get(i).size();
            if (chosen[i] != 0) {
                return true;
            }
        }
        return false;
    }
}
