package dev.trimtab.core.log;

import com.google.common.collect.RangeSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** The archive of an {@link InMemoryConfigStore}. */
final class InMemoryArchive implements ArchiveLog {
    private final NavigableMap<Long, LoggedTransaction> log = new TreeMap<>();
    private final ArchiveState state = new ArchiveState();

    InMemoryArchive() {
        state.logTo(logged -> log.put(logged.transaction().index(), logged));
    }

    @Override
    public boolean isWritable() {
        return true;
    }

    @Override
    public synchronized void append(Series series, byte[] payload) {
        var _ = state.append(Append.ofArchive(series, payload));
    }

    @Override
    public synchronized long lastIndex() {
        return state.lastIndex();
    }

    @Override
    public synchronized long newest(Series series) {
        return state.newest(series);
    }

    @Override
    public synchronized long firstIndex() {
        return log.isEmpty() ? 1 : log.firstKey();
    }

    @Override
    public synchronized List<CommittedTransaction> read(long from, int max) {
        return log.tailMap(from).values().stream()
                .limit(max)
                .map(LoggedTransaction::transaction)
                .toList();
    }

    @Override
    public synchronized List<CommittedTransaction> before(Series series, long index, int max) {
        return TargetHistory.before(series.target(), state.newest(series), index, max, log::get);
    }

    @Override
    public synchronized Optional<CommittedTransaction> newestWhere(
            Series series, Predicate<CommittedTransaction> isEarly) {
        return TargetHistory.newestWhere(series.target(), state.newest(series), isEarly, log::get);
    }

    @Override
    public synchronized void deleteBefore(long index) {
        log.headMap(Math.min(index, state.lastIndex())).clear();
    }

    @Override
    public synchronized void replace(RangeSet<Long> places, Function<CommittedTransaction, Optional<byte[]>> change) {
        log.replaceAll((_, logged) -> change.apply(logged.transaction())
                .map(payload -> new LoggedTransaction(logged.transaction().with(payload), logged.earlier()))
                .orElse(logged));
    }

    @Override
    public long diskBytes() {
        return Long.MAX_VALUE;
    }
}
