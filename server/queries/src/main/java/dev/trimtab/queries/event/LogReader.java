package dev.trimtab.queries.event;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.Numbering;
import dev.trimtab.core.log.history.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the log on, transaction by transaction, as far as the trees have followed it. Not thread-safe. */
final class LogReader {
    private static final int READ_MAX = 100;

    private final EventSources sources;
    private final Principal principal;
    private final Numbering indexes;
    private long position;
    private long deleted;

    /** @param position index of the last transaction that is known */
    LogReader(EventSources sources, Principal principal, long position) {
        this.sources = sources;
        this.principal = principal;
        this.indexes = sources.store().indexes();
        this.position = position;
    }

    /** Index of the last transaction that was read, whether the principal may see it or not. */
    long position() {
        return position;
    }

    /** Index of the newest transaction that was deleted before the last call of {@link #next} could read it; 0 when none was. */
    long deleted() {
        return deleted;
    }

    boolean hasMore() {
        return position < sources.store().lastIndex();
    }

    /** Whether more has to be read than one call of {@link #next} does. */
    boolean isFarBehind() {
        return indexes.count(position, sources.store().lastIndex()) > READ_MAX;
    }

    /** The next transactions, as far as the principal may see them and without their edits. */
    List<Transaction> next() {
        List<Transaction> transactions = new ArrayList<>();
        deleted = 0;
        if (hasMore()) {
            List<CommittedTransaction> read = sources.store().read(position + 1, READ_MAX);
            if (read.getFirst().index() > indexes.next(position)) {
                position = indexes.previous(read.getFirst().index());
                deleted = position;
            }
            for (CommittedTransaction committed : read) {
                if (!isShown(committed)) {
                    break;
                }
                summary(committed).ifPresent(transactions::add);
                position = committed.index();
            }
        }
        return transactions;
    }

    /** One at a time for all readers: a transaction may be large, and takes a multiple of that while it is decoded. */
    private Optional<Transaction> summary(CommittedTransaction committed) {
        sources.decoding().lock();
        try {
            return sources.history().summary(principal, committed);
        } finally {
            sources.decoding().unlock();
        }
    }

    /** A client can read a transaction's changes as soon as it gets the event. A missing target has been removed since. */
    private boolean isShown(CommittedTransaction committed) {
        return committed.revisions().entrySet().stream()
                .allMatch(entry -> sources.targets()
                        .find(entry.getKey())
                        .map(view -> view.snapshot().revision().compareTo(entry.getValue()) >= 0)
                        .orElse(true));
    }
}
