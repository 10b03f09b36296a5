package dev.trimtab.store.raft;

import java.util.Comparator;

/**
 * The last entry of a member's log. Of two members, the one with the later position has every committed entry of the other. Source: Raft,
 * section 5.4.1.
 */
public record LogPosition(long term, long index) implements Comparable<LogPosition> {
    private static final Comparator<LogPosition> ORDER =
            Comparator.comparingLong(LogPosition::term).thenComparingLong(LogPosition::index);

    @Override
    public int compareTo(LogPosition other) {
        return ORDER.compare(this, other);
    }
}
