package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.IsoFields;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.thisptr.jackson.jq.Function;
import net.thisptr.jackson.jq.exception.JsonQueryException;
import net.thisptr.jackson.jq.internal.misc.JsonNodeUtils;

/** jq's {@code gmtime}, {@code mktime} and {@code strftime}, which jackson-jq lacks. Times are in UTC, names in English. */
final class JqDates {
    private static final int FORMAT_CHARS_MAX = 1000;
    private static final Pattern CONVERSION = Pattern.compile("%(.?)", Pattern.DOTALL);
    /** The conversions of C's strftime that are a pattern of {@link DateTimeFormatter}. */
    private static final Map<String, String> PATTERNS = Map.ofEntries(
            Map.entry("a", "EEE"),
            Map.entry("A", "EEEE"),
            Map.entry("b", "MMM"),
            Map.entry("h", "MMM"),
            Map.entry("B", "MMMM"),
            Map.entry("c", "EEE MMM ppd HH:mm:ss u"),
            Map.entry("d", "dd"),
            Map.entry("D", "MM/dd/uu"),
            Map.entry("x", "MM/dd/uu"),
            Map.entry("e", "ppd"),
            Map.entry("F", "u-MM-dd"),
            Map.entry("H", "HH"),
            Map.entry("I", "hh"),
            Map.entry("j", "DDD"),
            Map.entry("k", "ppH"),
            Map.entry("l", "pph"),
            Map.entry("m", "MM"),
            Map.entry("M", "mm"),
            Map.entry("p", "a"),
            Map.entry("r", "hh:mm:ss a"),
            Map.entry("R", "HH:mm"),
            Map.entry("S", "ss"),
            Map.entry("T", "HH:mm:ss"),
            Map.entry("X", "HH:mm:ss"),
            Map.entry("y", "uu"),
            Map.entry("Y", "u"),
            Map.entry("z", "xx"),
            Map.entry("Z", "'UTC'"),
            Map.entry("n", "\n"),
            Map.entry("t", "\t"),
            Map.entry("%", "%"));

    private JqDates() {}

    static Map<String, Function> functions() {
        return Map.of(
                "gmtime/0", (_, _, in, _, output, _) -> output.emit(brokenDown(in), null),
                "mktime/0",
                        (_, _, in, _, output, _) -> output.emit(
                                JsonNodeUtils.asNumericNode(ofArray(in).toEpochSecond()), null),
                "strftime/1",
                        (scope, arguments, in, _, output, _) ->
                                arguments.getFirst().apply(scope, in, format -> output.emit(format(in, format), null)));
    }

    private static ZonedDateTime ofSeconds(JsonNode seconds) throws JsonQueryException {
        if (!seconds.isNumber()) {
            throw new JsonQueryException("%s is no number of seconds", seconds);
        }
        try {
            return Instant.ofEpochSecond((long) Math.floor(seconds.doubleValue()))
                    .atZone(ZoneOffset.UTC);
        } catch (DateTimeException e) {
            throw new JsonQueryException(seconds + " is out of the range of times", e);
        }
    }

    /** Fields beyond their range carry over, as in C. */
    private static ZonedDateTime ofArray(JsonNode time) throws JsonQueryException {
        if (!time.isArray() || time.size() < 6 || !time.valueStream().allMatch(JsonNode::isNumber)) {
            throw new JsonQueryException("%s is no time as gmtime gives it", time);
        }
        try {
            return LocalDate.of(time.get(0).asInt(), 1, 1)
                    .atStartOfDay(ZoneOffset.UTC)
                    .plusMonths(time.get(1).asInt())
                    .plusDays(time.get(2).asInt() - 1L)
                    .plusHours(time.get(3).asInt())
                    .plusMinutes(time.get(4).asInt())
                    .plusSeconds(time.get(5).asInt());
        } catch (DateTimeException e) {
            throw new JsonQueryException("the year is out of the range of times", e);
        }
    }

    private static JsonNode brokenDown(JsonNode seconds) throws JsonQueryException {
        ZonedDateTime time = ofSeconds(seconds);
        double fraction = seconds.doubleValue() - Math.floor(seconds.doubleValue());
        return JsonNodeFactory.instance
                .arrayNode()
                .add(time.getYear())
                .add(time.getMonthValue() - 1)
                .add(time.getDayOfMonth())
                .add(time.getHour())
                .add(time.getMinute())
                .add(JsonNodeUtils.asNumericNode(time.getSecond() + fraction))
                .add(time.getDayOfWeek().getValue() % 7)
                .add(time.getDayOfYear() - 1);
    }

    private static JsonNode format(JsonNode in, JsonNode format) throws JsonQueryException {
        if (!format.isTextual() || format.textValue().length() > FORMAT_CHARS_MAX) {
            throw new JsonQueryException("strftime takes a format of at most " + FORMAT_CHARS_MAX + " characters");
        }
        ZonedDateTime time = in.isArray() ? ofArray(in) : ofSeconds(in);
        var text = new StringBuilder();
        Matcher conversion = CONVERSION.matcher(format.textValue());
        while (conversion.find()) {
            conversion.appendReplacement(text, Matcher.quoteReplacement(convert(conversion.group(1), time)));
        }
        return JsonNodeFactory.instance.textNode(conversion.appendTail(text).toString());
    }

    private static String convert(String letter, ZonedDateTime time) throws JsonQueryException {
        String pattern = PATTERNS.get(letter);
        if (pattern != null) {
            return DateTimeFormatter.ofPattern(pattern, Locale.US).format(time);
        }
        int weekday = time.getDayOfWeek().getValue();
        return switch (letter) {
            case "s" -> Long.toString(time.toEpochSecond());
            case "u" -> Integer.toString(weekday);
            case "w" -> Integer.toString(weekday % 7);
            case "G" -> Integer.toString(time.get(IsoFields.WEEK_BASED_YEAR));
            case "V" -> twoDigits(time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR));
            case "U" -> twoDigits((time.getDayOfYear() + 6 - weekday % 7) / 7);
            case "W" -> twoDigits((time.getDayOfYear() + 7 - weekday) / 7);
            default -> throw new JsonQueryException("strftime does not support '%" + letter + "'");
        };
    }

    private static String twoDigits(int number) {
        return String.format(Locale.ROOT, "%02d", number);
    }
}
