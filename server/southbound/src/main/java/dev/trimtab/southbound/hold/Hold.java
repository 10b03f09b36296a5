package dev.trimtab.southbound.hold;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.archive.Restore;
import dev.trimtab.southbound.backend.Advice;
import dev.trimtab.southbound.hold.HoldRecord.Reading;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.records.ChangeLog;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.state.Cause;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Says whether one backend may get changes. A hold ends when a comparison finds no harm, or when somebody corrects the backend.
 *
 * @param record the part that is stored
 * @param asked the result of the last identity check
 */
public record Hold(Subject subject, HoldRecord record, Stage stage, Asked asked) {
    private static final int VALUES_MAX = 20_000;

    /**
     * The backend, as its settings describe it.
     *
     * @param restoredAt the first transaction after the server's last restore
     */
    public record Subject(TargetId target, String location, boolean isObserved, long restoredAt) {}

    /** A hold is in force once its backend is about to be connected. */
    public enum Stage {
        STORED,
        UNRESTORED,
        BEGUN
    }

    /** The identity that a backend has shown in a session, and the result of its check. */
    public record Asked(Sighting seen, DeviceRecognition.Answer answer) {
        private static final Asked NEVER = new Asked(Sighting.of(-1), DeviceRecognition.Answer.UNKNOWN);
    }

    /** The hold after a comparison. The message says why it goes on, and is empty if it has ended. */
    public record Judged(Hold hold, String message, Set<Advice> advice) {}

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

        /**
         * Whether a correction of many targets ends this hold. It ends only the kinds that begin for many targets at once. Another target's
         * device has to be trusted by name.
         */
        public boolean endsOnRequest(boolean isOfMany, boolean isTrusted) {
            return isOfMany ? this == RESTORE || this == OBSERVED : isTrusted || this != EXCHANGED;
        }
    }

    public static Hold of(Subject subject, HoldRecord stored) {
        return new Hold(subject, stored, Stage.STORED, Asked.NEVER);
    }

    /**
     * Puts the hold in force, before the backend is connected.
     *
     * @param hasGotChanges whether anything was sent to it at an earlier address
     * @param isBack whether an undo has brought its target back, and what was changed meanwhile has to stay
     */
    public Hold begin(boolean isRestored, boolean hasGotChanges, boolean isBack) {
        return new Hold(
                subject, begun(hasGotChanges, isBack), isRestored ? Stage.BEGUN : Stage.UNRESTORED, Asked.NEVER);
    }

    private HoldRecord begun(boolean hasGotChanges, boolean isBack) {
        HoldRecord here = record.location().equals(location()) ? record : record.trusting(location(), "");
        if (subject.isObserved()) {
            return here.heldFor(Reason.OBSERVED).with(Reading.DONE, record.values());
        }
        if (record.location().isEmpty()) {
            return record.reason() == null && isBack ? here.heldFor(Reason.UNDONE_REMOVAL) : here;
        }
        boolean outlasts = record.reason() == Reason.OBSERVED
                || record.reason() == Reason.UNDONE_REMOVAL
                || record.reason() == Reason.RESTORE;
        return hasGotChanges || outlasts ? record : here.heldFor(null);
    }

    private Hold with(HoldRecord next) {
        return new Hold(subject, next, stage, asked);
    }

    /** Returns why the backend is held, or will be when it is connected. */
    public Optional<Reason> reason() {
        if (stage == Stage.UNRESTORED) {
            return Optional.of(Reason.UNRESTORED);
        }
        if (subject.isObserved() || record.suspicion() != null) {
            return Optional.ofNullable(record.suspicion());
        }
        return hasMoved() && (record.reason() == null || record.reason() == Reason.MIGRATION)
                ? Optional.of(Reason.NEW_ADDRESS)
                : Optional.ofNullable(record.reason());
    }

    public boolean isOn() {
        return stage != Stage.STORED && reason().isPresent();
    }

    private boolean isOn(Reason why) {
        return isOn() && reason().orElseThrow() == why;
    }

    public boolean hasMoved() {
        return record.reason() == Reason.UNDONE_REMOVAL
                || !(record.location().isEmpty() || record.location().equals(location()));
    }

    public Hold heldFor(Reason why) {
        return with(record.heldFor(why));
    }

    /** Whether the backend's identity has yet to be checked in a session. */
    public boolean needsAnswer(long session) {
        return asked.seen().session() != session
                || asked.answer().kind() == DeviceRecognition.Kind.UNKNOWN
                || mayBeAnother();
    }

    /** How the backend's address and identity compare with the trusted ones. */
    public DeviceRecognition.Identity compare(String identity) {
        boolean areKnown = !identity.isEmpty() && !record.identity().isEmpty();
        return new DeviceRecognition.Identity(
                hasMoved(),
                areKnown && !identity.equals(record.identity()),
                areKnown && identity.equals(record.identity()),
                record.suspicion() == Reason.EXCHANGED);
    }

    /** Takes the result of a session's identity check. A backend at a new address is held already. */
    public Hold identify(Sighting seen, DeviceRecognition.Answer answer) {
        if (!needsAnswer(seen.session())) {
            return this; // a person has trusted it while it was compared
        }
        HoldRecord next = switch (answer.kind()) {
            case SAME_OR_EMPTY -> record.trusting(location(), seen.identity());
            case EXCHANGED -> record.suspected(Reason.EXCHANGED);
            case ANOTHER -> record.suspected(hasMoved() ? null : Reason.REPLACED);
            case UNKNOWN ->
                seen.hasChanged() && !hasMoved() && record.suspicion() == null
                        ? record.suspected(Reason.UNIDENTIFIED)
                        : record;
        };
        return new Hold(subject, next, stage, new Asked(seen, answer));
    }

    /** Whether the backend may be the wrong one, until a person trusts it or a comparison proves its identity. */
    public boolean mayBeAnother() {
        return record.suspicion() != null || hasMoved();
    }

    public boolean isAnother() {
        return isOn(Reason.EXCHANGED) || isOn(Reason.REPLACED);
    }

    /** Returns the other target whose device answers at this backend's address. */
    public Optional<TargetId> otherTarget() {
        return Optional.ofNullable(asked.answer().other()).filter(_ -> isAnother());
    }

    public String location() {
        return subject.location();
    }

    public boolean isAfterRestore() {
        return isOn() && isComparable() && record.reason() == Reason.RESTORE;
    }

    /** The edits that waited for the backend in the backup whose restore holds it. */
    public List<Edit> unsentInBackup(ChangeLog log, TargetSnapshot confirmed, TargetSnapshot now) {
        return !isAfterRestore()
                ? List.of()
                : log.between(Optional.of(confirmed.revision()), now, Map.of()).stream()
                        .filter(change -> change.transaction() < subject.restoredAt())
                        .flatMap(change -> change.edits().stream())
                        .toList();
    }

    /** The configuration without what was committed since the restore that holds the backend. Its model stays the present one. */
    public TargetSnapshot inBackup(ChangeLog log, TargetSnapshot now) {
        TargetSnapshot earlier = now;
        for (LoggedChange change : sinceRestore(log, now)) {
            if (change.change().migrated().isEmpty() && fits(change, now)) {
                earlier = change.before(earlier);
            }
        }
        return earlier;
    }

    private List<LoggedChange> sinceRestore(ChangeLog log, TargetSnapshot now) {
        return isNewer(now)
                ? log.before(now.target(), now.transaction() + 1)
                        .takeWhile(one -> one.transaction() >= subject.restoredAt())
                        .toList()
                : List.of();
    }

    private static boolean fits(LoggedChange change, TargetSnapshot now) {
        return change.change().model().equals(now.model().id())
                || change.edits().stream().allMatch(edit -> Restore.fits(edit, now.model()));
    }

    /** Refuses an adoption if a change since the restore cannot be told from the backend's differences, because a migration has moved it. */
    public void requireAdoptable(ChangeLog log, TargetSnapshot now) {
        if (!sinceRestore(log, now).stream().allMatch(change -> fits(change, now))) {
            throw new Failure.FailedPrecondition("target " + subject.target()
                            + " is held, and an adoption would drop what was committed between the restore and its migration."
                            + " Undo the migration and adopt then, or correct the backend")
                    .asException();
        }
    }

    /** Whether a comparison can end the hold. It cannot for an unrestored target, which is empty by accident. */
    public boolean isComparable() {
        return stage != Stage.UNRESTORED;
    }

    /** Returns why nothing is sent, for the time until a comparison gives the details. */
    public Optional<Observed.Unknown> announcement(boolean isConnected) {
        return reason().filter(now -> isConnected || now == Reason.UNRESTORED)
                .map(now -> new Observed.Unknown(
                        now.cause,
                        now == Reason.UNRESTORED
                                ? "the target is not restored, so nothing is sent until 'trimtab git release "
                                        + subject.target() + "'; 'trimtab git' says why"
                                : "it is compared after " + now.event + " before it gets anything"));
    }

    /** Whether a configuration was committed after the restore that holds the backend. */
    public boolean isNewer(TargetSnapshot configuration) {
        return isAfterRestore() && configuration.transaction() >= subject.restoredAt();
    }

    public void requireImportable(TargetSnapshot present) {
        if (isNewer(present)) {
            throw new Failure.FailedPrecondition("target " + subject.target()
                            + " is held, and an import would drop what was committed since the restore;"
                            + " first end the hold, by adopting or correcting the difference. On the command line, run 'trimtab drift "
                            + subject.target()
                            + "' with --adopt or --correct")
                    .asException();
        }
    }

    /** Ends the hold of a backend whose systems are the same at any address. */
    public Hold trustAddress() {
        return isOn(Reason.NEW_ADDRESS) ? released() : this;
    }

    /**
     * Ends the hold if the backend is the right one and no harm is found.
     *
     * @param differences how many of those that were found still count
     */
    public Judged judge(Observed.Compared found, int differences) {
        Reason event = record.reason();
        Optional<Hold> read = isOn(Reason.RESTORE) && found.unfit().isEmpty()
                ? using(Stream.concat(found.differences(), found.others().stream()))
                : Optional.empty();
        Hold next = read.orElse(this);
        boolean differs = (event == Reason.MIGRATION && !mayBeAnother())
                ? found.edits().stream().anyMatch(Edit.Delete.class::isInstance)
                : differences > 0;
        if (isOn(Reason.EXCHANGED)) {
            return next.keep("the device at its address belongs to another target", false);
        }
        if (differs) {
            return next.keep(
                    isAnother() ? "it has other values, and so is another device" : "it differs from the configuration",
                    !found.edits().isEmpty());
        }
        if ((event == Reason.RESTORE && (read.isEmpty() || !found.isConclusive()))
                || (event == Reason.OBSERVED && !subject.isObserved() && !found.isConclusive())
                || (mayBeAnother() && asked.seen().session() >= 0)) {
            return next.keep("not all that it has can be compared", false);
        }
        return new Judged(next.released(), "", Set.of());
    }

    /** Says why the hold goes on, unless somebody has corrected the backend. */
    public Judged keep(String why, boolean canAdopt) {
        if (record.reading() == Reading.CORRECTED && !isAnother()) {
            return new Judged(released(), "", Set.of());
        }
        return new Judged(
                this,
                reason().map(now -> "held since " + now.event + ", because " + why + ". "
                                + words(now, advice(now, canAdopt)))
                        .orElse(""),
                reason().map(now -> advice(now, canAdopt)).orElse(Set.of()));
    }

    private Set<Advice> advice(Reason now, boolean canAdopt) {
        if (subject.isObserved()) {
            return Set.of(Advice.ADOPT);
        }
        if (now == Reason.UNDONE_IMPORT || now == Reason.MIGRATION) {
            return Set.of(Advice.IMPORT, Advice.CORRECT);
        }
        return canAdopt ? Set.of(Advice.ADOPT, Advice.CORRECT) : Set.of(Advice.CORRECT);
    }

    private String words(Reason now, Set<Advice> advice) {
        TargetId target = subject.target();
        String drift = "'trimtab drift " + target;
        if (subject.isObserved()) {
            return "Nothing is imported until the right device is back, or you run " + drift + " --adopt'";
        }
        String start = switch (now) {
            case NEW_ADDRESS -> "you set the address back, or ";
            case EXCHANGED, REPLACED -> "the right device is back, or you ";
            default -> "you ";
        };
        return "It gets nothing until " + start
                + (advice.contains(Advice.IMPORT)
                        ? "run 'trimtab import " + target + "', or "
                        : advice.contains(Advice.ADOPT) ? "adopt what it has, or " : "")
                + "run " + drift + " --correct" + (now == Reason.EXCHANGED ? " --trust " + target : "") + "'";
    }

    /**
     * Adds to the values that the backend uses, and that pools have to skip. Earlier ones stay: an adopted value is no longer a difference,
     * but is still unknown to its pool.
     *
     * @param edits what would lead the backend to its configuration, with all that others have configured
     * @return empty for too many values, which are as good as unknown
     */
    private Optional<Hold> using(Stream<Edit> edits) {
        List<String> values = Stream.concat(
                        record.values().stream(),
                        edits.flatMap(edit -> Stream.ofNullable(edit.before())).flatMap(PoolValues::in))
                .distinct()
                .sorted()
                .toList();
        Reading reading = record.reading() == Reading.UNREAD ? Reading.DONE : record.reading();
        return values.size() > VALUES_MAX ? Optional.empty() : Optional.of(with(record.with(reading, values)));
    }

    /**
     * Ends the hold on a user's request. A backend whose values were not read yet is read first, when it is connected.
     *
     * @param freesValues whether pools may hand out the values that the backend used
     */
    public Hold correct(boolean freesValues) {
        Hold trusted = mayBeAnother() ? identify(asked.seen(), DeviceRecognition.Answer.SAME_OR_EMPTY) : this;
        HoldRecord next = freesValues ? trusted.record.with(Reading.DONE, List.of()) : trusted.record;
        return next.reading() == Reading.DONE
                ? trusted.with(next).released()
                : trusted.with(next.with(Reading.CORRECTED, next.values()));
    }

    private Hold released() {
        return with(record.trusting(location(), hasMoved() ? asked.seen().identity() : record.identity())
                .heldFor(subject.isObserved() ? Reason.OBSERVED : null)
                .with(Reading.DONE, record.values()));
    }
}
