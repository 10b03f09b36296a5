package dev.trimtab.queries.event;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.log.Numbering;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.TransactionLog;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Gives one principal the present state, and then its changes.
 *
 * <p>Nothing is buffered for a slow reader: transactions wait in the log, and of other changes it gets only the last. Not thread-safe.
 */
public final class EventReader implements AutoCloseable {
    /** Events within this time are sent together. */
    private static final Duration PACE = Duration.ofMillis(100);

    private final WakeUp news = new WakeUp();
    private final Status status;
    private final Reports reports;
    private final AlarmChanges alarms;
    private final Drafts drafts;
    private final Requests requests;
    private final RecentResults answers;
    private final History history;
    private final Principal principal;
    private final LogReader log;
    /** Index of the last transaction that the principal knew of at the beginning. */
    private final long known;

    private final boolean isLost;
    private final List<Runnable> ends;
    private boolean begun;
    private boolean closed;
    private long told = System.nanoTime() - PACE.toNanos();

    /** @param last as {@link Events#open} has it */
    EventReader(EventSources sources, Principal principal, OptionalLong last, Runnable whenClosed) {
        long newest = sources.store().lastIndex();
        long deleted = sources.store().lastDeleted();
        Numbering indexes = sources.store().indexes();
        long asked = last.orElse(newest);
        boolean isOfOtherHistory = asked > newest || indexes.isSkipped(asked);
        this.isLost = isOfOtherHistory || asked < deleted;
        this.known = isOfOtherHistory ? newest : Math.max(asked, deleted);
        this.reports = new Reports(sources.reads(), principal);
        this.alarms = new AlarmChanges(sources, principal);
        this.drafts = new Drafts(sources.changeSets(), principal);
        this.requests = new Requests(sources, principal);
        this.answers = new RecentResults(sources.history().outcomes());
        this.history = sources.history();
        this.principal = principal;
        this.log = new LogReader(sources, principal, indexes.plus(known, -RecentResults.WATCHED_MAX));
        ChangeFeed.Cursor cursor = sources.reads().feed().open();
        this.status = new Status(sources, principal, cursor);
        TransactionLog.Watch watch = sources.store().watch(news::call);
        this.ends = List.of(watch::close, cursor::close, sources.reads().feed().watch(news::call), whenClosed);
    }

    /** Index of the last transaction that was read, also if the principal may not see it: where another reader can go on. */
    public long position() {
        return Math.max(known, log.position());
    }

    /**
     * The new events; the whole state at the first call.
     *
     * @param wait the longest wait; it may return earlier without events
     * @throws dev.trimtab.engine.failure.FailureException with {@code Unavailable} when the server stops
     */
    public List<Event> next(Duration wait) throws InterruptedException {
        List<Event> events = new ArrayList<>();
        if (begun) {
            await(wait);
            status.news(events);
        } else {
            status.everything(events);
        }
        reports.news(events);
        alarms.news(events);
        drafts.news(events);
        requests.news(events);
        List<Event> transactions = new ArrayList<>();
        readLog(events, transactions);
        if (!begun) {
            begun = true;
            if (isLost) {
                events.add(new Event.Missed(known));
            }
            events.add(new Event.Ready(known));
        }
        events.addAll(transactions);
        if (!events.isEmpty()) {
            told = System.nanoTime();
        }
        return events;
    }

    private void await(Duration wait) throws InterruptedException {
        if (log.isFarBehind()) {
            return;
        }
        boolean soon = log.hasMore() || status.isUnsettled();
        Duration longest = soon ? PACE : reports.areExpected() || alarms.areExpected() ? Reports.PACE : wait;
        news.await(wait.compareTo(longest) > 0 ? longest : wait);
        TimeUnit.NANOSECONDS.sleep(told + PACE.toNanos() - System.nanoTime());
    }

    private TargetResult seen(TargetResult result) {
        return history.seen(principal, result);
    }

    /** Reads the transactions that the principal knows, to watch their results. */
    private void readLog(List<Event> answered, List<Event> committed) {
        answers.news().forEach(result -> answered.add(new Event.Answered(seen(result))));
        List<Transaction> next = log.next();
        if (log.deleted() > known) {
            committed.add(new Event.Missed(log.deleted()));
        }
        for (Transaction transaction : next) {
            List<TargetResult> results =
                    answers.watch(transaction).stream().map(this::seen).toList();
            if (transaction.index() > known) {
                committed.add(new Event.Committed(new History.Entry(transaction, results)));
            } else {
                results.forEach(result -> answered.add(new Event.Answered(result)));
            }
        }
    }

    /** A second call does nothing. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            ends.forEach(Runnable::run);
        }
    }
}
