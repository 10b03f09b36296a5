package dev.trimtab.feature.rollouts;

import com.google.common.hash.Hashing;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** When a rollout may start, and what its author has agreed to. Source: ADR 235. */
record Schedule(Time time, Order.Author author, Reviewed reviewed) {
    /** The first wave starts between these two instants, or not at all. */
    record Time(Instant start, Instant latest) {
        private static final Duration AHEAD_MAX = Duration.ofDays(366);

        /** A client that asks for the present time has another clock than the server. */
        private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

        /** Checks the time of a request. */
        static Time of(Instant start, long withinSeconds, Instant now) {
            if (start.isBefore(now.minus(CLOCK_SKEW))) {
                throw malformed("the start time " + start + " has passed");
            }
            if (start.isAfter(now.plus(AHEAD_MAX))) {
                throw malformed("the start time " + start + " is more than " + AHEAD_MAX.toDays() + " days from now");
            }
            return new Time(start, start.plusSeconds(withinSeconds));
        }

        private static RuntimeException malformed(String reason) {
            return new Failure.Malformed(Path.ROOT, reason).asException();
        }

        long withinSeconds() {
            return Duration.between(start, latest).toSeconds();
        }
    }

    /**
     * The result of a dry run, as hashes. They are made of secrets too, so they are never shown.
     *
     * @param differences one hash of all edits, by target
     * @param effects one hash for each destructive effect, by target
     */
    record Reviewed(SortedMap<String, Long> differences, SortedMap<String, SortedSet<Long>> effects) {
        static Reviewed of(CommitResult tried) {
            var all = new Reviewed(new TreeMap<>(), new TreeMap<>());
            tried.targets()
                    .forEach((target, change) -> all.differences.put(
                            target.value(),
                            hash(change.edits().stream()
                                    .map(Object::toString)
                                    .sorted()
                                    .collect(Collectors.joining("\n")))));
            tried.effects().stream()
                    .filter(effect -> effect.kind() != DestructiveEffect.Kind.UNKNOWN)
                    .forEach(effect -> all.effects
                            .computeIfAbsent(effect.target().value(), _ -> new TreeSet<>())
                            .add(hash(effect.kind() + " " + effect.path())));
            return all;
        }

        private static long hash(String text) {
            return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).asLong();
        }

        /** Says how a later dry run departs from this one. An effect that has gone is no departure. */
        Optional<String> departure(Reviewed later) {
            List<String> changed = Stream.concat(differences.keySet().stream(), later.differences.keySet().stream())
                    .distinct()
                    .filter(target -> !Optional.ofNullable(differences.get(target))
                            .equals(Optional.ofNullable(later.differences.get(target))))
                    .toList();
            if (!changed.isEmpty()) {
                return Optional.of("its difference at " + HealthCheck.names(changed) + " has changed");
            }
            List<String> harmed = later.effects.entrySet().stream()
                    .filter(one ->
                            !effects.getOrDefault(one.getKey(), new TreeSet<>()).containsAll(one.getValue()))
                    .map(Map.Entry::getKey)
                    .toList();
            return harmed.isEmpty()
                    ? Optional.empty()
                    : Optional.of("it would now overwrite or destroy something at " + HealthCheck.names(harmed));
        }
    }
}
