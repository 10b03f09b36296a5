package dev.trimtab.feature.gitops.authority;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.store.RecordStore;
import dev.trimtab.core.store.StoredRecord;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.feature.gitops.files.Values;
import dev.trimtab.feature.gitops.settings.Place;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Places where administrators have set Git's authority aside for a time. They are records, since Git may own {@code system} too. Thread-safe. */
public final class Overrides {
    private static final String RECORD = "git/overrides";
    /** Each stop has a record of its own, which is written with its transaction. */
    private static final String STOPS = "git/stops/";

    private static final Instant NEVER = Instant.parse("9999-12-31T00:00:00Z");
    private static final int COUNT_MAX = 200;
    private static final int TEXT_MAX = 1000;
    private static final Duration DURATION_MAX = Duration.ofDays(30);

    private final RecordStore store;
    private final InstantSource clock;
    private volatile List<Entry> entries;

    /** One override. */
    public record Entry(TargetId target, Place place, String by, String reason, Instant until) {
        public ObjectNode json() {
            return Values.object()
                    .put("target", target.value())
                    .put("path", place.toString())
                    .put("by", by)
                    .put("reason", reason)
                    .put("until", until.toString());
        }

        private static Entry of(JsonNode json) {
            return new Entry(
                    new TargetId(json.path("target").asText()),
                    new Place(Path.parse(json.path("path").asText())),
                    json.path("by").asText(),
                    json.path("reason").asText(),
                    Instant.parse(json.path("until").asText()));
        }
    }

    public Overrides(RecordStore store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
        entries = store.find(RECORD).stream()
                .flatMap(record -> Values.parse(record.value()).valueStream())
                .map(Entry::of)
                .toList();
    }

    /** Those that have not ended. */
    public List<Entry> active() {
        return Stream.concat(timed().stream(), store.records(STOPS).stream().map(Overrides::stop))
                .toList();
    }

    private static Entry stop(StoredRecord record) {
        return Entry.of(Values.parse(record.value()));
    }

    /** The record that keeps a stop at a place of {@code system}. */
    RecordChange beginStop(Place place, String by) {
        byte[] value = new Entry(
                        TargetId.SYSTEM,
                        place,
                        by,
                        "stopped; this holds until it is ended, or a commit changes the place",
                        NEVER)
                .json()
                .toString()
                .getBytes(StandardCharsets.UTF_8);
        return store.find(STOPS + place)
                .map(old -> RecordChange.replace(old, value))
                .orElseGet(() -> RecordChange.create(STOPS + place, value));
    }

    /** Removes the stops at or below places of {@code system}. */
    List<RecordChange> endStops(List<Path> changed) {
        return store.records(STOPS).stream()
                .filter(record -> changed.stream().anyMatch(stop(record).place()::touches))
                .map(RecordChange::remove)
                .toList();
    }

    private List<Entry> timed() {
        Instant now = clock.instant();
        return entries.stream().filter(entry -> now.isBefore(entry.until())).toList();
    }

    /** Begins an override, in place of an earlier one at the same place. */
    public synchronized Entry begin(TargetId target, Place place, String by, String reason, Duration duration) {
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
        var entry = new Entry(
                target, place, by, reason, clock.instant().plus(duration).truncatedTo(ChronoUnit.MILLIS));
        List<Entry> next = without(target, place);
        if (next.size() >= COUNT_MAX) {
            throw new Failure.FailedPrecondition("there are " + COUNT_MAX + " overrides already").asException();
        }
        save(Stream.concat(next.stream(), Stream.of(entry)).toList());
        return entry;
    }

    public synchronized void end(TargetId target, Place place) {
        Optional<StoredRecord> stop = store.find(STOPS + place).filter(_ -> target.equals(TargetId.SYSTEM));
        List<Entry> next = without(target, place);
        if (next.size() < timed().size()) {
            save(next);
        } else if (stop.isEmpty()) {
            throw new Failure.NotFound("there is no override of " + place + " in target " + target).asException();
        } else if (!store.change(List.of(RecordChange.remove(stop.get())))) {
            throw new Failure.Unavailable("the overrides", Duration.ofSeconds(1)).asException();
        }
    }

    private List<Entry> without(TargetId target, Place place) {
        return timed().stream()
                .filter(entry ->
                        !(entry.target().equals(target) && entry.place().equals(place)))
                .toList();
    }

    private void save(List<Entry> next) {
        byte[] value = next.stream()
                .map(entry -> entry.json().toString())
                .collect(Collectors.joining(",", "[", "]"))
                .getBytes(StandardCharsets.UTF_8);
        if (!store.change(List.of(store.find(RECORD)
                .map(old -> RecordChange.replace(old, value))
                .orElseGet(() -> RecordChange.create(RECORD, value))))) {
            throw new Failure.Unavailable("the overrides", Duration.ofSeconds(1)).asException();
        }
        entries = next;
    }
}
