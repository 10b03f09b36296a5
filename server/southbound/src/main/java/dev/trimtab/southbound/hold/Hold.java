package dev.trimtab.southbound.hold;

import dev.trimtab.core.log.Table;
import dev.trimtab.core.runtime.Pacer;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.reconcile.BackendContext;
import dev.trimtab.southbound.reconcile.Backlog;
import dev.trimtab.southbound.state.StateReport;
import java.util.List;
import java.util.stream.Stream;

/** One backend that gets nothing after a restore, until it is found to have its configuration or somebody corrects it. Thread-safe. */
public final class Hold {
    private static final int VALUES_MAX = 20_000;

    private final Table<Holds.Entry> table;
    private final String id;
    private final TargetId target;
    private final StateReport report;
    /** Covers the connect and the first comparison. */
    private final Pacer.Turn turn;

    private final long restoredAt;

    Hold(Table<Holds.Entry> table, String id, TargetId target, StateReport report, Pacer.Turn turn, long restoredAt) {
        this.table = table;
        this.id = id;
        this.target = target;
        this.report = report;
        this.turn = turn;
        this.restoredAt = restoredAt;
    }

    public boolean isOn() {
        return table.get(id)
                .filter(entry -> entry.state() != Holds.State.RELEASED)
                .isPresent();
    }

    /** Whether a configuration was committed after the restore. */
    public boolean isNewer(TargetSnapshot configuration) {
        return configuration.transaction() >= restoredAt;
    }

    /**
     * Takes the place of the reconciler while the hold lasts.
     *
     * @param compare starts a comparison, after each change and in each new session
     * @return false if the controller has ended; the backend is closed then
     */
    public boolean awaitRelease(BackendContext context, Backend backend, Backlog backlog, Runnable compare) {
        long session = 0;
        try {
            while (isOn()) {
                context.targets()
                        .findLoaded(target)
                        .ifPresent(view -> report.intended(view.snapshot().revision()));
                long present = backend.session();
                if (present == 0) {
                    report.disconnected(backend.problem());
                    if (!backend.problem().isEmpty()) {
                        turn.end();
                    }
                } else if (present != session) {
                    report.connected();
                    report.pending();
                    report.problem("it is compared after the restore before it gets anything");
                }
                session = present;
                compare.run();
                if (!backlog.await(0)) {
                    backend.close();
                    return false;
                }
            }
        } catch (InterruptedException _) {
            backend.close();
            return false;
        }
        backlog.signal();
        return true;
    }

    /** Says why the hold goes on. Returns false if somebody has corrected the backend, which ends the hold. */
    public synchronized boolean keep(String reason, boolean canAdopt) {
        if (has(Holds.State.CORRECTED)) {
            release();
        }
        if (isOn()) {
            turn.end();
            report.held("held since the restore, because " + reason + ". It gets nothing until you "
                    + (canAdopt ? "adopt what it has, or " : "") + "run 'trimtab drift " + target + " --correct'");
            return true;
        }
        return false;
    }

    /**
     * Adds to the values that the backend uses: one that was adopted is no difference any more, and still unknown to its pool. Too many are as good as unknown.
     *
     * @param edits what would lead the backend to its configuration, with all that others have configured
     * @return whether they are stored
     */
    public synchronized boolean uses(Stream<Edit> edits) {
        Stream<String> earlier = table.get(id).stream().flatMap(entry -> entry.values().stream());
        List<String> values = Stream.concat(
                        earlier,
                        edits.flatMap(edit -> Stream.ofNullable(edit.before())).flatMap(PoolValues::in))
                .distinct()
                .sorted()
                .toList();
        if (values.size() > VALUES_MAX) {
            return false;
        }
        table.update(
                id,
                entry -> entry.map(one ->
                        new Holds.Entry(one.state() == Holds.State.UNREAD ? Holds.State.HELD : one.state(), values)));
        return true;
    }

    /**
     * Ends the hold on request. An unread backend is read first, when it is there. The caller wakes the reconciler.
     *
     * @param freesValues whether pools may hand out the values that the backend used
     */
    public synchronized void correct(boolean freesValues) {
        if (freesValues) {
            table.remove(id);
        } else if (has(Holds.State.UNREAD)) {
            table.update(id, entry -> entry.map(one -> new Holds.Entry(Holds.State.CORRECTED, one.values())));
        } else if (!has(Holds.State.CORRECTED)) {
            release();
        }
    }

    /** Ends the hold. The caller wakes the reconciler. */
    public synchronized void release() {
        table.update(
                id,
                entry -> entry.filter(one -> !one.values().isEmpty())
                        .map(one -> new Holds.Entry(Holds.State.RELEASED, one.values())));
    }

    private boolean has(Holds.State state) {
        return table.get(id).filter(entry -> entry.state() == state).isPresent();
    }
}
