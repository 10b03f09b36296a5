package dev.trimtab.core.log;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import dev.trimtab.model.Revision;
import java.util.Collection;
import java.util.List;

/**
 * The revisions of a target that its backend is past, and of which nobody can say that it applied them: they were overwritten while they
 * waited, or refused, or the server did not see them wait.
 *
 * <p>Kept as runs of revisions, each from its first to behind its last. Beyond {@value #RUNS_MAX} runs the oldest become one, so that
 * forgetting never makes a revision an applied one.
 *
 * @param refused those of {@code all} that are known to have been refused
 */
public record Skipped(ImmutableRangeSet<Long> all, ImmutableRangeSet<Long> refused) {
    public static final Skipped NONE = new Skipped(ImmutableRangeSet.of(), ImmutableRangeSet.of());

    static final int RUNS_MAX = 256;

    /** Every revision before {@code confirmed}, but for those that reached the backend with it. */
    public static Skipped before(Revision confirmed, Collection<Revision> carried) {
        RangeSet<Long> all = TreeRangeSet.create(List.of(Range.closedOpen(0L, confirmed.value())));
        carried.forEach(one -> all.remove(Range.closedOpen(one.value(), one.value() + 1)));
        return new Skipped(ImmutableRangeSet.copyOf(all), ImmutableRangeSet.of());
    }

    /**
     * These and what was skipped between two confirmations.
     *
     * @param refusedEnd the revisions between them that are below this one were refused
     */
    Skipped and(Skipped later, Range<Long> between, long refusedEnd) {
        ImmutableRangeSet<Long> refusedNow = ImmutableRangeSet.of(between).subRangeSet(Range.lessThan(refusedEnd));
        ImmutableRangeSet<Long> now = later.all.subRangeSet(between).union(refusedNow);
        return now.isEmpty() ? this : new Skipped(oldestJoined(all.union(now)), newest(refused.union(refusedNow)));
    }

    /** Whether a revision is in the oldest run, into which others may have been joined. */
    boolean isForgotten(Revision revision) {
        List<Range<Long>> runs = all.asRanges().asList();
        return runs.size() >= RUNS_MAX && runs.getFirst().contains(revision.value());
    }

    /** These and one more. */
    Skipped and(Revision revision, boolean wasRefused) {
        var one = ImmutableRangeSet.of(Range.closedOpen(revision.value(), revision.value() + 1));
        return new Skipped(oldestJoined(all.union(one)), wasRefused ? newest(refused.union(one)) : refused);
    }

    private static ImmutableRangeSet<Long> oldestJoined(ImmutableRangeSet<Long> revisions) {
        List<Range<Long>> runs = revisions.asRanges().asList();
        Range<Long> oldest = runs.getFirst().span(runs.get(Math.max(0, runs.size() - RUNS_MAX)));
        return revisions.union(ImmutableRangeSet.of(oldest));
    }

    private static ImmutableRangeSet<Long> newest(ImmutableRangeSet<Long> revisions) {
        List<Range<Long>> runs = revisions.asRanges().asList();
        return ImmutableRangeSet.copyOf(runs.subList(Math.max(0, runs.size() - RUNS_MAX), runs.size()));
    }
}
