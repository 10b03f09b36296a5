package dev.trimtab.adapter.kit;

import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.codec.GnmiPrefix;
import dev.trimtab.codec.GnmiValues;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Leaves;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.Subscription;
import dev.trimtab.proto.gnmi.SubscriptionList;
import dev.trimtab.proto.gnmi.SubscriptionMode;
import dev.trimtab.proto.gnmi.Update;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** What a subscription names, and what its client was told of it. Not thread-safe. */
final class SubscribedLeaves {
    /** Bounds a message: leaves of state are short. */
    private static final int UPDATES_MAX = 1000;

    private final GnmiPrefix prefix;
    private final List<Path> patterns;
    private final boolean strict;
    private final boolean isStateOnly;
    private Map<Path, Leaf> told = Map.of();
    /** In the place of {@link #told}, for a subscription that parts can cover. */
    private @Nullable TargetParts toldParts;

    /**
     * A leaf as the client has it.
     *
     * @param value as JSON
     * @param depth length of the pattern that named it: nothing above that is the client's to forget
     */
    private record Leaf(String value, int depth) {}

    /** @throws dev.trimtab.engine.failure.FailureException for what an adapter does not offer */
    SubscribedLeaves(SubscriptionList list, boolean isStateOnly, int subscriptionsMax) {
        this.isStateOnly = isStateOnly;
        if (list.getSubscriptionCount() > subscriptionsMax) {
            throw new Failure.Throttled("at most " + subscriptionsMax + " subscriptions are taken", Duration.ZERO)
                    .asException();
        }
        if (list.getMode() == SubscriptionList.Mode.POLL) {
            throw new Failure.Unsupported("subscriptions are ONCE or STREAM, not POLL").asException();
        }
        if (list.getMode() == SubscriptionList.Mode.STREAM
                && list.getSubscriptionList().stream().anyMatch(one -> one.getMode() == SubscriptionMode.SAMPLE)) {
            throw new Failure.Unsupported("streams are ON_CHANGE, not SAMPLE").asException();
        }
        this.strict = GetAnswer.strict(list.getEncoding());
        this.prefix = GnmiPrefix.decode(list.getPrefix());
        this.patterns = list.getSubscriptionList().stream()
                .map(Subscription::getPath)
                .map(prefix::resolve)
                .toList();
    }

    /** What is another than at the last call, in messages of bounded size. */
    List<Notification> changes(AdapterTargets targets, TargetId target, long time) {
        var notifications = new Notifications(time);
        boolean mayUseParts = patterns.size() == 1 && TargetParts.canCover(patterns.getFirst()) && told.isEmpty();
        TargetParts parts = mayUseParts
                ? targets.parts(target, patterns.getFirst(), isStateOnly, toldParts)
                        .orElse(null)
                : null;
        if (parts == null) {
            Map<Path, Leaf> now = leaves(targets.view(target));
            notifications.add(told, now);
            told = now;
        } else {
            TargetParts before = toldParts == null ? TargetParts.empty(parts.served()) : toldParts;
            parts.changedSince(before).forEach(part -> notifications.add(leaves(before, part), leaves(parts, part)));
            toldParts = parts;
        }
        return notifications.finish();
    }

    /** Collects differences. A notification's deletes take effect before its updates. */
    private final class Notifications {
        private final long time;
        private final List<Notification> finished = new ArrayList<>();
        private final Notification.Builder next = Notification.newBuilder();

        Notifications(long time) {
            this.time = time;
        }

        void add(Map<Path, Leaf> before, Map<Path, Leaf> now) {
            gone(before, now).forEach(path -> next.addDelete(GnmiPaths.encode(path)));
            now.forEach((path, leaf) -> {
                if (!leaf.equals(before.get(path))) {
                    next.addUpdate(update(path, leaf.value));
                    if (next.getUpdateCount() == UPDATES_MAX) {
                        finish();
                    }
                }
            });
        }

        List<Notification> finish() {
            if (next.getUpdateCount() + next.getDeleteCount() > 0) {
                finished.add(next.setPrefix(prefix.answer()).setTimestamp(time).build());
                next.clear();
            }
            return finished;
        }
    }

    private Map<Path, Leaf> leaves(TargetParts target, Path part) {
        Map<Path, Leaf> leaves = new LinkedHashMap<>();
        collect(
                target.content(part),
                (path, value) ->
                        leaves.put(path, new Leaf(value, part.elements().size())));
        return leaves;
    }

    private Map<Path, Leaf> leaves(TargetView target) {
        Map<Path, Leaf> leaves = new LinkedHashMap<>();
        for (Path pattern : patterns) {
            int depth = pattern.elements().size();
            if (!isStateOnly) {
                collect(
                        target.matches(pattern, Content.CONFIG),
                        (path, value) -> leaves.put(path, new Leaf(value, depth)));
            }
            collect(target.matches(pattern, Content.STATE), (path, value) -> leaves.put(path, new Leaf(value, depth)));
        }
        return leaves;
    }

    private void collect(Collection<Match> matches, BiConsumer<Path, String> leaves) {
        var options = new JsonWriter.Options(strict, false, Content.ALL, 0);
        for (Match match : matches) {
            Leaves.texts(match.instance(), match.node(), options, Visibility.ALL, leaves);
        }
    }

    /** The topmost nodes that were told and are gone. */
    private static Set<Path> gone(Map<Path, Leaf> told, Map<Path, Leaf> now) {
        Set<Path> present = new HashSet<>();
        now.keySet().forEach(path -> {
            for (Path above = path; !above.isRoot() && present.add(above); ) {
                above = above.parent();
            }
        });
        Set<Path> gone = new LinkedHashSet<>();
        told.forEach((path, leaf) -> {
            if (!now.containsKey(path)) {
                gone.add(topmost(path, leaf.depth, present));
            }
        });
        return gone;
    }

    private static Path topmost(Path leaf, int depth, Set<Path> present) {
        Path top = leaf;
        while (top.elements().size() > Math.max(depth, 1) && !present.contains(top.parent())) {
            top = top.parent();
        }
        return top;
    }

    private Update update(Path path, String value) {
        return Update.newBuilder()
                .setPath(GnmiPaths.encode(path))
                .setVal(GnmiValues.encode(new Value.Json(value.getBytes(StandardCharsets.UTF_8), strict)))
                .build();
    }
}
