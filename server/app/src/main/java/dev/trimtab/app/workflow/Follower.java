package dev.trimtab.app.workflow;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.store.CommittedTransaction;
import dev.trimtab.core.store.ConfigStore;
import dev.trimtab.core.transaction.History;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.Effect;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the log and what backends report: starts workflows, and tells instances of events that they wait for.
 *
 * <p>How far it came is kept now and then. What is read again after a restart starts nothing twice: an instance is named after the
 * transaction that started it. An event that an instance did not want is told again without harm.
 */
final class Follower implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Follower.class);
    private static final int READ_MAX = 100;
    private static final int KEPT_EVERY = 1000;
    private static final Duration KEPT_AFTER = Duration.ofMinutes(1);
    /** Whoever began to listen so many transactions ago may not have been told of all of them when the server stopped. */
    private static final int TOLD_AGAIN = 1000;

    private static final Duration LOOK = Duration.ofSeconds(1);

    private final Parts parts;
    private final Instances instances;
    private final Runner runner;
    private final Triggers triggers;
    private final History history;
    private final Changes changes;
    private final Principal server;
    private final Semaphore news = new Semaphore(0);
    private final List<ConfigStore.Watch> watches;
    private final Thread thread =
            Thread.ofVirtual().name("trimtab-workflow-follower").unstarted(this::follow);
    private volatile boolean closed;
    private long position;
    private long kept;
    private Instant keptAt;

    /** @param history and what else it reads show everything to {@code server} */
    Follower(
            Parts parts,
            Instances instances,
            Runner runner,
            Triggers triggers,
            History history,
            Changes changes,
            Principal server) {
        this.parts = parts;
        this.instances = instances;
        this.runner = runner;
        this.triggers = triggers;
        this.history = history;
        this.changes = changes;
        this.server = server;
        this.keptAt = parts.clock().instant();
        this.watches = List.of(
                parts.store().watch(news::release), parts.targets().feed().watch(news::release)::run);
    }

    /** The oldest transaction that it may read after a restart. */
    static long firstNeeded(Instances instances) {
        return Math.max(1, instances.position().orElse(0) + 1 - TOLD_AGAIN);
    }

    void start() {
        // Without a position there was no trigger before the newest change of the workflows.
        position = instances
                .position()
                .orElseGet(() ->
                        parts.targets().require(TargetId.SYSTEM).snapshot().transaction());
        kept = position;
        instances.all().stream().map(Instances.Kept::instance).forEach(this::resume);
        runner.listeners().watch(news::release);
        thread.start();
    }

    private void resume(Instance instance) {
        if (instance.state().pending() != null && instance.state().pending().effect() instanceof Effect.News wanted) {
            boolean isNew = instance.heard() > position - TOLD_AGAIN;
            runner.listeners().add(instance.id(), wanted.places(), isNew ? instance.heard() : position);
        }
    }

    private void follow() {
        try {
            while (!closed) {
                try {
                    catchUp();
                    boolean more = readOn();
                    look();
                    if (!more && !isCalled()) {
                        runner.look();
                    }
                } catch (FailureException e) {
                    log.atWarn().addKeyValue("reason", e.failure().message()).log("workflows wait for the store");
                    TimeUnit.SECONDS.sleep(1);
                } catch (RuntimeException e) {
                    log.atError()
                            .addKeyValue("transaction", position + 1)
                            .setCause(e)
                            .log("a change that may start workflows is passed over");
                    position++;
                }
            }
        } catch (InterruptedException _) {
            log.atDebug().log("workflows are told to stop");
        }
    }

    /** What goes wrong here has nothing to do with the next transaction, which must not be passed over for it. */
    private void look() {
        try {
            if (!parts.clock().instant().isBefore(keptAt.plus(KEPT_AFTER))) {
                keep();
            }
            triggers.look(this::keep);
        } catch (FailureException e) {
            throw e;
        } catch (RuntimeException e) {
            log.atError().setCause(e).log("not all workflows that should start by themselves can be looked at");
        }
    }

    private boolean isCalled() throws InterruptedException {
        boolean isCalled = news.tryAcquire(LOOK.toMillis(), TimeUnit.MILLISECONDS);
        news.drainPermits();
        return isCalled;
    }

    /** Reads the next transactions; true if there are more. */
    private boolean readOn() {
        if (position >= parts.store().lastIndex()) {
            changes.forget();
            return false;
        }
        for (CommittedTransaction committed : parts.store().read(position + 1, READ_MAX)) {
            if (!isShown(committed)) {
                return false;
            }
            if (committed.index() > position + 1) {
                log.atWarn()
                        .addKeyValue("from", position + 1)
                        .addKeyValue("to", committed.index() - 1)
                        .log("these transactions are no longer kept and start no workflows");
            }
            pass(committed);
            position = committed.index();
            if (position - kept >= KEPT_EVERY || committed.revisions().containsKey(TargetId.SYSTEM)) {
                keep();
            }
        }
        return position < parts.store().lastIndex();
    }

    /** Tells those who have begun to listen of what the others were told already. */
    private void catchUp() {
        Map<String, Long> fresh = runner.listeners().fresh();
        try {
            catchUp(fresh);
        } catch (FailureException e) {
            runner.listeners().putBack(fresh);
            throw e;
        }
    }

    private void catchUp(Map<String, Long> fresh) {
        long from = fresh.values().stream().min(Long::compare).orElse(position);
        while (from < position
                && !Collections.disjoint(
                        fresh.keySet(), runner.listeners().ready().keySet())) {
            for (CommittedTransaction committed : parts.store().read(from + 1, READ_MAX)) {
                from = committed.index();
                if (from <= position) {
                    tell(from, events(committed), fresh.keySet());
                }
            }
        }
    }

    /** An instance keeps its transaction from starting it again; once it is deleted, only the position does. */
    private void keep() {
        if (position > kept) {
            catchUp();
            instances.keepPosition(position);
            kept = position;
        }
        keptAt = parts.clock().instant();
    }

    /** Whether the trees have it, so that workflows see what has started them. */
    private boolean isShown(CommittedTransaction committed) {
        return committed.revisions().entrySet().stream()
                .allMatch(entry -> parts.targets()
                        .find(entry.getKey())
                        .map(view -> view.snapshot().revision().compareTo(entry.getValue()) >= 0)
                        .orElse(true));
    }

    private void pass(CommittedTransaction committed) {
        Set<String> listeners = runner.listeners().ready().keySet();
        if (!listeners.isEmpty() || !triggers.ofChanges().isEmpty()) {
            Changes.Events events = events(committed);
            triggers.start(events, () -> History.idempotencyKey(committed));
            tell(committed.index(), events, listeners);
        }
    }

    private Changes.Events events(CommittedTransaction committed) {
        return changes.of(history.require(server, committed.index()).transaction());
    }

    private void tell(long transaction, Changes.Events events, Set<String> listeners) {
        runner.listeners().ready().forEach((id, places) -> {
            if (listeners.contains(id) && places.stream().anyMatch(events::concern)) {
                runner.tell(id, transaction, events);
            }
        });
    }

    @Override
    public void close() {
        closed = true;
        watches.forEach(ConfigStore.Watch::close);
        if (thread.getState() == Thread.State.NEW) {
            return;
        }
        thread.interrupt();
        try {
            if (thread.join(Duration.ofSeconds(5))) {
                keep();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (FailureException e) {
            log.atDebug().addKeyValue("reason", e.failure().message()).log("the position is not kept");
        }
    }
}
