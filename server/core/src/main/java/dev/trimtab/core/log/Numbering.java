package dev.trimtab.core.log;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import dev.trimtab.model.Revision;
import java.util.List;

/**
 * The numbers that transactions, or the revisions of one target, get: from 1 upwards, but for those that restores have skipped. Whoever counts or
 * steps through them asks here. Immutable.
 */
public final class Numbering {
    /** Skips nothing. */
    public static final Numbering WITHOUT_GAPS = new Numbering(ImmutableRangeSet.of());

    /** Each from its first number to behind its last; the lowest first. */
    private final List<Range<Long>> gaps;

    Numbering(RangeSet<Long> skipped) {
        this.gaps = List.copyOf(skipped.asRanges());
    }

    /** Whether a restore has skipped this number. It may have been given out in the history that is gone. */
    public boolean isSkipped(long number) {
        return gaps.stream().anyMatch(gap -> gap.contains(number));
    }

    /** The lowest number above this one. */
    public long next(long number) {
        return plus(number, 1);
    }

    /** The revision that a change of this one leads to. */
    public Revision next(Revision revision) {
        return new Revision(next(revision.value()));
    }

    /** The highest number below this one; 0 if there is none. */
    public long previous(long number) {
        return plus(number - 1, 0);
    }

    /** The revision whose change has led to this one. */
    public Revision previous(Revision revision) {
        return new Revision(previous(revision.value()));
    }

    /** How many numbers there are after one, up to and including another. */
    public long count(long after, long last) {
        return position(last) - position(after);
    }

    /** The number so many steps further, or back if they are negative; at least 0. A skipped number counts as the last one before its gap. */
    public long plus(long number, long steps) {
        long found = Math.max(0, position(number) + steps);
        for (Range<Long> gap : gaps) {
            if (found >= gap.lowerEndpoint()) {
                found += gap.upperEndpoint() - gap.lowerEndpoint();
            }
        }
        return found;
    }

    /** The position of a number, not counting the gaps. */
    private long position(long number) {
        long position = number;
        for (Range<Long> gap : gaps) {
            if (number >= gap.lowerEndpoint()) {
                position -= Math.min(number, gap.upperEndpoint() - 1) - gap.lowerEndpoint() + 1;
            }
        }
        return position;
    }
}
