package dev.trimtab.feature.alarms.list;

import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides when what one source finds changes its alarms: delays, and the damping of faults that flap. Not thread-safe. */
final class Debounce {
    /** A fault that is back within this time is the same one: it stays acknowledged, and has to be gone this long to clear again. */
    static final Duration QUIET = Duration.ofMinutes(1);
    /** Between two changes of an alarm, unless it gets worse. */
    static final Duration CHANGE_INTERVAL = Duration.ofSeconds(10);

    private final Map<AlarmId, Instant> foundSince = new HashMap<>();
    private final Map<AlarmId, Instant> absentSince = new HashMap<>();
    /** Holds when each fault came back last, for as long as it counts as flapping. */
    private final Map<AlarmId, Instant> flapped = new HashMap<>();

    /**
     * The alarms that are new or different.
     *
     * @param own the source's entries of the list, cleared ones too
     */
    List<Alarm> changes(Check check, Map<AlarmId, Alarm> own, Predicate<TargetId> isGone, Instant now) {
        List<Alarm> changes = new ArrayList<>();
        foundSince.keySet().removeIf(id -> !check.found().containsKey(id));
        flapped.values().removeIf(time -> hasPassed(time, QUIET.multipliedBy(2), now));
        for (Finding finding : check.found().values()) {
            Alarm present = own.get(finding.id());
            (present != null && present.isRaised() ? update(present, finding, now) : raise(present, finding, now))
                    .ifPresent(changes::add);
        }
        for (Alarm alarm : own.values()) {
            if (alarm.isRaised()
                    && !check.found().containsKey(alarm.id())
                    && (isGone.test(alarm.id().target()) || clears(alarm, check, now))) {
                absentSince.remove(alarm.id());
                changes.add(alarm.clearedAt(now));
            }
        }
        return changes;
    }

    private Optional<Alarm> raise(@Nullable Alarm earlier, Finding finding, Instant now) {
        if (!hasPassed(foundSince.computeIfAbsent(finding.id(), _ -> now), finding.delay(), now)) {
            return Optional.empty();
        }
        Instant since = Objects.requireNonNull(foundSince.remove(finding.id()));
        if (earlier == null) {
            return Optional.of(Alarm.of(finding, now));
        }
        Alarm again = earlier.as(finding, now);
        if (hasPassed(Objects.requireNonNull(earlier.cleared()), QUIET, since)) {
            return Optional.of(again.reopened("It was raised again.", now));
        }
        flapped.put(finding.id(), now);
        return Optional.of(
                earlier.isClosed() || finding.severity().isAbove(earlier.severity())
                        ? again.reopened("It was raised again.", now)
                        : again);
    }

    private Optional<Alarm> update(Alarm present, Finding finding, Instant now) {
        if (absentSince.remove(present.id()) != null) {
            flapped.computeIfPresent(present.id(), (_, _) -> now);
        }
        if (finding.severity().isAbove(present.severity())) {
            return Optional.of(present.as(finding, now).reopened("It got worse.", now));
        }
        boolean isSame = finding.severity() == present.severity()
                && finding.text().equals(present.text())
                && finding.link().equals(present.link());
        return isSame || !hasPassed(present.changed(), CHANGE_INTERVAL, now)
                ? Optional.empty()
                : Optional.of(present.as(finding, now));
    }

    private boolean clears(Alarm alarm, Check check, Instant now) {
        AlarmId id = alarm.id();
        if (check.keeps(alarm)) {
            absentSince.remove(id);
            return false;
        }
        Instant since = absentSince.computeIfAbsent(id, _ -> now);
        return hasPassed(since, QUIET, now) || !(flapped.containsKey(id) || check.keepsBriefly(id));
    }

    /** A start in the future was taken from a wrong clock, and holds nothing up. */
    private static boolean hasPassed(Instant start, Duration time, Instant now) {
        return !now.isBefore(start.plus(time)) || start.isAfter(now.plus(QUIET));
    }
}
