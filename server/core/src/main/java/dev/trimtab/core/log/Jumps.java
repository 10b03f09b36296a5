package dev.trimtab.core.log;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The gaps in a store's numbers: one for each restore and each recovery of a cluster. Immutable.
 *
 * <p>Nobody knows which numbers the lost history had reached, so the new ones come from the clock. See ADR 93.
 */
public final class Jumps {
    public static final Jumps NONE = new Jumps(List.of());

    private static final Instant BEGINNING = Instant.parse("2026-01-01T00:00:00Z");

    /** More than a server commits. At this rate the numbers stay exact in JavaScript, below 2^53, for 2,800 years. */
    private static final long NUMBERS_A_MILLISECOND = 100;

    /** A later clock is wrong. */
    private static final Instant END = Instant.parse("3000-01-01T00:00:00Z");

    /** The least that a jump skips if the clock is wrong. It skips up to a thousand times as much, by chance. */
    private static final long BLIND_JUMP_MIN = 1_000_000_000L;

    private final List<Jump> jumps;
    private final Numbering transactions;

    /**
     * One restore.
     *
     * @param transaction the last one that it kept
     * @param revisions the last one that it kept of each target
     * @param first the number with which transactions and revisions go on
     */
    private record Jump(long transaction, Map<TargetId, Revision> revisions, long first) {}

    private Jumps(List<Jump> jumps) {
        this.jumps = List.copyOf(jumps);
        this.transactions = numbering(Jump::transaction);
    }

    /** The numbers of the transactions. */
    public Numbering transactions() {
        return transactions;
    }

    /** The numbers of a target's revisions. A target that is added after a jump begins behind it, too. */
    public Numbering revisions(TargetId target) {
        return jumps.isEmpty()
                ? Numbering.WITHOUT_GAPS
                : numbering(jump ->
                        jump.revisions().getOrDefault(target, Revision.NONE).value());
    }

    private Numbering numbering(ToLongFunction<Jump> kept) {
        RangeSet<Long> skipped = TreeRangeSet.create();
        jumps.forEach(jump -> skipped.add(Range.closedOpen(kept.applyAsLong(jump) + 1, jump.first())));
        return new Numbering(skipped);
    }

    /** The number with which the newest jump went on; 0 if there was none. It tells this history from those that are gone. */
    public long newest() {
        return jumps.isEmpty() ? 0 : jumps.getLast().first();
    }

    /** These and one more, from the last transaction and the present revisions. */
    Jumps and(long transaction, Map<TargetId, Revision> revisions, Instant now, RandomGenerator random) {
        long highest = revisions.values().stream()
                .mapToLong(Revision::value)
                .reduce(Math.max(transaction, newest()), Math::max);
        long first = now.isAfter(BEGINNING) && now.isBefore(END)
                ? Duration.between(BEGINNING, now).toMillis() * NUMBERS_A_MILLISECOND
                : 0;
        if (first <= highest + 1 || first < BLIND_JUMP_MIN) {
            first = highest + random.nextLong(BLIND_JUMP_MIN, 1000 * BLIND_JUMP_MIN);
        }
        var jump = new Jump(transaction, new TreeMap<>(revisions), first);
        return new Jumps(Stream.concat(jumps.stream(), Stream.of(jump)).toList());
    }

    void writeTo(DataOutput out) throws IOException {
        StoreFormat.writeList(jumps, out, (jump, to) -> {
            to.writeLong(jump.transaction());
            StoreFormat.writeRevisions(jump.revisions(), to);
            to.writeLong(jump.first());
        });
    }

    static Jumps readFrom(DataInput in) throws IOException {
        return new Jumps(StoreFormat.readList(
                in, from -> new Jump(from.readLong(), StoreFormat.readRevisions(from), from.readLong())));
    }
}
