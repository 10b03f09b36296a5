package dev.trimtab.southbound.apply;

import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.drift.Drift;
import dev.trimtab.southbound.plan.DeliveryPlan;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What is known of the edits that others have made at a device since its last save: its events, its archive, and its drift. Thread-safe; no call blocks.
 * Source: ADR 171.
 */
public final class UnsavedEdits {
    /** For this long after a write, a streamed value at the same path may be the echo of that write. */
    private static final Duration ECHO = Duration.ofMinutes(2);

    private static final int WRITES_MAX = 16;
    private static final int TIMES_MAX = 100;

    private final InstantSource clock;
    private final Supplier<Optional<Drift>> lastComparison;
    private final Deque<Write> writes = new ArrayDeque<>(0);

    /** The drift that has been saved or overwritten, but that the last comparison still shows. */
    private final Set<Edit> settled = new HashSet<>();

    /** When the device has announced edits that no version has yet. */
    private final List<Instant> times = new ArrayList<>(0);

    private List<Edit> drift = List.of();
    private Instant compared = Instant.MIN;
    private long announced;
    private long saved;

    private record Write(Instant time, List<Path> places) {}

    /** A snapshot of the known edits. */
    record Seen(long announced, List<Edit> drift) {}

    public UnsavedEdits(InstantSource clock, Supplier<Optional<Drift>> lastComparison) {
        this.clock = clock;
        this.lastComparison = lastComparison;
    }

    /** The device has announced an edit of somebody else. */
    public synchronized void edited() {
        announced++;
        if (times.size() < TIMES_MAX) {
            times.add(clock.instant());
        }
    }

    /** The times of the announced edits that no version has yet; the first {@value #TIMES_MAX} of them. */
    public synchronized List<Instant> announcements() {
        return List.copyOf(times);
    }

    /** A version has got the result of {@link #announcements}. */
    public synchronized void archived(List<Instant> announcements) {
        announcements.forEach(times::remove);
    }

    /** The archive has found an edit of somebody else. */
    public synchronized void announce() {
        announced++;
    }

    /** Notes that the device streams a value that is not configured. Our own change may have restored that value. */
    public synchronized void streamed(Path node) {
        Instant since = clock.instant().minus(ECHO);
        writes.removeIf(write -> write.time().isBefore(since));
        if (writes.stream().flatMap(write -> write.places().stream()).noneMatch(place -> Nodes.overlap(place, node))) {
            edited();
        }
    }

    /** Takes the differences that a comparison has found. A device that has lost most of its values was reset, and not edited. */
    synchronized void compared(Instant time, List<Edit> differences, boolean hasLostMost) {
        if (time.isAfter(compared)) {
            compared = time;
            drift = hasLostMost ? List.of() : differences;
            settled.retainAll(Set.copyOf(drift));
        }
    }

    /** Takes the result of the loop's last comparison, unless it has none. */
    void refresh() {
        lastComparison.get().ifPresent(found -> compared(found.checked(), found.edits(), found.hasLostMost()));
    }

    void writing(DeliveryPlan plan) {
        refresh();
        synchronized (this) {
            drift.stream().filter(edit -> plan.writes(edit.path())).forEach(settled::add);
            noteWrite(plan.places());
        }
    }

    /** The server is about to write a node outside any plan. */
    public synchronized void writing(Path node) {
        noteWrite(List.of(node));
    }

    private void noteWrite(List<Path> places) {
        if (writes.size() == WRITES_MAX) {
            writes.removeFirst();
        }
        writes.addLast(new Write(clock.instant(), places));
    }

    synchronized boolean areAnnounced() {
        return announced > saved;
    }

    boolean exist() {
        refresh();
        synchronized (this) {
            return areAnnounced() || !settled.containsAll(drift);
        }
    }

    Seen seen() {
        refresh();
        synchronized (this) {
            return new Seen(announced, drift);
        }
    }

    /** Notes that the device was saved. Its startup configuration has the edits that were known before the save. */
    synchronized void saved(Seen before) {
        saved = before.announced();
        settled.addAll(before.drift());
    }
}
