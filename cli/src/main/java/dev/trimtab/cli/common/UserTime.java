package dev.trimtab.cli.common;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.TypeConversionException;

/**
 * A time as a user writes it: a whole day, a clock time, an age, or {@code now}.
 *
 * @param start the first instant of a day; otherwise the time itself
 * @param end the last instant of a day; otherwise the time itself
 */
public record UserTime(Instant start, Instant end) {
    /** For the help of an option. */
    public static final String EXAMPLES = "such as 2027-01-04, '2027-01-04 18:00', 12h or yesterday";

    private static final Pattern DAY_AND_TIME = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\d|TODAY|YESTERDAY)(?:[ T](\\d\\d?:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?) ?(Z|[+-]\\d\\d:\\d\\d)?)?");

    /**
     * Reads a time. An age such as {@code 12h} counts back from {@code now}.
     *
     * @param zone applies unless the text has an offset
     * @throws TypeConversionException if the text is no time
     */
    public static UserTime parse(String text, Instant now, ZoneId zone) {
        if (text.strip().equalsIgnoreCase("now")) {
            return at(now);
        }
        if (Seconds.isDuration(text)) {
            return at(now.minusSeconds(new Seconds().convert(text)));
        }
        Matcher parts = DAY_AND_TIME.matcher(text.strip().toUpperCase(Locale.ROOT));
        if (!parts.matches()) {
            throw new TypeConversionException("'" + text + "' is not a time " + EXAMPLES);
        }
        try {
            return of(parts, LocalDate.ofInstant(now, zone), zone);
        } catch (DateTimeException _) {
            throw new TypeConversionException("'" + text + "' names a day, time or offset that does not exist");
        }
    }

    private static UserTime of(Matcher parts, LocalDate today, ZoneId zone) {
        LocalDate day = switch (parts.group(1)) {
            case "TODAY" -> today;
            case "YESTERDAY" -> today.minusDays(1);
            default -> LocalDate.parse(parts.group(1));
        };
        String clock = parts.group(2);
        if (clock == null) {
            return new UserTime(
                    day.atStartOfDay(zone).toInstant(),
                    day.plusDays(1).atStartOfDay(zone).toInstant().minusNanos(1));
        }
        return at(day.atTime(LocalTime.parse(clock.indexOf(':') == 1 ? "0" + clock : clock))
                .atZone(parts.group(3) == null ? zone : ZoneOffset.of(parts.group(3)))
                .toInstant());
    }

    private static UserTime at(Instant time) {
        return new UserTime(time, time);
    }
}
