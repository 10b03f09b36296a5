package dev.trimtab.api.gnmi;

import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.CanonicalPaths;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;

/**
 * One target of a stream.
 *
 * @param since sequence number of the newest change that was sent with the present values
 * @param paths one for each subscription, in the same order
 */
record WatchedTarget(TargetId id, Visibility visibility, long since, List<WatchedPath> paths) {

    static WatchedTarget of(VisibleTarget target, long since, SubscriptionPlan plan) {
        return new WatchedTarget(
                target.view().snapshot().target(),
                target.visibility(),
                since,
                plan.paths().stream()
                        .map(path -> new WatchedPath(canonical(target, path.path())))
                        .toList());
    }

    /** Names and keys of changed nodes are canonical, the subscriber's may not be. */
    private static Path canonical(VisibleTarget target, Path path) {
        try {
            return target.resolve(path).path();
        } catch (FailureException _) {
            return PathResolver.canonicalNames(target.model(), CanonicalPaths.of(target.model(), path, null));
        }
    }

    WatchedTarget with(Visibility now) {
        return new WatchedTarget(id, now, since, paths);
    }

    /** A leaf that the caller may see, as it may see it. */
    LeafUpdate shown(LeafUpdate leaf) {
        return !visibility.equals(Visibility.ALL) && leaf.isSecret() && !visibility.reveals(leaf.path())
                ? new LeafUpdate(leaf.path(), leaf.schema(), Mask.VALUE)
                : leaf;
    }

    /**
     * How far down a leaf is subscribed: elements of the topmost node at or above it that subscription {@code index} is about; -1
     * when it is not about it, or the caller may not see it.
     *
     * @param depth levels below that node, 0 for all
     */
    int match(int index, Path leaf, int depth) {
        int length = paths.get(index).match(leaf);
        boolean tooDeep = depth > 0 && leaf.elements().size() - length > depth;
        return length < 0 || tooDeep || !visibility.visible(leaf) ? -1 : length;
    }
}
