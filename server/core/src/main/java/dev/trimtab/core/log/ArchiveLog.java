package dev.trimtab.core.log;

import com.google.common.collect.Iterables;
import com.google.common.collect.RangeSet;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A second sequence of entries beside the transactions, with numbers of its own. It holds the versions of devices. Each entry belongs to one
 * series, and is replicated, encrypted and backed up like a transaction. Thread-safe; calls block. Source: ADR 244.
 */
public interface ArchiveLog {
    /** The versions of a target, or its texts. */
    record Series(TargetId target, boolean isText) {
        public static Series versions(TargetId target) {
            return new Series(target, false);
        }

        public static Series texts(TargetId target) {
            return new Series(target, true);
        }

        public static Series of(CommittedTransaction entry) {
            return new Series(
                    Iterables.getOnlyElement(entry.revisions().keySet()),
                    entry.id().equals(Append.OF_TEXT));
        }
    }

    /** False while a cluster has nodes of a release that cannot read the entries. */
    boolean isWritable();

    /** Durable on return. Fails as {@link TransactionLog#commit} does. */
    void append(Series series, byte[] payload);

    /** Index of the newest entry; 0 if there is none. Indexes begin at 1, and have no gaps. */
    long lastIndex();

    /** Index of the newest entry of a series; 0 if it never had one. It reads no file. */
    long newest(Series series);

    /** See {@link TransactionLog#firstIndex}. */
    long firstIndex();

    /** See {@link TransactionLog#read}. */
    List<CommittedTransaction> read(long from, int max);

    /** See {@link TransactionLog#before}. */
    List<CommittedTransaction> before(Series series, long index, int max);

    /** See {@link TargetHistory#newestWhere}. */
    Optional<CommittedTransaction> newestWhere(Series series, Predicate<CommittedTransaction> isEarly);

    /** See {@link TransactionLog#deleteBefore}. */
    void deleteBefore(long index);

    /**
     * Replaces the payloads of some entries on this node, the oldest first.
     *
     * @param places has the indexes of those entries
     * @param change gives the new payload; empty to keep the entry
     */
    void replace(RangeSet<Long> places, Function<CommittedTransaction, Optional<byte[]>> change);

    /** The size of the disk that has the entries. */
    long diskBytes();
}
