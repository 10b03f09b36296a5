package dev.trimtab.api.gnmi;

import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.core.feed.Change;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.SubscriptionList;
import dev.trimtab.proto.gnmi.ext.Extension;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Sends what a stream's plan asks for: present values, changes, samples; one update a leaf, whatever the encoding. */
final class ValueSender {

    private final SubscriptionPlan plan;
    private final Outbox outbox;
    private final Deltas deltas;
    private final InstantSource clock;
    private final JsonWriter.Options options;
    private Instant sampled = Instant.MIN;

    ValueSender(SubscriptionPlan plan, Outbox outbox, Deltas deltas, InstantSource clock) {
        this.clock = clock;
        this.plan = plan;
        this.outbox = outbox;
        this.deltas = deltas;
        this.options = options(plan.hasState() ? Content.ALL : Content.CONFIG);
    }

    private JsonWriter.Options options(Content content) {
        return new JsonWriter.Options(plan.encoding().strict(), true, content, plan.depth());
    }

    /**
     * The present values of every subscription, one subscription after the other. They have the time at which they are read, but for those
     * that are sent as they change: these have the time of the newest commit, so that a change never seems older.
     *
     * @param lenient whether a model without such a node is passed over; of several targets some may have another model
     */
    void present(VisibleTarget target, boolean lenient) throws InterruptedException {
        for (int i = 0; i < plan.paths().size(); i++) {
            boolean asChanged = plan.start().isHistory()
                    || (plan.mode() == SubscriptionList.Mode.STREAM
                            && !plan.paths().get(i).sampled());
            present(target, i, asChanged ? target.view().time() : now(), lenient, options);
        }
    }

    /** The present values that no transaction tells: state, and all that is sampled. */
    void unrecorded(VisibleTarget target) throws InterruptedException {
        for (int i = 0; i < plan.paths().size(); i++) {
            if (plan.paths().get(i).sampled()) {
                sample(target, i, false);
            } else if (plan.hasState()) {
                present(target, i, target.view().time(), false, options(Content.STATE));
            }
        }
    }

    /** Says that the client has all of these views. */
    void sync(List<VisibleTarget> views) throws InterruptedException {
        outbox.sync(views.stream().flatMap(one -> revision(one.view()).stream()).toList());
    }

    private List<Extension> revision(TargetView view) {
        return plan.withRevisions() ? List.of(CallMetadata.extension(view.snapshot())) : List.of();
    }

    /** The present values of one subscription, which is due. */
    void sample(VisibleTarget target, int index, boolean lenient) throws InterruptedException {
        present(target, index, now(), lenient, options);
    }

    /** The time of a sample, which is remembered. */
    private Instant now() {
        sampled = clock.instant();
        return sampled;
    }

    private void present(VisibleTarget target, int index, Instant time, boolean lenient, JsonWriter.Options shown)
            throws InterruptedException {
        SubscribedPath path = plan.paths().get(index);
        Notifications out = notifications(target.view().snapshot().target(), time);
        @Nullable Match above = null;
        for (Match match : find(target, path.path(), shown.content(), lenient)) {
            // A pattern may match a node and nodes below it; its leaves were sent with it.
            if (above == null
                    || !above.instance().path().contains(match.instance().path())) {
                above = match;
                send(target, match, path.origin(), shown, out);
            }
        }
        out.flush();
    }

    private static List<Match> find(VisibleTarget target, Path path, Content content, boolean lenient) {
        try {
            return target.find(path, content, true);
        } catch (FailureException e) {
            if (lenient && e.failure() instanceof Failure.UnknownNode) {
                return List.of();
            }
            throw e;
        }
    }

    private void send(VisibleTarget target, Match match, String origin, JsonWriter.Options shown, Notifications out)
            throws InterruptedException {
        try {
            target.leaves(match, shown, (path, schema, value) -> {
                try {
                    out.update(new LeafUpdate(path, schema, value).encode(plan.encoding(), origin));
                } catch (InterruptedException _) {
                    throw new CancellationException();
                }
            });
        } catch (CancellationException _) {
            throw new InterruptedException();
        }
    }

    /**
     * What a change means to the subscriptions; those that are sampled only take note of it. It is not told to be older than a sample that
     * did not have it yet: clients drop what is older than what they know.
     */
    void change(WatchedTarget target, Change change, Collection<Sampler> samplers) throws InterruptedException {
        Delta delta = deltas.of(change);
        Instant time = change.time().isBefore(sampled) ? sampled : change.time();
        Notifications out = notifications(change.target(), time);
        for (Map.Entry<Path, String> gone : removed(target, delta, samplers).entrySet()) {
            out.delete(GnmiPaths.encode(gone.getKey(), gone.getValue()));
        }
        for (LeafUpdate leaf : delta.updates()) {
            String origin = origin(target, leaf.path());
            if (origin != null) {
                out.update(target.shown(leaf).encode(plan.encoding(), origin));
            }
            note(target, leaf, samplers);
        }
        out.flush(change.tree() == Change.Tree.INTENDED ? revision(change.view()) : List.of());
    }

    /** Origin of the first subscription that has a leaf sent as it changes; null where none has. */
    private @Nullable String origin(WatchedTarget target, Path leaf) {
        for (int i = 0; i < plan.paths().size(); i++) {
            SubscribedPath path = plan.paths().get(i);
            if (!path.sampled() && target.match(i, leaf, plan.depth()) >= 0) {
                return path.origin();
            }
        }
        return null;
    }

    private void note(WatchedTarget target, LeafUpdate leaf, Collection<Sampler> samplers) {
        for (Sampler sampler : samplers) {
            if (plan.paths().get(sampler.index()).suppressRedundant()
                    && target.match(sampler.index(), leaf.path(), plan.depth()) >= 0) {
                sampler.changed(target.id(), leaf);
            }
        }
    }

    /** Each node to be deleted, once, with its origin. */
    private Map<Path, String> removed(WatchedTarget target, Delta delta, Collection<Sampler> samplers) {
        Map<Path, String> removed = new LinkedHashMap<>();
        for (Delta.Removal removal : delta.removals()) {
            for (Path leaf : removal.leaves()) {
                samplers.forEach(sampler -> sampler.removed(target.id(), leaf));
                addRemoved(removed, target, removal.path(), leaf);
            }
        }
        return removed;
    }

    /** The removed node, or, where a subscription is about less than it, what it is about. */
    private void addRemoved(Map<Path, String> removed, WatchedTarget target, Path gone, Path leaf) {
        for (int i = 0; i < plan.paths().size(); i++) {
            SubscribedPath path = plan.paths().get(i);
            int length = path.sampled() ? -1 : target.match(i, leaf, plan.depth());
            if (length >= 0) {
                int cut = Math.max(length, gone.elements().size());
                Path node = cut == gone.elements().size()
                        ? gone
                        : new Path(leaf.elements().subList(0, cut));
                removed.putIfAbsent(node, path.origin());
            }
        }
    }

    /**
     * The values that a sampler noted, which is due.
     *
     * @param targets what the caller may see now, which may be less than when they were noted
     */
    void changed(Sampler sampler, WatchedTargets targets) throws InterruptedException {
        Instant time = now();
        String origin = plan.paths().get(sampler.index()).origin();
        for (var ofTarget : sampler.takeChanged().entrySet()) {
            @Nullable WatchedTarget target = targets.watched(ofTarget.getKey()).orElse(null);
            Notifications out = notifications(ofTarget.getKey(), time);
            for (LeafUpdate leaf : ofTarget.getValue().values()) {
                if (target != null && target.match(sampler.index(), leaf.path(), plan.depth()) >= 0) {
                    out.update(target.shown(leaf).encode(plan.encoding(), origin));
                }
            }
            out.flush();
        }
    }

    private Notifications notifications(TargetId target, Instant time) {
        return new Notifications(outbox, plan.prefix(), target, Timestamps.nanos(time));
    }
}
