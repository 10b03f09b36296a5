package dev.trimtab.access.ownership;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Places where administrators have set the ownership of Git and services aside for a time. They are records, since Git may own {@code system} too. Thread-safe. */
public final class Overrides {

    /** The end with which a pause or a removal is stored and shown. */
    private static final Instant NEVER = Instant.parse("9999-12-31T00:00:00Z");

    private static final RulePattern BINDINGS = new RulePattern(Path.parse("/system/bindings"));
    private static final int COUNT_MAX = 200;
    private static final int TEXT_MAX = 1000;
    private static final Duration DURATION_MAX = Duration.ofDays(30);

    /** One record has all timed overrides. */
    private final Table<List<Entry>> timed;
    /** Each stop has a record of its own, which is written with its transaction. */
    private final Table<Entry> stops;

    private final InstantSource clock;

    /** Why an override exists, which decides how it ends. */
    public sealed interface Kind {
        /** An administrator lets people write at the place until a time. */
        record Timed(Instant until) implements Kind {}

        /** Keeps a loop paused, a workflow disabled or a SIM card suspended. No commit ends it, because the commit may be older than the stop. */
        record Pause() implements Kind {}

        /** Keeps a removed account out of a binding. It lets nobody write there. */
        record Removal() implements Kind {}

        private static Kind ofStop(RulePattern place) {
            return BINDINGS.covers(place.path()) ? new Removal() : new Pause();
        }
    }

    /**
     * One override.
     *
     * @param hasMarks false if 0.4.0 began it, which did not store the nodes that people changed under it
     */
    public record Entry(TargetId target, RulePattern place, String by, String reason, Kind kind, boolean hasMarks) {
        public boolean isPause() {
            return kind instanceof Kind.Pause;
        }

        public Instant until() {
            return kind instanceof Kind.Timed(Instant until) ? until : NEVER;
        }

        public ObjectNode json() {
            return JsonNodeFactory.instance
                    .objectNode()
                    .put("target", target.value())
                    .put("path", place.toString())
                    .put("by", by)
                    .put("reason", reason)
                    .put("until", until().toString());
        }

        private ObjectNode stored() {
            return json().put("marks", hasMarks);
        }

        private static Entry of(JsonNode json) {
            var place = new RulePattern(Path.parse(json.path("path").asText()));
            Instant until = Instant.parse(json.path("until").asText());
            return new Entry(
                    new TargetId(json.path("target").asText()),
                    place,
                    json.path("by").asText(),
                    json.path("reason").asText(),
                    until.equals(NEVER) ? Kind.ofStop(place) : new Kind.Timed(until),
                    json.path("marks").asBoolean());
        }
    }

    Overrides(RecordStore store, InstantSource clock) {
        this.clock = clock;
        this.timed = timed(store).cached(1);
        this.stops = new Table<>(store, "git/stops/", Codec.<Entry>json(Entry::stored, (_, json) -> Entry.of(json)))
                .cached(COUNT_MAX);
    }

    private static Table<List<Entry>> timed(RecordStore store) {
        return new Table<>(
                store,
                "git/overrides",
                Codec.json(
                        all -> JsonNodeFactory.instance
                                .arrayNode()
                                .addAll(all.stream().map(Entry::stored).toList()),
                        (_, json) -> json.valueStream().map(Entry::of).toList()));
    }

    /** The stored overrides of a target that have no {@linkplain Entry#hasMarks marks}, also those that have expired. */
    public static List<Entry> withoutMarks(RecordStore store, TargetId target) {
        return timed(store).get(Table.ONLY).orElse(List.of()).stream()
                .filter(entry -> entry.target().equals(target) && !entry.hasMarks())
                .toList();
    }

    /** Those that have not ended. */
    public List<Entry> active() {
        return Stream.concat(timed().stream(), stops.rows().stream().map(Table.Row::value))
                .toList();
    }

    /** Those that let people write to a target. */
    public List<Entry> allowingWrites(TargetId target) {
        return active().stream()
                .filter(entry -> entry.target().equals(target) && !(entry.kind() instanceof Kind.Removal))
                .toList();
    }

    /** Of some overrides, the one that covers a node for the longest time. */
    public static Optional<Entry> covering(List<Entry> overrides, Path node) {
        return overrides.stream().filter(entry -> entry.place().covers(node)).max(Comparator.comparing(Entry::until));
    }

    /** The record that keeps a stop at a place. */
    public RecordChange beginStop(TargetId target, RulePattern place, String by) {
        Kind kind = Kind.ofStop(place);
        return stops.change(
                stopId(target, place),
                new Entry(
                        target,
                        place,
                        by,
                        kind instanceof Kind.Removal
                                ? "an account was removed; this holds until a commit changes the place"
                                : "stopped; this holds until it is ended here",
                        kind,
                        true));
    }

    private static String stopId(TargetId target, RulePattern place) {
        return (target.equals(TargetId.SYSTEM) ? "" : target.value()) + place;
    }

    /** Removes the stops at or below places of a target. */
    public List<RecordChange> endStops(TargetId target, List<Path> changed) {
        return stops.rows().stream()
                .filter(row -> row.value().target().equals(target)
                        && changed.stream().anyMatch(row.value().place()::touches))
                .map(Table.Row::removal)
                .toList();
    }

    private List<Entry> timed() {
        Instant now = clock.instant();
        return timed.get(Table.ONLY).orElse(List.of()).stream()
                .filter(entry -> now.isBefore(entry.until()))
                .toList();
    }

    /** Begins an override, in place of an earlier one at the same place. */
    synchronized Entry begin(TargetId target, RulePattern place, String by, String reason, Duration duration) {
        if (reason.isBlank() || reason.length() > TEXT_MAX || place.toString().length() > TEXT_MAX) {
            throw new Failure.Malformed(
                            Path.ROOT,
                            "an override needs a reason; it and the path have at most " + TEXT_MAX + " characters")
                    .asException();
        }
        if (!duration.isPositive() || duration.compareTo(DURATION_MAX) > 0) {
            throw new Failure.Malformed(
                            Path.ROOT, "an override lasts from a second to " + DURATION_MAX.toDays() + " days")
                    .asException();
        }
        List<Entry> next = without(target, place);
        boolean hasMarks = timed().stream().allMatch(earlier -> earlier.hasMarks() || next.contains(earlier));
        var entry = new Entry(
                target,
                place,
                by,
                reason,
                new Kind.Timed(clock.instant().plus(duration).truncatedTo(ChronoUnit.MILLIS)),
                hasMarks);
        if (next.size() >= COUNT_MAX) {
            throw new Failure.FailedPrecondition("there are " + COUNT_MAX + " overrides already").asException();
        }
        timed.put(Table.ONLY, Stream.concat(next.stream(), Stream.of(entry)).toList());
        return entry;
    }

    synchronized void end(TargetId target, RulePattern place) {
        List<Entry> next = without(target, place);
        if (next.size() < timed().size()) {
            timed.put(Table.ONLY, next);
        } else if (stops.find(stopId(target, place)).isPresent()) {
            stops.remove(stopId(target, place));
        } else {
            throw new Failure.NotFound("there is no override of " + place + " in target " + target).asException();
        }
    }

    private List<Entry> without(TargetId target, RulePattern place) {
        return timed().stream()
                .filter(entry ->
                        !(entry.target().equals(target) && entry.place().equals(place)))
                .toList();
    }
}
