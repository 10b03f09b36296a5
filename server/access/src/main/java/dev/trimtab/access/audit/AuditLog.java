package dev.trimtab.access.audit;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.connections.AgeLimit;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.RecoveredEvent;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.port.audit.AuditQuery;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes events to disk, and finds them again. Thread-safe.
 *
 * <p>Whoever records an event only puts it into a queue, which is written within a tenth of a second, without waiting for the disk. If too many
 * wait, the one who adds another waits until all are written. What a kill takes of the queue is made good from the transactions, see {@link #follow}; what an
 * administrator does is no transaction, and is written at once.
 */
public final class AuditLog implements Audit, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AuditLog.class);
    static final Duration PAUSE = Duration.ofMillis(100);
    private static final int WAITING_MAX = 50_000;

    /** How long a transaction may be without an event: its caller may have got no outcome. */
    private static final Duration COMPLETED_EVERY = Duration.ofMinutes(1);

    private static final Duration SUMMARY_EVERY = Duration.ofMinutes(10);
    private static final Duration TAKE_OVER_RETRY = Duration.ofSeconds(1);
    private static final int RECOVERED_AT_ONCE = 1000;

    private final java.nio.file.Path folder;
    private final AuditSettings settings;
    private final AuditFiles files;
    private final CopyBounds copies;
    private final RefusalBudget refusals;
    private final Authorizer authorizer;
    private final InstantSource clock;
    private final Queue<Noted> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicBoolean isWriteDue = new AtomicBoolean();
    private final ScheduledThreadPoolExecutor writer = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("trimtab-audit").factory());

    private @Nullable ConfigStore store;
    private volatile @Nullable AuditCopier copier;
    private volatile @Nullable Turn turn;

    /** Whether the transactions of all earlier leaders have an event. */
    private volatile boolean hasTakenOver;

    private OwnTerms own = OwnTerms.ALL;

    /** Null until it is read, and after a write has failed. */
    private @Nullable Coverage coverage;

    /** The newest transaction when the audit log was last completed. */
    private long due;

    private volatile long firstNeeded = 1;

    private record Noted(Instant time, AuditEvent event) {}

    /**
     * This node leads.
     *
     * @param inherited the last transaction of the leaders before
     */
    private record Turn(String node, long term, Instant since, long inherited, ConfigStore store) {}

    /**
     * Some events, the newest first, each as it was written.
     *
     * @param next the {@code before} of the next page; empty on the last
     * @param unreachable the members of a cluster that do not answer; their events are found as far as they were copied
     * @param missing the times that the query asks for of which events are gone, the newest first
     */
    public record Page(List<JsonNode> events, OptionalLong next, List<String> unreachable, List<AuditGap> missing) {
        Page(List<JsonNode> events, OptionalLong next) {
            this(events, next, List.of(), List.of());
        }
    }

    private AuditLog(java.nio.file.Path folder, AuditSettings settings, Authorizer authorizer, InstantSource clock)
            throws IOException {
        this.folder = folder;
        this.settings = settings;
        this.copies = new CopyBounds(folder, settings, new AgeLimit(clock));
        this.files = AuditFiles.open(folder, settings, clock);
        new LastTerm(folder).end();
        this.refusals = new RefusalBudget(settings.refusalBytesADay());
        this.authorizer = authorizer;
        this.clock = clock;
        writer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Goes on with the record in a folder, which is made if there is none. */
    public static AuditLog open(
            java.nio.file.Path folder, AuditSettings settings, Authorizer authorizer, InstantSource clock)
            throws IOException {
        return new AuditLog(folder, settings, authorizer, clock);
    }

    private void writeSoon() {
        if (!isWriteDue.get() && isWriteDue.compareAndSet(false, true)) {
            try {
                var _ = writer.schedule(
                        () -> {
                            isWriteDue.set(false);
                            write();
                        },
                        PAUSE.toMillis(),
                        TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException _) {
                // The log is closed.
            }
        }
    }

    /** Adds an event for each transaction that has none. Called once, before anything is committed. */
    public void follow(ConfigStore transactions) {
        follow(transactions, OwnTerms.ALL);
    }

    /** The same for the transactions that this node has committed. */
    public synchronized void follow(ConfigStore transactions, OwnTerms terms) {
        own = terms;
        store = transactions;
        due = transactions.lastIndex();
        try {
            complete();
        } catch (RuntimeException e) { // the server starts all the same, and the controller retries
            log.atError().setCause(e).log("the audit log cannot be completed from the transactions");
        }
    }

    /** Makes searches include the logs of the cluster's other members. Called before {@link #lead}. */
    public void shareThrough(AuditCopier ofCluster) {
        copier = ofCluster;
    }

    /** Makes this node the writer of events. Called once, after {@link #follow} and before anything is committed. */
    public void lead(String node, long term) throws IOException {
        ConfigStore transactions = Objects.requireNonNull(store);
        var begun = new Turn(node, term, clock.instant(), transactions.lastIndex(), transactions);
        new LastTerm(folder).begin(term);
        turn = begun;
        try {
            announce(begun);
        } catch (FailureException e) { // a server whose disk is full starts all the same, and the controller retries
            log.atWarn()
                    .addKeyValue("reason", e.failure().message())
                    .log("the store does not know yet who writes the audit log");
        }
    }

    private void announce(Turn begun) throws IOException {
        new Leaders(begun.store()).add(NodeLog.own(folder).id(), begun.node(), begun.term(), begun.since());
    }

    /** Adds an event for each transaction of the earlier leaders that has none, once their logs are copied. */
    void takeOver() {
        Turn begun = turn;
        AuditCopier ofCluster = copier;
        if (begun == null || hasTakenOver) {
            return;
        }
        try {
            announce(begun);
            if (ofCluster == null || ofCluster.copyFromAll()) {
                new LostEvents(folder).find(begun.store(), begun.inherited(), lost -> recoverLost(lost, begun));
                hasTakenOver = true;
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the audit log cannot be completed from the transactions", e);
        }
    }

    private void recoverLost(List<CommittedTransaction> transactions, Turn begun) {
        Instant oldest = oldestKept();
        List<CommittedTransaction> lost = transactions.stream()
                .filter(one -> History.time(one).isAfter(oldest))
                .toList();
        if (!lost.isEmpty()) {
            new Leaders(begun.store()).addLoss(History.time(lost.getFirst()));
            onWriter(() -> addRecovered(lost));
        }
    }

    private synchronized void addRecovered(List<CommittedTransaction> lost) {
        for (CommittedTransaction committed : lost) {
            long number = addRecovered(committed);
            if (coverage != null) {
                coverage.add(committed.index(), number);
            }
        }
        try {
            files.flush();
            files.force();
        } catch (IOException e) {
            coverage = null;
            throw new UncheckedIOException("the audit log cannot be completed from the transactions", e);
        }
    }

    /** Returns the number of its last event. */
    private long addRecovered(CommittedTransaction committed) {
        long number = 0;
        for (AuditEvent event : RecoveredEvent.of(committed)) {
            number = files.add(History.time(committed), event, true).number();
        }
        return number;
    }

    private Instant oldestKept() {
        return clock.instant().minus(Duration.ofDays(settings.days()));
    }

    /** In a cluster the {@link AuditCopier} does it. */
    private void deleteOldCopies() {
        try {
            if (own.equals(OwnTerms.ALL)) {
                copies.deleteOld();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("old files of the audit log cannot be deleted", e);
        }
    }

    /** The periodic work, to be started after {@link #follow}. */
    public List<Controller> controllers() {
        return List.of(
                Periodic.onEveryNode("audit-recovery", COMPLETED_EVERY, this::complete),
                Periodic.onEveryNode("audit-take-over", TAKE_OVER_RETRY, this::takeOver)
                        .idleWhile(() -> hasTakenOver, Periodic.NO_SIGNALS),
                Periodic.onEveryNode("audit-old-copies", SUMMARY_EVERY, this::deleteOldCopies),
                Periodic.onEveryNode("audit-summary", SUMMARY_EVERY, this::writeAll));
    }

    /** The hold on retention: the oldest transaction whose event may not be on the disk. */
    public long firstNeeded() {
        return firstNeeded;
    }

    /** Adds an event for each transaction that was committed before the last call and has none. */
    synchronized void complete() {
        write();
        ConfigStore transactions = Objects.requireNonNull(store);
        try {
            Coverage known =
                    coverage != null ? coverage : Coverage.read(folder, files.newestFirst(), transactions.lastIndex());
            coverage = known;
            while (known.firstMissing() <= due) {
                recover(transactions.read(known.firstMissing(), RECOVERED_AT_ONCE), known);
            }
            save(known);
            firstNeeded = known.firstMissing();
            due = transactions.lastIndex();
        } catch (IOException e) {
            coverage = null;
            throw new UncheckedIOException("the audit log cannot be completed from the transactions", e);
        } catch (RuntimeException e) {
            coverage = null;
            throw e;
        }
    }

    private void save(Coverage known) throws IOException {
        known.save(files);
        if (hasTakenOver) {
            new LostEvents(folder).markChecked(known.firstMissing() - 1);
        }
    }

    private void recover(List<CommittedTransaction> transactions, Coverage known) throws IOException {
        known.skipTo(transactions.getFirst().index()); // those before it are no longer kept
        for (CommittedTransaction committed : transactions) {
            if (committed.index() != known.firstMissing() || committed.index() > due) {
                continue;
            }
            if (own.test(committed)) {
                known.add(committed.index(), addRecovered(committed));
            } else {
                known.skipTo(committed.index() + 1);
            }
        }
        files.flush();
    }

    /** Adds one event to the record of a server that does not run. */
    public static void append(java.nio.file.Path folder, AuditSettings settings, AuditEvent event) throws IOException {
        InstantSource clock = InstantSource.system();
        try (AuditFiles files = AuditFiles.open(folder, settings, clock)) {
            files.add(clock.instant(), event, false);
            files.flush();
        }
    }

    @Override
    public void record(AuditEvent event) {
        waiting.add(new Noted(clock.instant(), event));
        boolean isUrgent = event.action() == AuditEvent.Action.ADMINISTER && event.outcome() == AuditEvent.Outcome.DONE;
        if (count.incrementAndGet() > WAITING_MAX || isUrgent) {
            onWriter(this::write);
        } else {
            writeSoon();
        }
    }

    /** Not on the caller's thread: an interrupt of it would close the file for good. */
    private void onWriter(Runnable work) {
        try {
            CompletableFuture.runAsync(work, writer).join();
        } catch (RejectedExecutionException _) {
            // The audit log is closed.
        }
    }

    /** An event that cannot be written is lost, and its number is missing: the server goes on. */
    private synchronized void write() {
        try {
            for (Noted next = waiting.poll(); next != null; next = waiting.poll()) {
                count.decrementAndGet();
                add(next.time(), next.event());
            }
            files.flush();
        } catch (IOException | RuntimeException e) {
            coverage = null;
            log.atError().setCause(e).log("events are missing in the audit record");
        }
    }

    private void add(Instant time, AuditEvent event) {
        if (!RefusalBudget.isRefusal(event)) {
            AuditLine line = files.add(time, event, false);
            if (coverage != null) {
                coverage.add(event.transaction(), line.number());
            }
        } else if (refusals.admits(time, event)) {
            refusals.written(event, files.add(time, event, false));
        }
    }

    /** Writes what waits, and tells of the refusals that were only counted. */
    private synchronized void writeAll() {
        write();
        refusals.summary().ifPresent(summary -> files.add(clock.instant(), summary, false));
        write();
    }

    /**
     * The events that a query asks for.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Denied} for all but auditors and administrators
     */
    public Page page(Principal principal, AuditQuery query) {
        if (!authorizer.decide(principal, Action.AUDIT, TargetId.SYSTEM).allows(Path.ROOT)) {
            record(new AuditEvent(principal, AuditEvent.Action.READ, "audit record", AuditEvent.Outcome.DENIED));
            throw new Failure.Denied(principal.subject() + " may not read the audit record").asException();
        }
        writeAll();
        Turn begun = turn;
        AuditCopier ofCluster = copier;
        try {
            return new AllLogsSearch(folder, begun == null ? "" : begun.node(), query)
                    .page(
                            ofCluster == null ? null : ofCluster.peers(),
                            begun == null ? null : new Leaders(begun.store()),
                            oldestKept(),
                            clock.instant());
        } catch (IOException e) {
            throw new UncheckedIOException("the audit record cannot be read", e);
        }
    }

    java.nio.file.Path folder() {
        return folder;
    }

    /** The files, with all events up to now. */
    AuditOffer offer() throws IOException {
        onWriter(this::writeAll);
        Turn begun = turn;
        return AuditOffer.of(folder, begun == null ? "" : begun.node(), false, clock.instant());
    }

    /** Writes what waits. */
    @Override
    public synchronized void close() throws IOException {
        writer.shutdown();
        writeAll();
        try (files) {
            if (coverage != null) {
                save(coverage);
            }
            new LastTerm(folder).end();
        }
    }
}
