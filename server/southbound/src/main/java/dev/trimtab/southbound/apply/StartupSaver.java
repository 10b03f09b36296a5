package dev.trimtab.southbound.apply;

import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.SaveMode;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.plan.Plan;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.Results;
import dev.trimtab.southbound.state.UnsavedCause;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Says when a device's restart would lose changes, and saves them if the settings ask for that. Not thread-safe. */
public final class StartupSaver {
    private static final String WAITING = "changes are not saved yet: ";

    private static final String UNTIL_IN_SYNC = "the server saves when the device is in sync";
    private static final String NOT_SAVED =
            "the device does not save changes by default, so its restart loses them; see the setting connection/save";

    private static final String NOT_KNOWN =
            "the device is not known to save changes, so its restart may lose them; if it does save, set connection/save to by-device";
    private static final String TURNED_OFF =
            "connection/netconf/save-startup is off, so a restart of the device loses changes";

    private static final String MARK = "changes";

    private static final Duration RETRY = Duration.ofMinutes(1);

    private final BackendContext context;
    private final Backend backend;
    private final long term;
    private final SaveMode mode;

    /** Whether the device may have got a change since the last save. It is stored, so that the next leader saves. */
    private boolean isUnsaved;

    /** Whether the device has unsaved changes only because of the Set of this round. */
    private boolean isFirstChange;

    private Instant nextTry = Instant.MIN;

    public StartupSaver(BackendContext context, Backend backend, long term) {
        this.context = context;
        this.backend = backend;
        this.term = term;
        this.mode = context.connection().saveMode();
        this.isUnsaved =
                isTracked(mode) && context.records().unsaved().get(MARK).isPresent();
        if (context.connection().isObserved()) {
            if (isUnsaved) {
                context.report()
                        .unsaved(
                                UnsavedCause.OFF,
                                "the server has not saved its changes from before the observing; save them at the device");
            }
        } else if (mode == SaveMode.NEVER) {
            context.report().unsaved(UnsavedCause.OFF, NOT_SAVED);
        } else {
            unreachable();
        }
    }

    private static boolean isTracked(SaveMode mode) {
        return mode == SaveMode.NEVER || mode == SaveMode.BY_SERVER;
    }

    /** Reports what a new session shows about a device whose settings do not say who saves. */
    public void connected() {
        if (isTracked(mode) || context.connection().isObserved()) {
            return;
        }
        Backend.Saving saving = backend.saving();
        if (saving == Backend.Saving.OFF) {
            context.report().unsaved(UnsavedCause.OFF, TURNED_OFF);
        } else if (saving == Backend.Saving.UNKNOWN && mode == SaveMode.UNKNOWN) {
            context.report().unsaved(UnsavedCause.UNKNOWN, NOT_KNOWN);
        } else {
            context.report().saved();
        }
    }

    /** What a dry run says about the save after the change. Has no side effects, but may read the device. */
    public static Optional<String> warning(BackendContext context, Backend backend) {
        return warning(context.connection(), backend);
    }

    static Optional<String> warning(ConnectionSettings connection, Backend backend) {
        if (connection.isObserved()
                || (connection.saveMode() != SaveMode.BY_SERVER && backend.saving() != Backend.Saving.AFTER_SET)) {
            return Optional.empty();
        }
        return switch (backend.compareStartup()) {
            case SAME -> Optional.empty();
            case DIFFERS ->
                Optional.of("the device has unsaved edits, and the save after this change also stores them in startup");
            case UNKNOWN ->
                Optional.of("the save after this change also stores any unsaved edits of others in startup");
        };
    }

    /** Called before a plan is applied. One that sends nothing, as an import's, leads to no save. */
    public void sending(Plan plan) {
        isFirstChange = !isUnsaved && isTracked(mode) && !plan.change().isEmpty();
        if (isFirstChange) {
            context.records().unsaved().put(MARK, "true");
            isUnsaved = true;
        }
        nextTry = Instant.MIN;
    }

    public void refused(boolean mayHavePart) {
        if (isFirstChange && !mayHavePart) {
            clear();
        }
    }

    /** Ends a round. Returns when to call again, if something is left to save. */
    public Optional<Instant> saveIfDue(Instant now, boolean hasRefused) {
        isFirstChange = false;
        if (!isDue()) {
            return Optional.empty();
        }
        if (now.isBefore(nextTry)) {
            return Optional.of(nextTry);
        }
        if (!context.sent().unconfirmed().isEmpty()
                || context.sent().confirmed().filter(this::isFinal).isEmpty()) {
            context.report()
                    .unsaved(
                            UnsavedCause.WAITING,
                            WAITING
                                    + (context.marks().isPending(context.id().target()) && !hasRefused
                                            ? "a change is saved when it is confirmed"
                                            : UNTIL_IN_SYNC));
            // The end of a pending commit starts a round sooner.
            return Optional.of(now.plus(RETRY));
        }
        return save().map(_ -> nextTry);
    }

    /** Saves a change that the device has just taken, if it is final. Returns what its result has to say about saving. */
    public Optional<String> applied(TargetSnapshot has) {
        if (mode == SaveMode.NEVER) {
            return Optional.of(NOT_SAVED);
        }
        return isDue() && isFinal(has) ? save() : Optional.empty();
    }

    /** Nothing can be saved for now, whether or not a commit is confirmed meanwhile. */
    public void unreachable() {
        if (isDue()) {
            context.report().unsaved(UnsavedCause.WAITING, WAITING + UNTIL_IN_SYNC);
        }
    }

    private boolean isDue() {
        return isUnsaved
                && mode == SaveMode.BY_SERVER
                && !context.connection().isObserved()
                && context.lease().isOurs();
    }

    /** Returns why it has failed. */
    private Optional<String> save() {
        try {
            Results.requireLeadership(context.results());
            backend.save(term);
            clear();
            return Optional.empty();
        } catch (BackendRefusedException | BackendUnavailableException e) {
            String reason = "saving has failed, and is tried again: " + e.getMessage();
            context.report().unsaved(UnsavedCause.FAILED, reason);
            nextTry = context.clock().instant().plus(RETRY);
            return Optional.of(reason);
        }
    }

    /** Whether no timer will undo a revision, and no late Set overwrite it. */
    private boolean isFinal(TargetSnapshot has) {
        return !context.marks().isPending(has.target())
                && !context.marks().hasUnconfirmed(has.target(), has.revision())
                && !context.lateSets().get().threaten(has.revision());
    }

    private void clear() {
        context.records().unsaved().remove(MARK);
        isUnsaved = false;
        if (mode == SaveMode.BY_SERVER) {
            context.report().saved();
        }
    }
}
