package dev.trimtab.southbound.netconf;

import static java.util.Objects.requireNonNull;

import dev.trimtab.core.log.Leadership;
import dev.trimtab.core.target.NetconfProfile;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.netconf.data.EditPlan;
import dev.trimtab.southbound.netconf.data.EditStyle;
import dev.trimtab.southbound.netconf.data.SubtreeFilter;
import dev.trimtab.southbound.netconf.data.XmlData;
import dev.trimtab.southbound.netconf.session.NetconfSession;
import dev.trimtab.southbound.netconf.session.RpcException;
import dev.trimtab.southbound.netconf.xml.XmlText;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Changes a device in one session, with what it offers. One change at a time. Thread-safe. Source: RFC 6241, sections 7 and 8. */
final class Datastores {
    private static final String CANDIDATE = "candidate";
    private static final String RUNNING = "running";
    private static final String VALIDATE = "<validate><source><candidate/></source></validate>";
    private static final long TURN_WAIT_SECONDS = 5;

    private final NetconfSession session;
    private final NetconfProfile profile;
    private final Leadership leadership;
    private final Locks locks;
    private final boolean usesCandidate;
    private final boolean hasTestOnly;

    /** After a validate, netconfd answers a commit with ok and changes nothing. Its commit validates by itself. */
    private final boolean forgetsValidatedEdits;

    private final ReentrantLock turn = new ReentrantLock(true);

    /** The {@link System#nanoTime} before which the device does not undo its confirmed commit; null if none waits. The candidate stays locked. */
    private @Nullable Long expiry;

    Datastores(NetconfSession session, NetconfProfile profile, Leadership leadership, LostSession.Earlier earlier) {
        this.session = session;
        this.profile = profile;
        this.leadership = leadership;
        this.locks = new Locks(session, earlier);
        this.usesCandidate = profile.usesCandidate() && session.has(CANDIDATE);
        this.forgetsValidatedEdits = session.isNetconfd();
        this.hasTestOnly = session.isBase11() && session.has("validate:1.1");
    }

    boolean canConfirm() {
        return usesCandidate && profile.confirmsCommits() && session.has("confirmed-commit");
    }

    boolean canTry() {
        return profile.validatesDryRuns() && validates() && (usesCandidate || hasTestOnly);
    }

    private boolean validates() {
        return profile.validates() && session.has("validate");
    }

    /** @param within the time for its confirmation; null if it needs none */
    void change(XmlData codec, BackendChange change, @Nullable Duration within)
            throws BackendRefusedException, BackendUnavailableException {
        turn.lock();
        boolean isSent = false;
        try {
            List<String> edits = prepare(codec, change);
            if (usesCandidate && !edits.isEmpty() && validates() && !forgetsValidatedEdits) {
                session.run(VALIDATE);
            }
            if (within != null) {
                locks.release(RUNNING); // netconfd cannot roll back past the lock
            }
            requireLeadership();
            isSent = true;
            if (within != null) {
                commitWithin(within);
                return;
            }
            if (!edits.isEmpty()) {
                session.run(usesCandidate ? "<commit/>" : editRunning(edits.getFirst(), "test-then-set"));
            }
            locks.setDirty(false);
            if (EditPlan.inserts(edits)) {
                requireOrder(codec, change);
            }
            save();
        } catch (RpcException e) {
            boolean isAtomic = usesCandidate || session.has("rollback-on-error");
            throw refusal(e, isSent && (e.isPartial() || !isAtomic));
        } catch (IOException e) {
            throw new BackendUnavailableException(String.valueOf(e.getMessage()), isSent);
        } finally {
            endTurn();
        }
    }

    /** Has the device validate a change, and leaves it as it was. Gives the reason if it is not valid. */
    Optional<String> tryOut(XmlData codec, BackendChange change)
            throws BackendRefusedException, BackendUnavailableException, InterruptedException {
        if (!turn.tryLock(TURN_WAIT_SECONDS, TimeUnit.SECONDS)) {
            throw new BackendUnavailableException("the device is busy with another change");
        }
        try {
            List<String> edits = prepare(codec, change);
            if (!edits.isEmpty()) {
                session.run(usesCandidate ? VALIDATE : editRunning(edits.getFirst(), "test-only"));
            }
            return Optional.empty();
        } catch (RpcException e) {
            return Optional.ofNullable(refusal(e, false).getMessage());
        } catch (IOException e) {
            throw new BackendUnavailableException(String.valueOf(e.getMessage()));
        } finally {
            endTurn();
        }
    }

    /** Locks, and makes the edits. A candidate has them when this returns. */
    private List<String> prepare(XmlData codec, BackendChange change)
            throws IOException, RpcException, BackendRefusedException, BackendUnavailableException {
        if (expiry != null) {
            throw BackendUnavailableException.unfinished("the device waits for the confirmation of a commit");
        }
        boolean isWritable = session.has("writable-running");
        if (!usesCandidate && !isWritable) {
            throw new BackendRefusedException("the device's running datastore is not writable, and "
                    + (session.has(CANDIDATE)
                            ? "the connection's settings exclude its candidate"
                            : "it has no candidate"));
        }
        var plan = new EditPlan(codec, change);
        if (session.isNetconfd()) {
            plan.refuseKeys(
                    key -> !key.equals(key.strip()),
                    "netconfd strips blanks from a key, and would change another entry");
            plan.refuseKeys(
                    key -> key.contains("'") && key.contains("\""), "a key with both kinds of quotes crashes netconfd");
        }
        if (isWritable && profile.locks()) {
            locks.take(RUNNING);
        }
        if (usesCandidate) {
            locks.take(CANDIDATE);
            if (isWritable) {
                session.run("<discard-changes/>"); // it may lag behind what others have written to running
            }
        }
        List<String> edits = edits(codec, plan);
        if (usesCandidate && !edits.isEmpty()) {
            locks.setDirty(true);
            for (String edit : edits) {
                session.run(edit(CANDIDATE, "", edit));
            }
        }
        return edits;
    }

    /** netconfd ignores {@code insert} on an entry that it has, and creates a leaf that it is told to remove from a missing container. */
    private List<String> edits(XmlData codec, EditPlan plan) throws IOException, RpcException {
        EditStyle.Move inRunning =
                profile.usesInsert() && !session.isNetconfd() ? EditStyle.Move.INSERT : EditStyle.Move.ONE_EDIT;
        SubtreeFilter filter = plan.filter().orElse(null);
        return plan.edits(
                filter == null ? null : session.getConfig(RUNNING, filter.xml(codec)),
                new EditStyle(
                        profile.usesRemove() && session.isBase11(),
                        !session.isNetconfd(),
                        usesCandidate ? EditStyle.Move.TWO_EDITS : inRunning));
    }

    private void requireOrder(XmlData codec, BackendChange change) throws IOException, BackendRefusedException {
        try {
            if (EditPlan.inserts(edits(codec, new EditPlan(codec, change)))) {
                throw BackendRefusedException.partial(
                        "the device has taken the change, but has not moved the entries of an ordered list; set connection/netconf/insert to false");
            }
        } catch (RpcException e) {
            throw BackendRefusedException.partial(
                    "the device has taken the change, but does not tell the order of its entries: " + e.getMessage());
        }
    }

    private String editRunning(String config, String test) {
        return edit(
                RUNNING,
                (validates() ? XmlText.element("test-option", "", test) : "")
                        + (session.has("rollback-on-error") ? "<error-option>rollback-on-error</error-option>" : ""),
                config);
    }

    private static String edit(String datastore, String options, String config) {
        return "<edit-config><target><" + datastore + "/></target>" + options + "<config>" + config
                + "</config></edit-config>";
    }

    private void commitWithin(Duration within) throws IOException, RpcException {
        long seconds = Math.max(1, within.toSeconds());
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        session.run("<commit><confirmed/><confirm-timeout>" + (seconds + 1) + "</confirm-timeout></commit>");
        expiry = end;
    }

    /** Confirms the commit that waits, or gives it more time. If that is not certain to have come in time, the session ends. */
    void followUp(@Nullable Duration within) throws BackendUnavailableException {
        turn.lock();
        try {
            long end = requireNonNull(expiry);
            expiry = null;
            requireLeadership();
            if (within == null) {
                session.run("<commit/>");
            } else {
                commitWithin(within);
            }
            if (System.nanoTime() - end > 0) {
                throw new IOException("the device's time for the confirmation was over");
            }
            if (within == null) {
                save();
            }
        } catch (IOException | RpcException | BackendRefusedException | BackendUnavailableException e) {
            session.end("the confirmed commit was not completed: " + e.getMessage());
            throw new BackendUnavailableException(session.problem());
        } finally {
            endTurn();
        }
    }

    /** NETCONF 1.0 can cancel only by ending the session, which gets no answer. */
    boolean cancel() {
        turn.lock();
        try {
            expiry = null;
            if (session.isBase11() && session.has("confirmed-commit:1.1")) {
                session.run("<cancel-commit/>");
                return true;
            }
            session.end("the session was ended to cancel a confirmed commit");
            return false;
        } catch (IOException | RpcException e) {
            session.end("the device did not cancel its confirmed commit: " + e.getMessage());
            return false;
        } finally {
            endTurn();
        }
    }

    private void save() throws IOException, BackendRefusedException, BackendUnavailableException {
        try {
            if (profile.savesStartup() && session.has("startup")) {
                session.run("<copy-config><target><startup/></target><source><running/></source></copy-config>");
            }
        } catch (RpcException e) {
            String reason = "the change is in the running datastore, but was not saved to startup: " + e.getMessage();
            if (e.isBusy()) {
                throw BackendUnavailableException.unfinished(reason);
            }
            throw BackendRefusedException.partial(reason);
        }
    }

    /** Asked under the lock, so that no later leader's change can come between the answer and the commit. */
    private void requireLeadership() throws BackendUnavailableException {
        try {
            leadership.confirmLeadership();
        } catch (FailureException _) {
            throw new BackendUnavailableException("this node does not lead the cluster");
        }
    }

    private static BackendRefusedException refusal(RpcException e, boolean isPartial)
            throws BackendUnavailableException {
        if (e.isBusy()) {
            throw BackendUnavailableException.unfinished("the device is in use: " + e.getMessage());
        }
        return isPartial
                ? BackendRefusedException.partial(e.getMessage() + "; the device may have kept a part of the change")
                : new BackendRefusedException(String.valueOf(e.getMessage()));
    }

    private void endTurn() {
        try {
            if (expiry == null) {
                locks.releaseAll();
            }
        } finally {
            turn.unlock();
        }
    }
}
