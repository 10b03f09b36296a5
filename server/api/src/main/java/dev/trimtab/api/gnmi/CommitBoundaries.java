package dev.trimtab.api.gnmi;

import dev.trimtab.core.feed.Change;
import dev.trimtab.proto.gnmi.ext.ConfigSubscription;
import dev.trimtab.proto.gnmi.ext.ConfigSubscriptionSyncDone;
import dev.trimtab.proto.gnmi.ext.Extension;

/**
 * Ends the notifications of each transaction with {@code sync_done}, if the plan asks for that. A transaction of which the stream has sent
 * nothing gets none, so a client learns nothing of hidden changes. Not thread-safe. Source: gNMI config subscription extension, section 2.2.2.
 */
final class CommitBoundaries {
    private static final long NONE = 0;

    private final SubscribeCall.Services services;
    private final boolean areWanted;
    private final WatchedTargets targets;
    private final Outbox outbox;

    /** The transaction whose boundary has yet to be sent. */
    private long open = NONE;

    /** A place in the feed after all changes of the open transaction; {@link #NONE} until it is known. */
    private long completeAt = NONE;

    /** Sends the notifications of a change. */
    @FunctionalInterface
    interface Sending {
        void run() throws InterruptedException;
    }

    CommitBoundaries(SubscribeCall.Services services, SubscriptionPlan plan, WatchedTargets targets, Outbox outbox) {
        this.services = services;
        this.areWanted = plan.hasCommitBoundaries();
        this.targets = targets;
        this.outbox = outbox;
    }

    /** Sends a change, and the boundary that is due before or after it. */
    void send(Change change, Sending sending) throws InterruptedException {
        if (change.transaction() != open) {
            end();
        }
        sendWithoutBoundary(change, sending);
        if (targets.isSingle()) {
            end();
        }
    }

    /** Sends a change that comes before the sync response, where no boundary may be. One {@link #end} then stands for all such changes. */
    void sendWithoutBoundary(Change change, Sending sending) throws InterruptedException {
        long before = outbox.notifications();
        sending.run();
        if (areWanted && outbox.notifications() > before) {
            open = change.transaction();
        }
    }

    /** Sends the boundary if the stream has passed the whole transaction. The feed gets its changes one target at a time. */
    void reached(long position) throws InterruptedException {
        if (open == NONE) {
            return;
        }
        if (completeAt == NONE) {
            services.transactions().awaitLog();
            completeAt = services.reads().feed().last();
        }
        if (position >= completeAt) {
            end();
        }
    }

    /** Sends the boundary of the open transaction, if there is one. */
    void end() throws InterruptedException {
        if (open == NONE) {
            return;
        }
        var done = ConfigSubscriptionSyncDone.newBuilder()
                .setServerCommitId(Long.toString(open))
                .setDone(true);
        services.transactions()
                .confirmedCommits()
                .idOf(targets.principal(), open)
                .ifPresent(done::setCommitConfirmId);
        open = NONE;
        completeAt = NONE;
        outbox.send(Extension.newBuilder()
                .setConfigSubscription(ConfigSubscription.newBuilder().setSyncDone(done))
                .build());
    }
}
