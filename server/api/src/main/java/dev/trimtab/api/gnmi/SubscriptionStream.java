package dev.trimtab.api.gnmi;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.Change;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.runtime.Shares;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.proto.gnmi.SubscriptionList;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Answers one subscription, on one thread of its own, until it is complete or the thread is interrupted.
 *
 * <p>The changes come from the feed, which never waits for a stream; one that falls behind further than the feed reaches back is ended.
 */
final class SubscriptionStream {
    /** After which a stream without news looks whether its target is still there for it. */
    private static final Duration IDLE = Duration.ofSeconds(1);

    private final ReadService reads;
    private final Outbox outbox;
    private final Shares.Lease held;
    private final SubscriptionPlan plan;
    private final InstantSource clock;
    private final PastValues past;
    private final WatchedTargets targets;
    private final ValueSender sender;
    private final CommitBoundaries boundaries;
    private final ReportedChanges reported;
    private final StreamedState state;
    private final List<Sampler> samplers = new ArrayList<>();

    SubscriptionStream(
            SubscribeCall.Services services,
            Supplier<Principal> principal,
            SubscriptionPlan plan,
            Outbox outbox,
            Shares.Lease held) {
        this.held = held;
        this.outbox = outbox;
        this.reads = services.reads();
        this.plan = plan;
        this.clock = services.clock();
        this.targets = new WatchedTargets(services, principal, plan, held);
        this.reported = new ReportedChanges(services.reads());
        this.state = new StreamedState(services.reads(), plan);
        this.sender = new ValueSender(plan, outbox, services.deltas(), services.clock());
        this.boundaries = new CommitBoundaries(services, plan, targets, outbox);
        this.past = new PastValues(services, plan, targets, sender, boundaries);
    }

    /** The present values, then the sync response; ONCE is this, and POLL is this for each poll. */
    void sendPresent() throws InterruptedException {
        past.awaitStart();
        send(plan.start() instanceof SubscriptionStart.Now ? targets.views() : targets.begin());
        outbox.idle();
    }

    private void send(List<VisibleTarget> views) throws InterruptedException {
        Iterable<VisibleTarget> withState =
                plan.mode() == SubscriptionList.Mode.STREAM || !plan.hasState() ? views : state.read(views);
        if (!(plan.start() instanceof SubscriptionStart.Now)) {
            past.send(withState.iterator().next());
            return;
        }
        if (!plan.updatesOnly()) {
            for (VisibleTarget view : withState) {
                sender.present(view, !targets.isSingle());
            }
        }
        sender.sync(views);
    }

    /** STREAM: the present values, the sync response, then changes and samples; without end, but for a range of the history. */
    void follow() throws InterruptedException {
        past.awaitStart();
        try (state) {
            if (plan.hasState()) {
                state.follow(targets.views());
            }
            try (ChangeFeed.Cursor cursor =
                    reads.feed().open()) { // first, so that nothing is dropped while values are sent
                begin(cursor);
                startSamplers();
                follow(cursor);
            }
        }
    }

    private void follow(ChangeFeed.Cursor cursor) throws InterruptedException {
        while (clock.instant().isBefore(plan.start().end())
                || cursor.position() < reads.feed().last()) {
            outbox.idle();
            switch (cursor.next(untilDue())) {
                case ChangeFeed.Batch.Changes(List<Change> changes) -> {
                    if (!changes.isEmpty()) {
                        cursor.moveTo(changes.getLast().sequence());
                    }
                    targets.recheck();
                    for (Change change : changes) {
                        if (!change.time().isBefore(plan.start().end())) {
                            return;
                        }
                        if (change.tree() == Change.Tree.INTENDED || plan.hasState()) {
                            boundaries.send(change, () -> send(change));
                        }
                    }
                    boundaries.reached(cursor.position());
                }
                case ChangeFeed.Batch.Lagged() ->
                    throw new Failure.Throttled(
                                    "the client reads more slowly than the configuration changes; subscribe again",
                                    Duration.ofSeconds(1))
                            .asException();
                case ChangeFeed.Batch.Closed() ->
                    throw new Failure.Unavailable("the server", Duration.ofSeconds(1)).asException();
            }
            sendReported();
            sample();
        }
    }

    /** A method of its own, so that the first views are not kept for as long as the stream lasts. */
    private void begin(ChangeFeed.Cursor cursor) throws InterruptedException {
        List<VisibleTarget> present = targets.begin();
        cursor.moveTo(targets.since());
        send(present);
        if (plan.hasState()) {
            present.forEach(target -> reported.sent(target.view()));
            present.forEach(state::join);
        }
    }

    private void sendReported() throws InterruptedException {
        for (Change change : reported.next()) {
            Optional<WatchedTarget> target = targets.watched(change.target());
            if (target.isPresent()) {
                sender.change(target.get(), change, samplers);
            }
        }
    }

    private void send(Change change) throws InterruptedException {
        Optional<VisibleTarget> joined = targets.joins(change);
        if (joined.isPresent()) {
            if (plan.hasState()) {
                state.join(joined.get());
                reported.sent(joined.get().view());
            }
            sender.present(joined.get(), true);
            return;
        }
        Optional<WatchedTarget> target = targets.of(change);
        if (target.isPresent()) {
            sender.change(target.get(), change, samplers);
        }
    }

    private void startSamplers() {
        long now = System.nanoTime();
        for (int i = 0; i < plan.paths().size(); i++) {
            if (!plan.paths().get(i).interval().isZero()) {
                samplers.add(new Sampler(i, plan.paths().get(i), now, held));
            }
        }
    }

    private Duration untilDue() {
        long now = System.nanoTime();
        long nanos = (reported.areExpected() ? ReportedChanges.PACE : IDLE).toNanos();
        for (Sampler sampler : samplers) {
            nanos = Math.min(nanos, Math.max(0, sampler.until(now)));
        }
        return Duration.ofNanos(nanos);
    }

    private void sample() throws InterruptedException {
        for (Sampler sampler : samplers) {
            if (sampler.until(System.nanoTime()) > 0) {
                continue;
            }
            if (!sampler.begin(System.nanoTime())) {
                sender.changed(sampler, targets);
                continue;
            }
            for (VisibleTarget view : targets.views()) {
                sender.sample(view, sampler.index(), !targets.isSingle());
            }
        }
    }
}
