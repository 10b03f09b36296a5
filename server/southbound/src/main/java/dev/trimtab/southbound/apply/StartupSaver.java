package dev.trimtab.southbound.apply;

import dev.trimtab.core.target.DeviceProfile;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.plan.Plan;
import dev.trimtab.southbound.records.BackendContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Says when a device's restart would lose changes, and saves them if the settings ask for that. Not thread-safe. */
public final class StartupSaver {
    public static final String NOT_SAVED =
            "the device does not save changes by default, so its restart loses them; see the setting connection/save";

    private static final String MARK = "changes";
    private static final Duration CONFIRMATION_POLL = Duration.ofSeconds(1);
    private static final Duration RETRY = Duration.ofMinutes(1);

    private final BackendContext context;
    private final Backend backend;
    private final long term;
    private final DeviceProfile.Save mode;

    /** Whether the device may have got a change since the last save. It is stored, so that the next leader saves. */
    private boolean isUnsaved;

    /** Whether that is only because of the Set of this round. */
    private boolean isFirstChange;

    private Instant nextTry = Instant.MIN;

    public StartupSaver(BackendContext context, Backend backend, long term) {
        this.context = context;
        this.backend = backend;
        this.term = term;
        this.mode = context.connection().profile().save();
        this.isUnsaved = mode != DeviceProfile.Save.BY_DEVICE
                && context.records().unsaved().get(MARK).isPresent();
        if (mode == DeviceProfile.Save.NEVER && !context.connection().isObserved()) {
            context.report().unsaved(NOT_SAVED);
        }
    }

    /** Called before a plan is applied. One that sends nothing, as an import's, leads to no save. */
    public void sending(Plan plan) {
        isFirstChange = !isUnsaved
                && mode != DeviceProfile.Save.BY_DEVICE
                && !plan.change().isEmpty();
        if (isFirstChange) {
            context.records().unsaved().put(MARK, "true");
            isUnsaved = true;
        }
        nextTry = Instant.MIN;
    }

    public void refused(BackendRefusedException refusal) {
        if (isFirstChange && !refusal.isPartial()) {
            clear();
        }
    }

    /** Ends a round. Returns when to call again, if something is left to save. */
    public Optional<Instant> saveIfDue(Instant now) {
        isFirstChange = false;
        if (!isUnsaved
                || mode != DeviceProfile.Save.BY_SERVER
                || !context.sent().isOurs()) {
            return Optional.empty();
        }
        if (now.isBefore(nextTry)) {
            return Optional.of(nextTry);
        }
        if (!isFinal()) {
            context.report().unsaved("a change is saved when it is confirmed");
            // Each round sends a refused change again.
            return Optional.of(now.plus(context.report().hasRefused() ? RETRY : CONFIRMATION_POLL));
        }
        try {
            context.results().requireLeadership();
            backend.save(term);
            clear();
            context.report().unsaved("");
            return Optional.empty();
        } catch (BackendRefusedException | BackendUnavailableException e) {
            context.report().unsaved("saving has failed, and is tried again: " + e.getMessage());
            nextTry = now.plus(RETRY);
            return Optional.of(nextTry);
        }
    }

    /** Whether the device has exactly one revision, which no timer will undo. */
    private boolean isFinal() {
        return context.sent().unconfirmed().isEmpty()
                && !context.marks().isPending(context.id().target())
                && context.sent()
                        .confirmed()
                        .filter(has -> !context.marks().hasUnconfirmed(has.target(), has.revision())
                                && !context.lateSets().threaten(has.revision()))
                        .isPresent();
    }

    private void clear() {
        context.records().unsaved().remove(MARK);
        isUnsaved = false;
    }
}
