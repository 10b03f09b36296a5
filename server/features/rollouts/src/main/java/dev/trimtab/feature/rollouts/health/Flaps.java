package dev.trimtab.feature.rollouts.health;

import com.google.common.collect.Comparators;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import com.google.common.math.LongMath;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import dev.trimtab.api.rest.overview.ListHealth.Rule;
import dev.trimtab.api.rest.overview.ListHealth.Tone;
import dev.trimtab.feature.rollouts.health.Snapshot.Item;
import dev.trimtab.southbound.state.StateStream.Transition;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Counts how often an entry of one target has gone down, by the device's counters and by its stream. */
@FunctionalInterface
interface Flaps {
    Flaps NONE = (_, _, _, _) -> 0;

    /** Falls this long before a change are not its fault. */
    Duration RECENT = Duration.ofMinutes(10);

    /**
     * Counts the falls of one entry.
     *
     * @param counters the entry's counters of transitions, by their leaves
     * @param upSince when the entry came up last, by the device's clock; null if it does not say
     */
    int falls(WatchedList list, String entry, Map<String, Long> counters, @Nullable String upSince);

    /**
     * Counts the falls before a change. Those before the last change of the target are left out: it may be the undo of what caused them.
     *
     * @param stream gives the transitions after a time
     */
    static Flaps before(Instant now, Instant lastChange, Function<Instant, List<Transition>> stream) {
        Instant start = Comparators.max(lastChange, now.minus(RECENT));
        // The last change may have reset the entry, so only a later time shows a fall by itself.
        Instant settled = Comparators.max(lastChange.plusSeconds(30), now.minusSeconds(60));
        ListMultimap<String, Transition> seen = byLeaf(stream.apply(start));
        return (list, entry, counters, upSince) -> Math.max(
                streamed(list, entry, seen),
                time(upSince).filter(settled::isBefore).isPresent() ? counted(list, counters, Map.of()) - 1 : 0);
    }

    /** Counts the falls since a baseline. */
    static Flaps since(Snapshot baseline, String target, Function<Instant, List<Transition>> stream) {
        ListMultimap<String, Transition> seen = byLeaf(stream.apply(baseline.time()));
        return (list, entry, counters, _) -> {
            Item was = baseline.items(target, list.path).get(entry);
            Map<String, Long> earlier = was == null ? null : was.transitions();
            return Math.max(
                    streamed(list, entry, seen),
                    earlier == null ? 0 : counted(list, Maps.filterKeys(counters, earlier::containsKey), earlier));
        };
    }

    private static ListMultimap<String, Transition> byLeaf(List<Transition> all) {
        return Multimaps.index(all, one -> one.leaf().toString());
    }

    /** A fall leads from a working state to a broken one, or out of the list. */
    private static int streamed(WatchedList list, String entry, ListMultimap<String, Transition> seen) {
        String leaf = seen.isEmpty() ? "" : list.rule(Tone.GOOD).map(Rule::leaf).orElse("");
        int falls = 0;
        boolean hasWorked = false;
        for (Transition one : leaf.isEmpty() ? List.<Transition>of() : seen.get(entry + "/" + leaf)) {
            hasWorked |= has(list, leaf, one.before(), Tone.GOOD);
            if (hasWorked && (one.after().isEmpty() || has(list, leaf, one.after(), Tone.BAD))) {
                falls++;
                hasWorked = false;
            }
        }
        return falls;
    }

    private static boolean has(WatchedList list, String leaf, String value, Tone tone) {
        return list.rules.stream()
                .anyMatch(rule -> rule.leaf().equals(leaf)
                        && rule.value().equals(value)
                        && rule.health().orElseThrow().tone() == tone);
    }

    /** A counter that is lower than before has begun again at 0. */
    private static int counted(WatchedList list, Map<String, Long> counters, Map<String, Long> earlier) {
        return Ints.saturatedCast(counters.entrySet().stream()
                .mapToLong(counter -> {
                    long rise = counter.getValue() - earlier.getOrDefault(counter.getKey(), 0L);
                    int perFall = list.standard
                            .path("transitions")
                            .path(counter.getKey())
                            .asInt();
                    return LongMath.divide(rise < 0 ? counter.getValue() : rise, perFall, RoundingMode.CEILING);
                })
                .max()
                .orElse(0));
    }

    /** OpenConfig gives nanoseconds since 1970, and the IETF a date. */
    private static Optional<Instant> time(@Nullable String text) {
        try {
            return Optional.ofNullable(text)
                    .map(time -> Optional.ofNullable(Longs.tryParse(time))
                            .map(Instant.EPOCH::plusNanos)
                            .orElseGet(() -> OffsetDateTime.parse(time).toInstant()));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
