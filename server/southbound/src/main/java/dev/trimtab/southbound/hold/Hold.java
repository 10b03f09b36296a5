package dev.trimtab.southbound.hold;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.log.backup.LastRestore;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.records.BackendRecords;
import dev.trimtab.southbound.records.ChangeLog;
import dev.trimtab.southbound.state.Cause;
import dev.trimtab.southbound.state.StateReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether one backend may get changes. A hold ends when a comparison finds no harm, or when somebody corrects the backend. Thread-safe. */
public final class Hold {
    private static final int VALUES_MAX = 20_000;

    private static final Codec<Trust> TRUST = Codec.json(
            trust -> JsonNodeFactory.instance
                    .objectNode()
                    .put("location", trust.location())
                    .put("hold", trust.hold() == null ? null : trust.hold().name()),
            (_, json) -> new Trust(
                    json.path("location").asText(),
                    json.hasNonNull("hold") ? Reason.valueOf(json.path("hold").asText()) : null));

    private final ConfigStore store;
    private final boolean isObserved;
    private final Table<Holds.Entry> table;

    private final Table<Trust> locations;

    private final String id;
    private final TargetId target;
    private final String location;
    private final StateReport report;
    private final long restoredAt;
    private volatile @Nullable Reason reason;
    private boolean hasBegun;

    /**
     * Where a backend was when it was last trusted.
     *
     * @param hold why it must be compared even there; null if it need not
     */
    private record Trust(String location, @Nullable Reason hold) {}

    /** Why a backend is held. The names are stored. */
    public enum Reason {
        UNRESTORED(Cause.UNRESTORED, "the recovery"),
        RESTORE(Cause.RESTORE, "the restore"),
        NEW_ADDRESS(Cause.NEW_ADDRESS, "its new address"),
        OBSERVED(Cause.OBSERVED, "the switch to managing it"),
        UNDONE_REMOVAL(Cause.OTHER, "the undo of its removal"),
        MIGRATION(Cause.OTHER, "its migration"),
        UNDONE_IMPORT(Cause.UNDONE_IMPORT, "the undo of its import");

        private final Cause cause;
        private final String event;

        Reason(Cause cause, String event) {
            this.cause = cause;
            this.event = event;
        }

        public Cause cause() {
            return cause;
        }

        public String event() {
            return event;
        }

        /** A request for many targets ends only the holds that begin for many at once. */
        public boolean endsOnRequest(boolean isOfMany) {
            return !isOfMany || this == RESTORE || this == OBSERVED;
        }
    }

    Hold(
            ConfigStore store,
            Table<Holds.Entry> table,
            BackendId backend,
            String location,
            boolean isObserved,
            StateReport report) {
        this.store = store;
        this.table = table;
        this.locations = new Table<>(store, BackendRecords.LOCATIONS, TRUST);
        this.id = Holds.id(backend);
        this.target = backend.target();
        this.location = location;
        this.report = report;
        this.isObserved = isObserved;
        this.restoredAt = Math.max(
                store.jumps().newest(),
                LastRestore.of(store).map(LastRestore::firstTransaction).orElse(0L));
    }

    /**
     * Reads the records, before the backend is connected.
     *
     * @param hasGotChanges whether anything was sent to it at an earlier address
     * @param isBack whether an undo has brought its target back, and what was changed meanwhile has to stay
     */
    public synchronized void begin(boolean isRestored, boolean hasGotChanges, BooleanSupplier isBack) {
        Trust trust = isObserved
                ? new Trust(location, Reason.OBSERVED)
                : locations
                        .get(id)
                        .or(() -> Optional.of(new Trust(location, Reason.UNDONE_REMOVAL))
                                .filter(_ -> isBack.getAsBoolean()))
                        .filter(last ->
                                hasGotChanges || last.hold() == Reason.OBSERVED || last.hold() == Reason.UNDONE_REMOVAL)
                        .orElse(new Trust(location, null));
        locations.put(id, trust);
        if (!isRestored) {
            reason = Reason.UNRESTORED;
        } else if (isObserved) {
            endStoredHold();
        } else {
            reason = stored(trust);
        }
        hasBegun = true;
    }

    private @Nullable Reason stored(Trust trust) {
        if (table.get(id).filter(entry -> entry.state() != Holds.State.RELEASED).isPresent()) {
            return Reason.RESTORE;
        }
        boolean hasMoved = !trust.location().equals(location);
        return hasMoved && (trust.hold() == null || trust.hold() == Reason.MIGRATION)
                ? Reason.NEW_ADDRESS
                : trust.hold();
    }

    /** Empty if it is not held. Until {@link #begin}, the records say whether it may be. */
    public synchronized Optional<Reason> reason() {
        return Optional.ofNullable(hasBegun ? reason : stored(locations.get(id).orElse(new Trust(location, null))));
    }

    public synchronized void afterUndoneImport() {
        store(Reason.UNDONE_IMPORT);
    }

    /** Holds the device while it has nodes that a correction would delete. */
    public synchronized void afterMigration() {
        store(Reason.MIGRATION);
    }

    private void store(Reason why) {
        locations.put(id, new Trust(location, why));
        reason = why;
    }

    public String location() {
        return location;
    }

    public boolean isOn() {
        return reason != null;
    }

    public boolean isAfterRestore() {
        return reason == Reason.RESTORE;
    }

    /** Whether the server was restored, with a hold or without, and nobody has acknowledged the report yet. */
    public boolean awaitsReview() {
        return LastRestore.of(store)
                .filter(last -> last.acknowledgedBy().isEmpty())
                .isPresent();
    }

    /** The edits that waited for the backend in the backup whose restore holds it. */
    public List<Edit> unsentInBackup(ChangeLog log, TargetSnapshot confirmed, TargetSnapshot now) {
        return !isAfterRestore()
                ? List.of()
                : log.between(Optional.of(confirmed.revision()), now, Map.of()).stream()
                        .filter(change -> change.transaction() < restoredAt)
                        .flatMap(change -> change.edits().stream())
                        .toList();
    }

    /** A target that is not restored is empty by accident, so no comparison says anything. */
    public boolean isComparable() {
        return reason != Reason.UNRESTORED;
    }

    /** Says why nothing is sent, until a comparison says more. */
    public void announce(boolean isConnected) {
        Reason now = reason;
        if (now == Reason.UNRESTORED) {
            report.problem(
                    now.cause,
                    "the target is not restored, so nothing is sent until 'trimtab git release " + target
                            + "'; 'trimtab git' says why");
        } else if (now != null && isConnected) {
            report.problem(now.cause, "it is compared after " + now.event + " before it gets anything");
        }
    }

    /** Whether a configuration was committed after the restore that holds the backend. */
    public boolean isNewer(TargetSnapshot configuration) {
        return reason == Reason.RESTORE && configuration.transaction() >= restoredAt;
    }

    public void requireImportable(TargetSnapshot present) {
        if (isNewer(present)) {
            throw new Failure.FailedPrecondition("target " + target
                            + " is held, and an import would drop what was committed since the restore;"
                            + " first end the hold with 'trimtab drift " + target + "' and --adopt or --correct")
                    .asException();
        }
    }

    /** Ends the hold of a backend whose systems are the same at any address. */
    public synchronized void trustAddress() {
        if (reason == Reason.NEW_ADDRESS) {
            release();
        }
    }

    private boolean mayBeAnotherDevice() {
        return reason == Reason.NEW_ADDRESS || reason == Reason.UNDONE_REMOVAL;
    }

    /**
     * Ends the hold, or says why it goes on. The caller wakes the reconciler.
     *
     * @param differences how many of those that were found still count
     * @param fill requests the whole configuration, for an empty replacement
     */
    public synchronized void judge(Observed.Compared found, int differences, Runnable fill) {
        boolean isVerified = reason != Reason.RESTORE
                || (found.unfit().isEmpty()
                        && uses(Stream.concat(found.differences(), found.others().stream()))
                        && found.isConclusive());
        if (mayBeAnotherDevice()
                && differences > 0
                && found.others().isEmpty()
                && found.differences().allMatch(edit -> edit.before() == null)) {
            fill.run();
            release();
        } else if (reason == Reason.MIGRATION && found.edits().stream().noneMatch(Edit.Delete.class::isInstance)) {
            release();
        } else if (differences > 0) {
            keep("it differs from the configuration", !found.edits().isEmpty());
        } else if (!isVerified || (reason == Reason.OBSERVED && !found.isConclusive())) {
            keep("not all that it has can be compared", false);
        } else {
            release();
        }
    }

    /** Says why the hold goes on, unless somebody has corrected the backend. */
    public synchronized void keep(String why, boolean canAdopt) {
        Reason now = reason;
        if (has(Holds.State.CORRECTED)) {
            release();
        } else if (now != null) {
            report.held(
                    now.cause,
                    "held since " + now.event + ", because " + why + ". It gets nothing until you "
                            + (now == Reason.NEW_ADDRESS ? "set the address back, or " : "")
                            + (now == Reason.UNDONE_IMPORT || now == Reason.MIGRATION
                                    ? "run 'trimtab import " + target + "', or "
                                    : canAdopt ? "adopt what it has, or " : "")
                            + "run 'trimtab drift " + target
                            + " --correct'");
        }
    }

    /**
     * Adds to the values that the backend uses: one that was adopted is no difference any more, and still unknown to its pool. Too many are as good as unknown.
     *
     * @param edits what would lead the backend to its configuration, with all that others have configured
     * @return whether they are stored
     */
    private boolean uses(Stream<Edit> edits) {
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
            release();
        } else if (has(Holds.State.UNREAD)) {
            table.update(id, entry -> entry.map(one -> new Holds.Entry(Holds.State.CORRECTED, one.values())));
        } else if (!has(Holds.State.CORRECTED)) {
            release();
        }
    }

    private void release() {
        locations.put(id, new Trust(location, null));
        endStoredHold();
        reason = reason == Reason.UNRESTORED ? reason : null;
    }

    private void endStoredHold() {
        table.update(
                id,
                entry -> entry.filter(one -> !one.values().isEmpty())
                        .map(one -> new Holds.Entry(Holds.State.RELEASED, one.values())));
    }

    private boolean has(Holds.State state) {
        return table.get(id).filter(entry -> entry.state() == state).isPresent();
    }
}
