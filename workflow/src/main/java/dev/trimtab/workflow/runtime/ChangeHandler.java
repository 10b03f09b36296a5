package dev.trimtab.workflow.runtime;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.runtime.controller.LogConsumer;
import dev.trimtab.core.runtime.controller.LogPosition;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.State;
import java.util.Collections;
import java.util.Map;
import java.util.Set;

/**
 * Starts the workflows that a transaction triggers, and delivers its events to the instances that wait for them. Not thread-safe.
 *
 * <p>Idempotent: an instance is named after the transaction that started it, and an event that an instance did not want does no harm twice.
 */
public final class ChangeHandler implements LogConsumer.Handler {
    private static final String POSITION = "workflows/position";
    private static final int READ_MAX = 100;
    private static final long NONE = -1;
    /** An instance that began to listen so many transactions ago may have missed some of them when the server stopped. */
    private static final int REDELIVERED = 1000;

    private final WorkflowServices parts;
    private final Instances instances;
    private final Runner runner;
    private final Triggers triggers;
    private final History history;
    private final Changes changes;
    private final Principal server;

    /** The last transaction of {@code system} that was handled, if it is known to have left no trigger. */
    private volatile long withoutTriggers = NONE;

    /** @param history and what else it reads show everything to {@code server} */
    ChangeHandler(
            WorkflowServices parts,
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
    }

    public static LogPosition position(ConfigStore store) {
        return new LogPosition(store, POSITION, REDELIVERED);
    }

    /** Without a position there was no trigger before the newest change of the workflows. */
    @Override
    public long initialPosition() {
        return lastOfSystem();
    }

    private long lastOfSystem() {
        return parts.targets().require(TargetId.SYSTEM).snapshot().transaction();
    }

    /** Registers the instances that waited for events when the server stopped. */
    void resumeListeners() {
        long position = position(parts.store()).load().orElseGet(this::initialPosition);
        for (Instances.Kept kept : instances.all()) {
            Instance instance = kept.instance();
            State.Pending pending = instance.state().pending();
            if (pending != null && pending.effect() instanceof Effect.AwaitEvent wanted) {
                boolean isNew = parts.store().indexes().count(instance.heard(), position) < REDELIVERED;
                runner.listeners().add(instance.id(), wanted.places(), isNew ? instance.heard() : position);
            }
        }
    }

    /** Delivers to new listeners what the others have had already. */
    @Override
    public void flush(long position) {
        Map<String, Long> fresh = runner.listeners().fresh();
        try {
            catchUp(fresh, position);
        } catch (RuntimeException | Error e) {
            runner.listeners().putBack(fresh);
            throw e;
        }
    }

    private void catchUp(Map<String, Long> fresh, long position) {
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

    /** A workflow that is added must not be triggered by earlier transactions after a crash. */
    @Override
    public boolean savesAfter(CommittedTransaction committed) {
        return triggers.takeHasMissed() || committed.revisions().containsKey(TargetId.SYSTEM);
    }

    @Override
    public void idle() {
        changes.forget();
    }

    /** Whether the trees have it, so that workflows see what has started them. */
    @Override
    public boolean isReadyFor(CommittedTransaction committed) {
        return committed.revisions().entrySet().stream()
                .allMatch(entry -> parts.targets()
                        .find(entry.getKey())
                        .map(view -> view.snapshot().revision().compareTo(entry.getValue()) >= 0)
                        .orElse(true));
    }

    @Override
    public boolean isUrgent() {
        return withoutTriggers != lastOfSystem() || !runner.listeners().isEmpty();
    }

    @Override
    public void handle(CommittedTransaction committed) {
        Set<String> listeners = runner.listeners().ready().keySet();
        boolean mayTrigger = mayTrigger(committed);
        if (mayTrigger || !listeners.isEmpty()) {
            Changes.Events events = events(committed);
            if (mayTrigger) {
                triggers.start(events, () -> History.idempotencyKey(committed));
            }
            tell(committed.index(), events, listeners);
        }
    }

    /** A transaction that has waited because there was no trigger does not start a workflow that was added after it. */
    private boolean mayTrigger(CommittedTransaction committed) {
        if (withoutTriggers != NONE && !committed.revisions().containsKey(TargetId.SYSTEM)) {
            return false;
        }
        boolean hasTriggers = !triggers.ofChanges().isEmpty();
        long system = lastOfSystem(); // read second, so that it is not older than the triggers
        withoutTriggers = hasTriggers || system > committed.index() ? NONE : system;
        return hasTriggers;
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
}
