package dev.trimtab.feature.rollouts.health;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Maps;
import dev.trimtab.api.rest.overview.ListHealth.Tone;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.feature.rollouts.health.Snapshot.Item;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.diff.Nodes;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The neighbours and LAG members that have worked at one target, and which of them are lost. It is stored. Source: ADR 167.
 *
 * @param entries by their paths
 */
public record Losses(Map<String, Known> entries) {
    public static final Losses NONE = new Losses(Map.of());

    private static final int ENTRIES_MAX = 5000;

    /**
     * One entry that has worked.
     *
     * @param title of its list, such as "BGP neighbours up"
     * @param anchor the innermost node around it that the configuration has had. If that is deleted, the entry is no loss
     * @param state what it is instead; null while it works
     * @param since when it was first seen lost; null while it works
     */
    public record Known(
            String title,
            String anchor,
            @Nullable String state,
            @Nullable Instant since) {}

    /** The lists of a model in which a loss raises an alarm. */
    public static final class Lists {
        private final List<WatchedList> all;

        public Lists(LoadedModel model, Map<String, ObjectNode> hints) {
            all = WatchedList.of(model, hints).stream()
                    .filter(list -> Optional.ofNullable(hints.get(list.path))
                            .map(hint -> hint.get("alarm-on-loss"))
                            .orElse(list.standard.path("alarm-on-loss"))
                            .asBoolean())
                    .toList();
        }

        public List<String> paths() {
            return all.stream().map(list -> list.path).toList();
        }
    }

    /**
     * Takes what a target reports now.
     *
     * @param isComplete whether the report has no samples, so that an entry which it lacks has left its list
     * @param isDeleted whether a read of the device's configuration has found an entry gone
     */
    public Losses after(TargetView view, Lists lists, boolean isComplete, Predicate<Path> isDeleted, Instant now) {
        Map<String, Known> next = new TreeMap<>();
        BiFunction<String, Item, Item> found = (path, item) ->
                !(isComplete && item.hasEvidence()) && isDeleted.test(Path.parse(path)) ? HealthComparison.GONE : item;
        for (WatchedList list : lists.all) {
            Map<String, Item> items = list.items(view, Flaps.NONE);
            items.replaceAll(found);
            Item absent = isComplete && reports(view, list) ? HealthComparison.GONE : Snapshot.NO_DATA;
            entries.forEach((path, known) -> {
                if (Changes.covers(list.node, Path.parse(path))
                        && Path.parse(path).elements().size()
                                == list.node.elements().size()) {
                    Item item = items.get(path);
                    judged(known, item == null ? found.apply(path, absent) : item, now)
                            .ifPresent(one -> next.put(path, one));
                }
            });
            Maps.filterValues(items, Item::works).keySet().forEach(path -> {
                if (next.containsKey(path) || next.size() < ENTRIES_MAX) {
                    next.put(path, working(path, list.title, view.snapshot()));
                }
            });
        }
        next.entrySet()
                .removeIf(one -> one.getValue().since() != null
                        && isGivenUp(Path.parse(one.getKey()), one.getValue(), view.snapshot()));
        return new Losses(next);
    }

    /** A device may send nothing at all of a top node. If it is asked only for the health there, nothing is a proper answer. */
    private static boolean reports(TargetView view, WatchedList list) {
        boolean isFollowedAlone = !view.knows(Changes.top(list.node))
                && list.rule(Tone.GOOD)
                        .filter(rule -> view.knows(list.node.append(Path.parse("/" + rule.leaf()))))
                        .isPresent();
        return isFollowedAlone
                || !new VisibleTarget(view, Visibility.MASKED)
                        .find(Changes.top(list.node), Content.STATE, false)
                        .isEmpty();
    }

    /** Empty for an entry that is switched off. Without evidence it stays as it was. */
    private static Optional<Known> judged(Known known, Item item, Instant now) {
        if (!item.hasEvidence()) {
            return Optional.of(known);
        }
        boolean isLost = item.equals(HealthComparison.GONE) || item.tone() == Tone.BAD || item.tone() == Tone.WAITING;
        Instant since = known.since() == null ? now : known.since();
        // A session that is down passes through several states, and each would be a write.
        String state = known.state() == null ? item.state() : known.state();
        return Optional.of(new Known(known.title(), known.anchor(), isLost ? state : null, isLost ? since : null))
                .filter(_ -> item.tone() != Tone.UNUSED);
    }

    /** The anchor never moves outwards, since the state of a deleted entry outlasts its configuration for a moment. */
    private Known working(String path, String title, TargetSnapshot configuration) {
        Path configured = around(Path.parse(path))
                .filter(node -> has(configuration, node))
                .findFirst()
                .orElse(Path.ROOT);
        String anchor = Stream.concat(
                        Stream.of(configured.toString()),
                        Stream.ofNullable(entries.get(path)).map(Known::anchor))
                .max(Comparator.comparingInt(String::length))
                .orElseThrow();
        return new Known(title, anchor, null, null);
    }

    /** Whether the configuration has deleted or disabled an entry, something around it, or the port of a LAG member. */
    private static boolean isGivenUp(Path entry, Known known, TargetSnapshot configuration) {
        Path anchor = Path.parse(known.anchor());
        Optional<Path> port = Changes.portOfMember(entry);
        boolean hasLeftLag = port.filter(one -> has(configuration, one.child("config"))
                        && !has(
                                configuration,
                                one.child("ethernet").child("config").child("aggregate-id")))
                .isPresent();
        return (!anchor.isRoot() && !has(configuration, anchor))
                || hasLeftLag
                || Stream.concat(around(entry), port.stream())
                        .flatMap(node -> Stream.of(node, node.child("config")))
                        .map(node -> node.child("enabled"))
                        .filter(leaf -> has(configuration, leaf))
                        .anyMatch(leaf -> Nodes.json(configuration, leaf).equals(Optional.of("false")));
    }

    private static boolean has(TargetSnapshot configuration, Path node) {
        return Nodes.isKnown(configuration.model(), node)
                && !Nodes.at(configuration, node).isEmpty();
    }

    private static Stream<Path> around(Path node) {
        return Stream.iterate(node, at -> !at.isRoot(), Path::parent);
    }

    /** The entries that are lost, by their paths. */
    public Map<String, Known> lost() {
        return Maps.filterValues(entries, known -> known.since() != null);
    }

    public Losses withoutLostBefore(Instant time) {
        return new Losses(new TreeMap<>(Maps.filterValues(
                entries, known -> known.since() == null || known.since().isAfter(time))));
    }

    /** Counts the lost entries of each list. It names none, since not each reader of the target may know them. */
    public String counts() {
        return lost().values().stream()
                .collect(Collectors.groupingBy(Known::title, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(list -> list.getValue() + " of its " + list.getKey().replaceFirst(" up$", ""))
                .collect(Collectors.joining(" and "));
    }
}
