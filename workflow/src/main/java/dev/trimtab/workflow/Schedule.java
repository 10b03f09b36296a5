package dev.trimtab.workflow;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The times at which a workflow is started without anybody asking. Immutable, with {@code equals} by content. */
public sealed interface Schedule {
    /** The first time after another one. */
    Instant next(Instant after);

    /** Again and again. */
    record Every(Duration time) implements Schedule {
        @Override
        public Instant next(Instant after) {
            return after.plus(time);
        }

        @Override
        public String toString() {
            return "every " + time;
        }
    }

    /** As the program {@code cron} has it: in UTC, or in the time zone that {@code CRON_TZ=} names before the fields. */
    record At(String text, Cron cron, ZoneId zone) implements Schedule {
        private static final Pattern ZONED = Pattern.compile("\\s*CRON_TZ=(\\S*)\\s+(.*)", Pattern.DOTALL);
        private static final ZoneId UTC = ZoneId.of("UTC");

        /** @throws IllegalArgumentException with what is wrong */
        static At parse(String text) {
            Matcher zoned = ZONED.matcher(text);
            String fields = zoned.matches() ? zoned.group(2).strip() : text;
            ZoneId zone = zoned.matches() ? zone(zoned.group(1)) : UTC;
            Cron cron = Cron.parse(fields);
            if (cron.next(Instant.EPOCH, zone).isEmpty()) {
                throw new IllegalArgumentException("'" + text + "' never comes");
            }
            return new At(fields, cron, zone);
        }

        private static ZoneId zone(String name) {
            if (!ZoneId.getAvailableZoneIds().contains(name)) {
                throw new IllegalArgumentException("'" + name + "' is no time zone, such as Europe/Rome");
            }
            return ZoneId.of(name);
        }

        @Override
        public Instant next(Instant after) {
            return cron.next(after, zone).orElseThrow();
        }

        @Override
        public String toString() {
            return "at " + text + " (cron, " + zone + ")";
        }
    }
}
