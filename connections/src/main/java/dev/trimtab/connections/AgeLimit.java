package dev.trimtab.connections;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The time before which things are old enough to be deleted. It begins at the oldest of them, and moves at most {@value #CATCH_UP} times as fast as
 * real time: a clock that is a year ahead would have everything deleted at once. Thread-safe. See ADR 19.
 */
public final class AgeLimit {
    private static final int CATCH_UP = 10;
    /** Anything older was dated by a wrong clock. */
    private static final Instant FIRST_RELEASE = Instant.parse("2026-01-01T00:00:00Z");

    private final InstantSource clock;
    private final LongSupplier nanoTime;
    /** Null until there is something to keep. */
    private @Nullable Instant reached;

    private Instant lastTime;
    private long lastNanos;

    public AgeLimit(InstantSource clock) {
        this(clock, System::nanoTime);
    }

    public AgeLimit(InstantSource clock, LongSupplier nanoTime) {
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.lastTime = clock.instant();
        this.lastNanos = nanoTime.getAsLong();
    }

    /**
     * The present limit.
     *
     * @param times those of all things; asked until there is one
     */
    public Instant of(Duration kept, Supplier<Stream<Instant>> times) {
        return advance(kept, () -> beginning(kept, times.get()));
    }

    /** The same for things that are too many to list. A wrong clock takes the oldest one. */
    public Instant fromOldest(Duration kept, Supplier<Instant> oldest) {
        return advance(kept, () -> Optional.of(max(oldest.get(), FIRST_RELEASE)));
    }

    private synchronized Instant advance(Duration kept, Supplier<Optional<Instant>> beginning) {
        Duration passed = Duration.ofNanos(nanoTime.getAsLong() - lastNanos);
        Instant now = clock.instant();
        // The time before a jump was seen does not count towards catching up with it.
        Instant wanted = min(now, lastTime.plus(passed)).minus(kept);
        lastTime = now;
        lastNanos += passed.toNanos();
        Instant from = reached == null ? beginning.get().orElse(null) : reached;
        if (from == null) {
            return wanted;
        }
        reached = max(from, min(wanted, from.plus(passed.multipliedBy(CATCH_UP))));
        return min(wanted, reached);
    }

    /** The clock may be wrong from the start, so it is believed up to the newest thing. A gap longer than {@code kept} may be an earlier jump. */
    private static Optional<Instant> beginning(Duration kept, Stream<Instant> times) {
        List<Instant> sorted =
                times.filter(time -> !time.isBefore(FIRST_RELEASE)).sorted().toList();
        return sorted.stream()
                .reduce((believed, next) -> next.isAfter(believed.plus(kept)) ? believed : next)
                .map(newest -> min(sorted.getFirst(), newest.minus(kept)));
    }

    private static Instant min(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private static Instant max(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
