package dev.trimtab.api.gnmi;

import dev.trimtab.core.feed.Change;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Revision;
import dev.trimtab.queries.past.Replay;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;

/** Sends what a subscription wants of the past of its one target, with the sync response at its place. */
record PastValues(
        SubscribeCall.Services services,
        SubscriptionPlan plan,
        WatchedTargets targets,
        ValueSender sender,
        CommitBoundaries boundaries) {
    /** A client's clock may be ahead by so much. */
    private static final Duration AHEAD_MAX = Duration.ofSeconds(5);

    /** Waits if the subscription begins a moment from now, and refuses one that begins later. */
    void awaitStart() throws InterruptedException {
        Instant start = switch (plan.start()) {
            case SubscriptionStart.Snapshot(Instant time) -> time;
            case SubscriptionStart.Range(Instant time, var _) -> time;
            case SubscriptionStart.Now _, SubscriptionStart.Resume _ -> Instant.EPOCH;
        };
        Duration ahead = Duration.between(services.clock().instant(), start);
        if (ahead.compareTo(AHEAD_MAX) > 0) {
            throw new Failure.Unsupported("history is not served for " + start + ", which is in the future")
                    .asException();
        }
        if (ahead.isPositive()) {
            Thread.sleep(ahead);
        }
    }

    /** @param present the last configuration that it sends anything of */
    void send(VisibleTarget present) throws InterruptedException {
        Replay replay = services.past().replay(present);
        switch (plan.start()) {
            case SubscriptionStart.Resume(Revision after) -> {
                changes(replay.after(replay.at(after)), false);
                if (!plan.updatesOnly()) {
                    sender.unrecorded(present);
                }
                sender.sync(List.of(present));
                boundaries.end();
            }
            case SubscriptionStart.Snapshot(Instant time) -> snapshot(replay.at(time, false), present);
            case SubscriptionStart.Range(Instant start, var _) -> {
                VisibleTarget first = replay.at(start.minusNanos(1), true);
                snapshot(first, present);
                changes(replay.after(first), true);
            }
            case SubscriptionStart.Now _ -> throw new IllegalStateException("the plan wants nothing of the past");
        }
    }

    private void snapshot(VisibleTarget then, VisibleTarget present) throws InterruptedException {
        if (!plan.updatesOnly()) {
            sender.present(then, !then.model().equals(present.model()));
        }
        sender.sync(List.of(then));
    }

    private void changes(Iterator<Change> changes, boolean isAfterSync) throws InterruptedException {
        while (changes.hasNext()) {
            Change change = changes.next();
            if (!change.time().isBefore(plan.start().end())) {
                return;
            }
            targets.recheck();
            WatchedTarget target =
                    targets.watched(change.target()).orElseThrow(() -> Targets.notFound(change.target()));
            boundaries.sendWithoutBoundary(change, () -> sender.change(target, change, List.of()));
            if (isAfterSync) {
                boundaries.end();
            }
        }
    }
}
