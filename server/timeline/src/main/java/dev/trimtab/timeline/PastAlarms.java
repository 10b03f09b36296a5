package dev.trimtab.timeline;

import com.google.common.base.Strings;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.history.HistoryFilter;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.Severity;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The alarms that were raised, for the history. Thread-safe. */
public interface PastAlarms {
    int TIME_DIGITS = 15;

    /**
     * One time that an alarm was raised.
     *
     * @param position sorts as the times do, and has only digits and letters
     * @param cleared null while it is raised
     * @param page of the portal
     */
    record Raised(
            String position,
            AlarmId id,
            Severity severity,
            String text,
            Instant time,
            @Nullable Instant cleared,
            String page) {}

    /** Returns the position before which all alarms were raised before a time. Each alarm's position begins with that of its time. */
    static String position(Instant time) {
        return Strings.padStart(Long.toString(time.toEpochMilli()), TIME_DIGITS, '0');
    }

    /**
     * Returns the alarms of the filter's targets and range that a reader may see, the newest first. Those of one target cost nothing for
     * the others.
     *
     * @param before a position; empty for the newest
     */
    Stream<Raised> before(Principal reader, HistoryFilter filter, String before);
}
