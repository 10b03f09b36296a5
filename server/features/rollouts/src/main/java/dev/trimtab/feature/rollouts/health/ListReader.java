package dev.trimtab.feature.rollouts.health;

import dev.trimtab.api.rest.overview.ListHealth;
import dev.trimtab.api.rest.overview.ListHealth.Tone;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.feature.rollouts.health.Snapshot.Check;
import dev.trimtab.feature.rollouts.health.Snapshot.Gap;
import dev.trimtab.feature.rollouts.health.Snapshot.Item;
import dev.trimtab.feature.rollouts.health.Snapshot.Kind;
import dev.trimtab.feature.rollouts.health.Snapshot.Reading;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.state.FreshState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the watched lists of one target, once. A list without a fresh reading gets no check. Not thread-safe. */
final class ListReader {
    private final Inquiries.Survey survey;
    private final TargetView target;
    private final boolean isDevice;
    private final Flaps flaps;
    private final StateTwins twins;
    private final Map<WatchedList, Check> checks = new LinkedHashMap<>();
    private boolean isThrottled;
    private boolean isSilent;

    /** @param isDevice whether the target's only backend is a device */
    ListReader(Inquiries.Survey survey, TargetView target, boolean isDevice, Flaps flaps, StateTwins twins) {
        this.survey = survey;
        this.target = target;
        this.isDevice = isDevice;
        this.flaps = flaps;
        this.twins = twins;
    }

    /**
     * Reads each list in the way of its baseline, and the others in the first way that shows something. A device is asked first, since it
     * may sample what it streams. An adapter reports each change.
     */
    void read(List<WatchedList> lists, Map<String, Check> baseline) {
        for (Reading way :
                isDevice ? List.of(Reading.ANSWER, Reading.REPORT) : List.of(Reading.REPORT, Reading.ANSWER)) {
            List<WatchedList> due = lists.stream()
                    .filter(list -> {
                        Reading earlier = from(baseline.get(list.path));
                        return earlier == null ? isOpen(list) : earlier == way;
                    })
                    .toList();
            boolean readsTwins = twins.areOpen() && !isSilent;
            if (!due.isEmpty() || readsTwins) {
                List<Path> nodes = nodes(due);
                FreshState state = survey.state(
                        target,
                        way,
                        Stream.concat(
                                        nodes.stream(),
                                        twins.nodes(nodes).stream().filter(_ -> readsTwins))
                                .toList());
                if (readsTwins) {
                    twins.compare(state);
                }
                isThrottled |= state.isThrottled();
                isSilent |= way == Reading.ANSWER && state.view() == null;
                due.forEach(list -> state.of(list.node).ifPresent(view -> add(list, view, way)));
            }
        }
    }

    private static @Nullable Reading from(@Nullable Check check) {
        return check == null ? null : check.from();
    }

    /** An adapter's report is all that it knows. The stream of a device that does not answer may be stale. */
    private boolean isOpen(WatchedList list) {
        return !isSilent && (isDevice ? from(checks.get(list)) == null : !checks.containsKey(list));
    }

    private static List<Path> nodes(List<WatchedList> lists) {
        return lists.stream()
                .map(list -> list.node)
                .sorted(Comparator.comparingInt(node -> node.elements().size()))
                .toList();
    }

    private void add(WatchedList list, TargetView view, Reading way) {
        Map<String, Item> items = list.items(view, flaps);
        if (way == Reading.ANSWER
                && items.values().stream().anyMatch(ListReader::hasReturned)
                && survey.isStreaming(target)) {
            Map<String, Item> streamed = list.items(target, Flaps.NONE);
            items.replaceAll((entry, item) ->
                    (hasReturned(item) && streamed.getOrDefault(entry, item).tone() == Tone.BAD)
                            ? Snapshot.DISPUTED
                            : item);
        }
        Reading from = reported(items) > 0 ? way : null;
        checks.put(list, new Check(list.kind, list.title, list.name(), list.path, items, from, isDevice));
    }

    private static boolean hasReturned(Item item) {
        return item.works() && item.falls() == 1;
    }

    /** An entry may be switched off, or count no sessions, by its configuration alone. */
    private static long reported(Map<String, Item> items) {
        return items.values().stream()
                .filter(item -> item.hasEvidence() && item.tone() != Tone.UNUSED && item.weight() > 0)
                .count();
    }

    /** The checks by the paths of their lists. Of several lists of ports it has the one that the device reports best. */
    Map<String, Check> checks() {
        Check ports = checks.values().stream()
                .filter(check -> ListHealth.isPorts(check.source()))
                .max(Comparator.<Check>comparingLong(check -> reported(check.items()))
                        .thenComparingInt(check -> check.items().size()))
                .orElse(null);
        Map<String, Check> all = new LinkedHashMap<>();
        checks.forEach((list, check) -> {
            if (!ListHealth.isPorts(list.path) || check.equals(ports)) {
                all.put(list.path, check);
            }
        });
        return all;
    }

    /** Whether the twins may be read later, since the device has not answered. */
    boolean awaitsTwins() {
        return isDevice && isSilent && twins.areOpen();
    }

    /** Says what of some lists is not watched, and why. */
    List<Gap> gaps(List<WatchedList> lists) {
        String name = target.snapshot().target().value();
        return isThrottled
                ? List.of(Gap.of(name, Gap.Cause.THROTTLED))
                : reasons(lists).stream().map(text -> Gap.of(name, text)).toList();
    }

    private List<String> reasons(List<WatchedList> lists) {
        if (checks.isEmpty()) {
            return List.of("its state, because "
                    + (lists.isEmpty()
                            ? "its model has no health hints"
                            : "no request for it is answered, and no on-change stream has had it for five minutes"));
        }
        Map<String, Check> read = checks();
        List<String> gaps = new ArrayList<>();
        for (WatchedList list : lists) {
            Check check = read.get(list.path);
            if (check != null) {
                addGap(list, check, gaps);
            } else if (read.values().stream().noneMatch(other -> other.title().equals(list.title))
                    && !checks.containsKey(list)) {
                gaps.add(
                        "\"" + list.title
                                + "\", because no request for that is answered, and no on-change stream has had it for five minutes");
            }
        }
        return gaps;
    }

    private void addGap(WatchedList list, Check check, List<String> gaps) {
        long unknown = check.items().values().stream()
                .filter(item -> !item.hasEvidence())
                .count();
        if (unknown == check.items().size() && (unknown > 0 || hasNeighbours(list))) {
            gaps.add("\"" + list.title + "\", because no state is reported");
        } else if (unknown > 0) {
            gaps.add("those of \"" + list.title + "\" that report no state");
        }
    }

    private boolean hasNeighbours(WatchedList prefixes) {
        return prefixes.kind == Kind.PREFIXES
                && checks.entrySet().stream()
                        .anyMatch(other -> other.getKey().node.contains(prefixes.node)
                                && other.getValue().items().values().stream().anyMatch(Item::works));
    }
}
