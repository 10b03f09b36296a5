package dev.trimtab.access.audit;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.TransactionLog;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * Finds the transactions of earlier leaders that have an event in none of the logs that this node has. {@link Coverage} does that for the node's own.
 *
 * <p>The file {@value #MARK} has the transaction up to which all have one.
 */
record LostEvents(Path audit) {
    private static final String MARK = "checked";
    private static final int READ_AT_ONCE = 1000;

    /** Hands on the transactions up to {@code last} that have no event, some at a time, the oldest first. */
    void find(TransactionLog history, long last, Consumer<List<CommittedTransaction>> lost) throws IOException {
        long checked = checked();
        if (checked >= last) {
            return;
        }
        RangeSet<Long> told = TreeRangeSet.create();
        collect(NodeLog.own(audit), checked, told);
        for (NodeLog copy : NodeLog.copies(audit)) {
            collect(copy, checked, told);
        }
        for (long next = checked + 1; next <= last; ) {
            Range<Long> known = told.rangeContaining(next);
            if (known != null) {
                next = known.upperEndpoint();
            } else {
                List<CommittedTransaction> some = history.read(next, READ_AT_ONCE);
                lost.accept(some.stream()
                        .filter(one -> one.index() <= last && !told.contains(one.index()))
                        .toList());
                next = some.getLast().index() + 1;
            }
        }
    }

    /** Reads a log back to the file whose transactions are all checked. Events that were recovered are in no order. */
    private static void collect(NodeLog log, long checked, RangeSet<Long> told) throws IOException {
        for (Path file : log.files()) {
            long newest = 0;
            try (Stream<String> lines = AuditFiles.lines(file)) {
                for (String line : (Iterable<String>) lines::iterator) {
                    Matcher event = Coverage.TRANSACTION.matcher(line);
                    if (event.find() && line.endsWith("}")) {
                        long transaction = Long.parseLong(event.group(2));
                        told.add(Range.closedOpen(transaction, transaction + 1));
                        newest = line.startsWith("\"recovered\"", event.end()) ? newest : Math.max(newest, transaction);
                    }
                }
            } catch (NoSuchFileException _) {
                // It has just been deleted for its age.
            }
            if (newest > 0 && newest < checked) {
                return;
            }
        }
    }

    private long checked() throws IOException {
        String text = NodeLog.read(audit.resolve(MARK));
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    /** Notes that all transactions up to this one have an event on the disk. */
    void markChecked(long last) throws IOException {
        if (last > checked()) {
            NodeLog.replace(audit.resolve(MARK), Long.toString(last));
        }
    }
}
