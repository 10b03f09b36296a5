package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.Dialect;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.State;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One run of a workflow. Immutable.
 *
 * @param by who started it, and on whose behalf it acts
 * @param key names the object that it is about; empty if it has none
 * @param started when
 * @param ended when; null while it runs or has failed
 * @param parent instance that waits for this one; null for none
 * @param heard newest transaction that it need not be told of any more
 * @param keepsKey whether no other one is started for the same object after its end, until what started it is over
 * @param dialect that it began with, and keeps
 * @param cause what has led to it
 * @param pause null unless somebody has paused it
 */
public record Instance(
        String id,
        String workflow,
        String version,
        String by,
        String key,
        Instant started,
        @Nullable Instant ended,
        @Nullable String parent,
        long heard,
        boolean keepsKey,
        State state,
        Dialect dialect,
        Cause cause,
        @Nullable Pause pause) {

    /** While it lasts, the instance takes no step. */
    public record Pause(String by, String reason, Instant since) {
        /** No account has these names. */
        private static final String SERVER = "the server";

        private static final String RESTORE = "the restore";

        static Pause ofServer(String reason, Instant since) {
            return new Pause(SERVER, reason, since);
        }

        public static Pause ofRestore(Instant since) {
            return new Pause(RESTORE, "the server was restored, and this may be out of date", since);
        }

        @JsonIgnore
        public boolean isByServer() {
            return by.equals(SERVER) || by.equals(RESTORE);
        }
    }

    public Instance { // a record of data format 2 has neither
        dialect = Objects.requireNonNullElse(dialect, Dialect.ORIGINAL);
        cause = Objects.requireNonNullElse(cause, Cause.by(by).on(null));
    }

    /** The node of {@code system} whose rights are those on this instance. */
    public Resource resource() {
        return Resource.of(
                TargetId.SYSTEM,
                Path.parse("/system/workflows")
                        .child(new PathElement("workflow", Map.of("name", workflow, "version", version)))
                        .child("instances"));
    }

    @JsonIgnore
    public boolean isPausedByRestore() {
        return pause != null && pause.by().equals(Pause.RESTORE);
    }

    /** Its timeouts go on where the pause has stopped them. After a restore they begin again. */
    Instance resumed(Cause next, Instant now) {
        State.Pending pending = state.pending();
        State later = pending == null || pause == null
                ? state
                : state.postponed(Duration.between(
                        isPausedByRestore() || pending.since().isAfter(pause.since()) ? pending.since() : pause.since(),
                        now));
        return new Instance(
                id, workflow, version, by, key, started, ended, parent, heard, keepsKey, later, dialect, next, null);
    }

    Instance paused(@Nullable Pause next) {
        return new Instance(
                id, workflow, version, by, key, started, ended, parent, heard, keepsKey, state, dialect, cause, next);
    }

    /** Returns this instance with the consent to more effects. */
    Instance allowing(Consent more) {
        return new Instance(
                id,
                workflow,
                version,
                by,
                key,
                started,
                ended,
                parent,
                heard,
                keepsKey,
                state,
                dialect,
                cause.on(cause.termsOrEarlier().allowing(more)),
                pause);
    }

    /** A pause ends when the instance ends, or begins to be undone. */
    Instance with(State next, Instant now) {
        return new Instance(
                id,
                workflow,
                version,
                by,
                key,
                started,
                next.status().isEnd() ? now : null,
                parent,
                heard,
                keepsKey,
                next,
                dialect,
                cause,
                next.status().isEnd() || next.undoing() != state.undoing() ? null : pause);
    }

    Instance heard(long transaction) {
        return new Instance(
                id,
                workflow,
                version,
                by,
                key,
                started,
                ended,
                parent,
                transaction,
                keepsKey,
                state,
                dialect,
                cause,
                pause);
    }

    /** The same, started by something that backends report about an object. */
    Instance about(String object, boolean keeps) {
        return new Instance(
                id, workflow, version, by, object, started, ended, parent, heard, keeps, state, dialect, cause, pause);
    }

    /** The id of the instance that a step of another one starts. */
    static String child(String parent, State.Pending step) {
        return parent + "." + step.number();
    }

    /** The approval that it waits for. */
    Optional<Effect.Approval> approval() {
        return Optional.ofNullable(state.pending())
                .map(State.Pending::effect)
                .filter(Effect.Approval.class::isInstance)
                .map(Effect.Approval.class::cast);
    }
}
