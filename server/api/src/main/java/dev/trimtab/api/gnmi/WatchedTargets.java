package dev.trimtab.api.gnmi;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.Change;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.runtime.Shares;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The targets of one stream: the one it names, or with {@code *} every one its principal may see, also the ones that come later.
 *
 * <p>Not thread-safe.
 */
final class WatchedTargets {
    private static final Duration RECHECK = Duration.ofSeconds(1);
    private static final int TRIES = 1000;
    /** What a stream keeps for each target, beside the paths. */
    private static final long TARGET_BYTES = 500;

    private final ReadService reads;
    private final Shares.Lease held;
    private final long targetBytes;
    private final Supplier<Principal> sender;
    private final SubscriptionPlan plan;
    private final @Nullable RequestTarget single;
    private final Map<TargetId, WatchedTarget> watched = new LinkedHashMap<>();
    private Principal principal;
    private long checked = System.nanoTime();

    /** @throws dev.trimtab.engine.failure.FailureException when the prefix names no target */
    WatchedTargets(
            SubscribeCall.Services services, Supplier<Principal> sender, SubscriptionPlan plan, Shares.Lease held) {
        this.held = held;
        this.targetBytes = TARGET_BYTES + plan.bytes();
        this.reads = services.reads();
        this.sender = sender;
        this.principal = sender.get();
        this.plan = plan;
        this.single = Requests.isAllTargets(plan.prefix().getTarget())
                ? null
                : services.requests().target(plan.prefix().getTarget());
    }

    boolean isSingle() {
        return single != null;
    }

    /** The principal as it was last checked. */
    Principal principal() {
        return principal;
    }

    /** The present views, for whom the principal is now, in the order of the targets' names. */
    List<VisibleTarget> views() {
        principal = sender.get();
        return single == null
                ? reads.all(principal, Action.SUBSCRIBE)
                : List.of(single.explain(() -> reads.read(principal, Action.SUBSCRIBE, single.id())));
    }

    /**
     * Begins to watch: a view of each target, and the place in the feed that it belongs to.
     *
     * @return the views, in the order of the targets' names
     */
    List<VisibleTarget> begin() {
        return views().stream()
                .map(view -> begin(view.view().snapshot().target()))
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * No change may come between the look at the feed and the look at the target: one that is in the view already would be sent again
     * and would take the client back to an older value.
     */
    private Optional<VisibleTarget> begin(TargetId target) {
        long before = reads.feed().last();
        Optional<VisibleTarget> view = find(target);
        for (int i = 0; i < TRIES && reads.feed().last() != before; i++) {
            before = reads.feed().last();
            view = find(target);
        }
        long since = before;
        view.ifPresent(visible -> watch(visible, since));
        return view;
    }

    private void watch(VisibleTarget visible, long since) {
        TargetId target = visible.view().snapshot().target();
        held.add(watched.containsKey(target) ? 0 : targetBytes);
        watched.put(target, WatchedTarget.of(visible, since, plan));
    }

    /** Empty if it is one of all that are watched, and there is nothing to see. */
    private Optional<VisibleTarget> find(TargetId target) {
        return single == null
                ? reads.find(principal, Action.SUBSCRIBE, target)
                : Optional.of(reads.read(principal, Action.SUBSCRIBE, target));
    }

    /** The place in the feed from which changes are needed. */
    long since() {
        return watched.values().stream().mapToLong(WatchedTarget::since).min().orElseGet(reads.feed()::last);
    }

    /** The target of a change that is still to be sent, with what the principal may see now. */
    Optional<WatchedTarget> of(Change change) {
        return watched(change.target()).filter(target -> change.sequence() > target.since());
    }

    /** A target of the stream, with what its principal may see now; empty if that is nothing. */
    Optional<WatchedTarget> watched(TargetId target) {
        return Optional.ofNullable(watched.get(target))
                .flatMap(known ->
                        reads.find(principal, Action.SUBSCRIBE, target).map(seen -> known.with(seen.visibility())));
    }

    /** The view of a target that the stream did not have before this change, if its principal may see it. */
    Optional<VisibleTarget> joins(Change change) {
        if (single != null || watched.containsKey(change.target())) {
            return Optional.empty();
        }
        Optional<VisibleTarget> view =
                find(change.target()).map(visible -> new VisibleTarget(change.view(), visible.visibility()));
        view.ifPresent(visible -> watch(visible, change.sequence()));
        return view;
    }

    /**
     * Asks again who the principal is, and about once a second whether its targets are still there for it.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code NotFound} when the one target is gone or hidden
     */
    void recheck() {
        principal = sender.get();
        long now = System.nanoTime();
        if (now - checked < RECHECK.toNanos()) {
            return;
        }
        checked = now;
        for (WatchedTarget target : List.copyOf(watched.values())) {
            Optional<VisibleTarget> view = find(target.id());
            if (view.isPresent()) {
                watched.put(target.id(), target.with(view.get().visibility()));
            } else {
                watched.remove(target.id());
                held.add(-targetBytes);
            }
        }
    }
}
