package dev.trimtab.workflow;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Five fields: minute, hour, day of the month, month, and day of the week, from 0 for Sunday; such as <code>0 3 * * 1-5</code>.
 *
 * <p>A field is {@code *}, or a list of numbers and ranges, each with a step if wanted. If both days are given, one of them is enough.
 */
record Cron(
        Set<Integer> minutes,
        Set<Integer> hours,
        Set<Integer> days,
        Set<Integer> months,
        Set<Integer> weekdays,
        boolean isOneDayEnough) {
    /** A 29th of February can be eight years away. */
    private static final int YEARS_MAX = 9;

    private static final String ANY = "*";

    /** @throws IllegalArgumentException with what is wrong */
    static Cron parse(String text) {
        List<String> fields = List.of(text.strip().split("\\s+"));
        if (fields.size() != 5) {
            throw new IllegalArgumentException(
                    "'" + text + "' does not have the five fields minute, hour, day, month and weekday");
        }
        Set<Integer> weekdays = field(fields.get(4), 0, 7);
        if (weekdays.remove(7)) {
            weekdays.add(0);
        }
        return new Cron(
                field(fields.get(0), 0, 59),
                field(fields.get(1), 0, 23),
                field(fields.get(2), 1, 31),
                field(fields.get(3), 1, 12),
                weekdays,
                !fields.get(2).startsWith(ANY) && !fields.get(4).startsWith(ANY));
    }

    private static Set<Integer> field(String text, int least, int most) {
        Set<Integer> values = new TreeSet<>();
        for (String part : text.split(",", -1)) {
            if (!part.matches("(\\*|\\d{1,2}(-\\d{1,2})?)(/[1-9]\\d?)?")) {
                throw wrong(text, least, most);
            }
            String[] rangeAndStep = part.split("/", 2);
            String[] range = rangeAndStep[0].split("-", 2);
            int first = range[0].equals(ANY) ? least : Integer.parseInt(range[0]);
            int last = range.length == 2 ? Integer.parseInt(range[1]) : part.matches("\\d+") ? first : most;
            if (first < least || last > most || first > last) {
                throw wrong(text, least, most);
            }
            int step = rangeAndStep.length == 2 ? Integer.parseInt(rangeAndStep[1]) : 1;
            for (int value = first; value <= last; value += step) {
                values.add(value);
            }
        }
        return values;
    }

    private static IllegalArgumentException wrong(String text, int least, int most) {
        return new IllegalArgumentException("'" + text + "' is no *, and no list of numbers and ranges from " + least
                + " to " + most + ", such as 1-5 or */10");
    }

    /**
     * The first time after another one; empty if none comes.
     *
     * <p>When clocks change, a schedule for every hour follows the clock. Any other one runs once: a time that is skipped runs when the
     * clocks have jumped, and a time that comes twice runs the first time.
     */
    Optional<Instant> next(Instant after, ZoneId zone) {
        ZoneRules rules = zone.getRules();
        if (hours.size() == 24) {
            return nextByClock(after, rules);
        }
        Optional<LocalDateTime> local = next(LocalDateTime.ofInstant(after, zone));
        while (local.isPresent()) {
            ZoneOffsetTransition change = rules.getTransition(local.get());
            Instant time = change != null && change.isGap()
                    ? change.getInstant()
                    : local.get().atZone(zone).toInstant();
            if (time.isAfter(after)) {
                return Optional.of(time);
            }
            local = next(local.get());
        }
        return Optional.empty();
    }

    private Optional<Instant> nextByClock(Instant after, ZoneRules rules) {
        Instant from = after.plusNanos(1);
        ZoneOffset offset = rules.getOffset(from);
        ZoneOffsetTransition change = rules.nextTransition(from);
        return next(LocalDateTime.ofInstant(after, offset))
                .map(local -> local.toInstant(offset))
                .flatMap(time -> change == null || time.isBefore(change.getInstant())
                        ? Optional.of(time)
                        : nextByClock(change.getInstant().minusNanos(1), rules));
    }

    private Optional<LocalDateTime> next(LocalDateTime after) {
        LocalDateTime time = after.truncatedTo(ChronoUnit.MINUTES).plusMinutes(1);
        LocalDateTime end = time.plusYears(YEARS_MAX);
        while (time.isBefore(end)) {
            if (!months.contains(time.getMonthValue())) {
                time = time.truncatedTo(ChronoUnit.DAYS).withDayOfMonth(1).plusMonths(1);
            } else if (!isDay(time)) {
                time = time.truncatedTo(ChronoUnit.DAYS).plusDays(1);
            } else if (!hours.contains(time.getHour())) {
                time = time.truncatedTo(ChronoUnit.HOURS).plusHours(1);
            } else if (!minutes.contains(time.getMinute())) {
                time = time.plusMinutes(1);
            } else {
                return Optional.of(time);
            }
        }
        return Optional.empty();
    }

    private boolean isDay(LocalDateTime time) {
        boolean isDay = days.contains(time.getDayOfMonth());
        boolean isWeekday = weekdays.contains(time.getDayOfWeek().getValue() % 7);
        return isOneDayEnough ? isDay || isWeekday : isDay && isWeekday;
    }
}
