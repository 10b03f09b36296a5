package dev.trimtab.southbound.hold;

import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.backup.LastRestore;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.hold.HoldRecord.Reading;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.records.ChangeLog;
import dev.trimtab.southbound.state.Cause;
import dev.trimtab.southbound.state.StateReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether one backend may get changes. A hold ends when a comparison finds no harm, or when somebody corrects the backend. Thread-safe. */
public final class Hold {
    private static final int VALUES_MAX = 20_000;

    private final ConfigStore store;
    private final boolean isObserved;
    private final Holds holds;

    private final String id;
    private final TargetId target;
    private final String location;
    private final StateReport report;
    private final long restoredAt;
    private volatile @Nullable Reason reason;
    private boolean hasBegun;
    private boolean isRestored = true;

    /** The last session in which the backend was asked who it is, with the identity that it showed and the answer. */
    private long session = -1;

    private String shown = "";
    private DeviceRecognition.Answer answer = DeviceRecognition.Answer.UNKNOWN;

    /** Why a backend is held. The names are stored. */
    public enum Reason {
        UNRESTORED(Cause.UNRESTORED, "the recovery"),
        RESTORE(Cause.RESTORE, "the restore"),
        NEW_ADDRESS(Cause.NEW_ADDRESS, "its new address"),
        OBSERVED(Cause.OBSERVED, "the switch to managing it"),
        UNDONE_REMOVAL(Cause.OTHER, "the undo of its removal"),
        MIGRATION(Cause.OTHER, "its migration"),
        UNDONE_IMPORT(Cause.UNDONE_IMPORT, "the undo of its import"),
        /** The backend's identity has changed, and the backend has not been read since. */
        UNIDENTIFIED(Cause.UNCOMPARED, "the change of its host key, certificate or serial number"),
        REPLACED(Cause.ANOTHER, "the change of its host key, certificate or serial number"),
        EXCHANGED(Cause.ANOTHER, "its last connection");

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

        /** A request for many targets ends only the holds that begin for many at once. Another target's device has to be trusted expressly. */
        public boolean endsOnRequest(boolean isOfMany, boolean isTrusted) {
            return isOfMany ? this == RESTORE || this == OBSERVED : isTrusted || this != EXCHANGED;
        }
    }

    Hold(ConfigStore store, Holds holds, BackendId backend, String location, boolean isObserved, StateReport report) {
        this.store = store;
        this.holds = holds;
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
        this.isRestored = isRestored;
        hasBegun = true;
        change(last -> {
            HoldRecord here = last.location().equals(location) ? last : last.trusting(location, "");
            if (isObserved) {
                return here.heldFor(Reason.OBSERVED).with(Reading.DONE, last.values());
            }
            if (last.location().isEmpty()) {
                return last.reason() == null && isBack.getAsBoolean() ? here.heldFor(Reason.UNDONE_REMOVAL) : here;
            }
            boolean outlasts = last.reason() == Reason.OBSERVED
                    || last.reason() == Reason.UNDONE_REMOVAL
                    || last.reason() == Reason.RESTORE;
            return hasGotChanges || outlasts ? last : here.heldFor(null);
        });
    }

    private void change(UnaryOperator<HoldRecord> change) {
        holds.change(target, id, change);
        reason = hasBegun ? storedReason() : null;
    }

    private @Nullable Reason storedReason() {
        HoldRecord stored = holds.get(id);
        if (!isRestored || isObserved || stored.suspicion() != null) {
            return isRestored ? stored.suspicion() : Reason.UNRESTORED;
        }
        return hasMoved(stored) && (stored.reason() == null || stored.reason() == Reason.MIGRATION)
                ? Reason.NEW_ADDRESS
                : stored.reason();
    }

    private boolean hasMoved(HoldRecord stored) {
        return stored.reason() == Reason.UNDONE_REMOVAL
                || !(stored.location().isEmpty() || stored.location().equals(location));
    }

    /** Returns why the backend is held, if it is. Until {@link #begin}, the stored records decide. */
    public synchronized Optional<Reason> reason() {
        return Optional.ofNullable(hasBegun ? reason : storedReason());
    }

    public synchronized void afterUndoneImport() {
        change(last -> last.heldFor(Reason.UNDONE_IMPORT));
    }

    /** Holds the device while it has nodes that a correction would delete. */
    public synchronized void afterMigration() {
        change(last -> last.heldFor(Reason.MIGRATION));
    }

    /** The host key or certificate with which the backend was last trusted; empty for none. */
    public String trustedIdentity() {
        return holds.get(id).identity();
    }

    public synchronized boolean hasAsked(long present) {
        return session == present;
    }

    /** Whether it is not known yet that the backend of a session is the right one. */
    public synchronized boolean needsAnswer(long present) {
        return session != present || answer.kind() == DeviceRecognition.Kind.UNKNOWN || mayBeAnother();
    }

    /** How the backend's address and identity compare with the trusted ones. */
    public synchronized DeviceRecognition.Identity compare(String identity) {
        HoldRecord stored = holds.get(id);
        boolean areKnown = !identity.isEmpty() && !stored.identity().isEmpty();
        return new DeviceRecognition.Identity(
                hasMoved(stored),
                areKnown && !identity.equals(stored.identity()),
                areKnown && identity.equals(stored.identity()),
                stored.suspicion() == Reason.EXCHANGED);
    }

    public DeviceRecognition.Others others(String identity) {
        return holds.others(location, identity);
    }

    /** Takes the answer to the question who the backend of a session is. A backend at a new address is held already. */
    public synchronized void identify(
            long present, String identity, DeviceRecognition.Identity compared, DeviceRecognition.Answer found) {
        if (!needsAnswer(present)) {
            return; // a person has trusted it while it was compared
        }
        session = present;
        shown = identity;
        answer = found;
        change(last -> switch (found.kind()) {
            case SAME_OR_EMPTY -> last.trusting(location, identity);
            case EXCHANGED -> last.suspected(Reason.EXCHANGED);
            case ANOTHER -> last.suspected(compared.hasMoved() ? null : Reason.REPLACED);
            case UNKNOWN ->
                compared.hasChanged() && !compared.hasMoved() && last.suspicion() == null
                        ? last.suspected(Reason.UNIDENTIFIED)
                        : last;
        });
    }

    /** Whether a person has yet to say that this is the right backend, or the backend has to show it. */
    public synchronized boolean mayBeAnother() {
        HoldRecord stored = holds.get(id);
        return stored.suspicion() != null || hasMoved(stored);
    }

    public boolean isAnother() {
        return reason == Reason.EXCHANGED || reason == Reason.REPLACED;
    }

    /** The target whose device answers in this backend's place. */
    public synchronized Optional<TargetId> otherTarget() {
        return Optional.ofNullable(answer.other()).filter(_ -> isAnother());
    }

    public String location() {
        return location;
    }

    public boolean isOn() {
        return reason != null;
    }

    public boolean isAfterRestore() {
        return isOn() && isComparable() && holds.get(id).reason() == Reason.RESTORE;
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
        return isAfterRestore() && configuration.transaction() >= restoredAt;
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

    /**
     * Ends the hold if the backend is the right one and no harm is found. Otherwise it says why the hold goes on. The caller wakes the
     * reconciler.
     *
     * @param differences how many of those that were found still count
     */
    public synchronized void judge(Observed.Compared found, int differences) {
        Reason event = holds.get(id).reason();
        boolean isVerified = event != Reason.RESTORE
                || (reason == event
                        && found.unfit().isEmpty()
                        && uses(Stream.concat(found.differences(), found.others().stream()))
                        && found.isConclusive());
        boolean differs = (event == Reason.MIGRATION && !mayBeAnother())
                ? found.edits().stream().anyMatch(Edit.Delete.class::isInstance)
                : differences > 0;
        if (reason == Reason.EXCHANGED) {
            keep("another target's device answers in its place", false);
        } else if (differs) {
            keep(
                    isAnother() ? "it has other values, and so is another device" : "it differs from the configuration",
                    !found.edits().isEmpty());
        } else if (!isVerified
                || (event == Reason.OBSERVED && !isObserved && !found.isConclusive())
                || (mayBeAnother() && session >= 0)) {
            keep("not all that it has can be compared", false);
        } else {
            release();
        }
    }

    /** Says why the hold goes on, unless somebody has corrected the backend. */
    public synchronized void keep(String why, boolean canAdopt) {
        Reason now = reason;
        if (holds.get(id).reading() == Reading.CORRECTED && !isAnother()) {
            release();
        } else if (now != null) {
            report.held(now.cause, "held since " + now.event + ", because " + why + ". " + advice(now, canAdopt));
        }
    }

    private String advice(Reason now, boolean canAdopt) {
        String drift = "'trimtab drift " + target;
        if (isObserved) {
            return "Nothing is imported until the right device is back, or you run " + drift + " --adopt'";
        }
        String start = switch (now) {
            case NEW_ADDRESS -> "you set the address back, or ";
            case EXCHANGED, REPLACED -> "the right device is back, or you ";
            default -> "you ";
        };
        return "It gets nothing until " + start
                + (now == Reason.UNDONE_IMPORT || now == Reason.MIGRATION
                        ? "run 'trimtab import " + target + "', or "
                        : canAdopt ? "adopt what it has, or " : "")
                + "run " + drift + " --correct" + (now == Reason.EXCHANGED ? " --trust " + target : "") + "'";
    }

    /**
     * Adds to the values that the backend uses: one that was adopted is no difference any more, and still unknown to its pool. Too many are
     * as good as unknown.
     *
     * @param edits what would lead the backend to its configuration, with all that others have configured
     * @return whether they are stored
     */
    private boolean uses(Stream<Edit> edits) {
        Stream<String> earlier = holds.get(id).values().stream();
        List<String> values = Stream.concat(
                        earlier,
                        edits.flatMap(edit -> Stream.ofNullable(edit.before())).flatMap(PoolValues::in))
                .distinct()
                .sorted()
                .toList();
        if (values.size() > VALUES_MAX) {
            return false;
        }
        change(last -> last.with(last.reading() == Reading.UNREAD ? Reading.DONE : last.reading(), values));
        return true;
    }

    /**
     * Ends the hold on request. An unread backend is read first, when it is there. The caller wakes the reconciler.
     *
     * @param freesValues whether pools may hand out the values that the backend used
     */
    public synchronized void correct(boolean freesValues) {
        if (mayBeAnother()) {
            answer = DeviceRecognition.Answer.SAME_OR_EMPTY;
            change(last -> last.trusting(location, shown));
        }
        if (freesValues) {
            change(last -> last.with(Reading.DONE, List.of()));
        }
        if (holds.get(id).reading() == Reading.DONE) {
            release();
        } else {
            change(last -> last.with(Reading.CORRECTED, last.values()));
        }
    }

    private void release() {
        change(last -> last.trusting(location, hasMoved(last) ? shown : last.identity())
                .heldFor(isObserved ? Reason.OBSERVED : null)
                .with(Reading.DONE, last.values()));
    }
}
