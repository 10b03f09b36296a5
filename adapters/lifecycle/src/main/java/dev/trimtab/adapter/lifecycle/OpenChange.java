package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.google.common.base.Ascii;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.Delivery;
import dev.trimtab.adapter.kit.Delivery.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The releases that one change concerns, and which of them have yet to arrive. Not thread-safe. */
final class OpenChange {
    private static final int NAMED_MAX = 3;
    private static final int REASON_CHARACTERS_MAX = 250;

    private final long after;
    private final long revision;
    private final int clusters;

    /** For each cluster, the fingerprints of the releases that have not arrived, by their ids. */
    private final SortedMap<String, Map<String, String>> open = new TreeMap<>();

    private final SortedMap<String, String> refusals = new TreeMap<>();
    private final SortedMap<String, String> obstacles = new TreeMap<>();

    /** What it will be once nothing is open. */
    private Status end = Status.APPLIED;

    private String endReason = "";

    /** As it is stored. Clusters that wait for the same releases share a group. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Stored(
            long generation, long after, long revision, int clusters, Status end, String endReason, List<Group> open) {}

    record Group(Map<String, String> releases, List<String> clusters) {}

    OpenChange(long after, long revision, Map<String, Map<String, String>> parts) {
        this.after = after;
        this.revision = revision;
        this.clusters = parts.size();
        open.putAll(parts);
    }

    OpenChange(Stored stored) {
        this.after = stored.after();
        this.revision = stored.revision();
        this.clusters = stored.clusters();
        this.end = stored.end();
        this.endReason = stored.endReason();
        stored.open()
                .forEach(group ->
                        group.clusters().forEach(cluster -> open.put(cluster, new HashMap<>(group.releases()))));
    }

    Stored stored(long generation) {
        Map<Map<String, String>, List<String>> groups = open.keySet().stream().collect(Collectors.groupingBy(this::at));
        return new Stored(
                generation,
                after,
                revision,
                clusters,
                end,
                endReason,
                groups.entrySet().stream()
                        .map(group -> new Group(group.getKey(), group.getValue()))
                        .toList());
    }

    long revision() {
        return revision;
    }

    boolean isOver() {
        return open.isEmpty();
    }

    /** A copy of what is open at a cluster. */
    Map<String, String> at(String cluster) {
        return Map.copyOf(open.getOrDefault(cluster, Map.of()));
    }

    void arrived(String cluster, String id) {
        Map<String, String> releases = Objects.requireNonNull(open.get(cluster));
        releases.remove(id);
        if (releases.isEmpty()) {
            open.remove(cluster);
            hindered(cluster, null);
        }
    }

    void handedOn(String cluster, String id, String reason) {
        if (end == Status.APPLIED) {
            end = Status.NOT_VERIFIED;
            endReason = named(cluster, reason);
        }
        arrived(cluster, id);
    }

    /** A later change wants something else of the release. */
    void overtaken(String cluster, String id) {
        if (end != Status.SUPERSEDED || endReason.isEmpty()) {
            end = Status.SUPERSEDED;
            endReason = refusals.containsKey(cluster) ? named(cluster, refusals.get(cluster)) : "";
        }
        arrived(cluster, id);
    }

    /** @param problem why a cluster does not get what is open there; null if that is simply on its way */
    void hindered(String cluster, @Nullable BackendException problem) {
        refusals.remove(cluster);
        obstacles.remove(cluster);
        if (problem != null && open.containsKey(cluster)) {
            (problem instanceof BackendRefusedException ? refusals : obstacles).put(cluster, problem.reason());
        }
    }

    Delivery delivery() {
        if (isOver()) {
            return new Delivery(after, revision, end, endReason);
        }
        String count = (clusters - open.size()) + " of " + clusters + (clusters == 1 ? " cluster" : " clusters");
        return refusals.isEmpty()
                ? new Delivery(
                        after, revision, Status.PENDING, count + (obstacles.isEmpty() ? "" : "; " + some(obstacles)))
                : new Delivery(
                        after,
                        revision,
                        Status.REFUSED,
                        some(refusals) + (clusters == 1 ? "" : "; it has reached " + count));
    }

    private static String some(SortedMap<String, String> reasons) {
        int each = REASON_CHARACTERS_MAX * NAMED_MAX / Math.min(NAMED_MAX, reasons.size());
        return reasons.entrySet().stream()
                        .limit(NAMED_MAX)
                        .map(one ->
                                ClusterState.shorten(Ascii.truncate(named(one.getKey(), one.getValue()), each, "...")))
                        .collect(Collectors.joining("; "))
                + (reasons.size() > NAMED_MAX ? "; and " + (reasons.size() - NAMED_MAX) + " more" : "");
    }

    private static String named(String cluster, String reason) {
        return ClusterState.shorten("the cluster '" + cluster + "': " + reason);
    }
}
