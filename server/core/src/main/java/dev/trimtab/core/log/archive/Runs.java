package dev.trimtab.core.log.archive;

import dev.trimtab.core.log.ArchiveLog;
import dev.trimtab.core.log.ArchiveLog.Series;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The runs of an archive, which are deleted only whole. It reads each entry once after a start. Not thread-safe. */
final class Runs {
    private static final int READ_MAX = 1000;

    /** About what the files add to an entry. */
    private static final int FRAME_BYTES = 130;

    private final ArchiveLog log;
    private final Map<Series, List<Run>> bySeries = new HashMap<>();
    private long read;

    /** A base and its differences. The times are those of the base, in milliseconds. */
    static final class Run {
        final long base;
        final long stored;
        final long time;
        final long transaction;
        long last;
        long bytes;
        boolean hasUndoubted;

        private Run(ArchiveEntry first) {
            base = first.place().base();
            stored = first.stored().toEpochMilli();
            time = first.time().toEpochMilli();
            transaction = first.transaction();
        }
    }

    Runs(ArchiveLog log) {
        this.log = log;
    }

    /** Returns the runs of each series, the oldest first. The caller removes those that it has deleted. */
    Map<Series, List<Run>> all() {
        for (long last = log.lastIndex(); read < last; ) {
            log.read(read + 1, READ_MAX).stream().map(ArchiveEntry::new).forEach(this::note);
        }
        bySeries.values().removeIf(List::isEmpty);
        return bySeries;
    }

    private void note(ArchiveEntry entry) {
        read = entry.index();
        if (entry.isDeleted()) {
            return;
        }
        List<Run> runs = bySeries.computeIfAbsent(entry.series(), _ -> new ArrayList<>(1));
        if (runs.isEmpty() || runs.getLast().base != entry.place().base()) {
            runs.add(new Run(entry));
        }
        Run run = runs.getLast();
        run.last = entry.index();
        run.bytes += FRAME_BYTES + entry.logged().payload().length;
        run.hasUndoubted |= !entry.isDoubted();
    }
}
