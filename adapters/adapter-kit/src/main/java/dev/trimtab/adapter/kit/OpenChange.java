package dev.trimtab.adapter.kit;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.trimtab.adapter.kit.Delivery.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The parts that one change of a {@link DeliveryTracker} alters, and which of them have yet to arrive. Not thread-safe. */
public final class OpenChange {
    private static final int NAMED_MAX = 3;
    private static final int REASON_CHARACTERS_MAX = 250;

    private static final int MESSAGE_CHARACTERS_MAX = 1024;

    private final String noun;
    private final long after;
    private final long revision;
    private final int systems;

    /** For each system, the fingerprints of the parts that have not arrived, by their ids. */
    private final SortedMap<String, Map<String, String>> open = new TreeMap<>();

    private final SortedMap<String, String> refusals = new TreeMap<>();
    private final SortedMap<String, String> obstacles = new TreeMap<>();

    /** What it will be once nothing is open. */
    private Status end = Status.APPLIED;

    private String endReason = "";

    /** As it is stored. Systems that wait for the same parts share a group. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Stored(
            long generation, long after, long revision, int systems, Status end, String endReason, List<Group> open) {}

    record Group(Map<String, String> parts, List<String> systems) {}

    OpenChange(String noun, long after, long revision, Map<String, Map<String, String>> parts) {
        this.noun = noun;
        this.after = after;
        this.revision = revision;
        this.systems = parts.size();
        open.putAll(parts);
    }

    OpenChange(String noun, Stored stored) {
        this.noun = noun;
        this.after = stored.after();
        this.revision = stored.revision();
        this.systems = stored.systems();
        this.end = stored.end();
        this.endReason = stored.endReason();
        stored.open()
                .forEach(group -> group.systems().forEach(system -> open.put(system, new HashMap<>(group.parts()))));
    }

    Stored stored(long generation) {
        Map<Map<String, String>, List<String>> groups = open.keySet().stream().collect(Collectors.groupingBy(this::at));
        return new Stored(
                generation,
                after,
                revision,
                systems,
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

    Set<String> systems() {
        return open.keySet();
    }

    /** A copy of what is open at a system: fingerprints by id. */
    public Map<String, String> at(String system) {
        return Map.copyOf(open.getOrDefault(system, Map.of()));
    }

    /** The system has a part that was open there. */
    public void arrived(String system, String id) {
        Map<String, String> parts = Objects.requireNonNull(open.get(system));
        parts.remove(id);
        if (parts.isEmpty()) {
            open.remove(system);
            hindered(system, null);
        }
    }

    /** A part that was open has left the adapter, and whether it is in effect cannot be read. */
    public void handedOn(String system, String id, String reason) {
        if (end == Status.APPLIED) {
            end = Status.NOT_VERIFIED;
            endReason = named(system, reason);
        }
        arrived(system, id);
    }

    /** A later change wants something else of the part. */
    void overtaken(String system, String id) {
        if (end != Status.SUPERSEDED || endReason.isEmpty()) {
            end = Status.SUPERSEDED;
            endReason = refusals.containsKey(system) ? named(system, refusals.get(system)) : "";
        }
        arrived(system, id);
    }

    /**
     * Says why a system does not get what is open there.
     *
     * @param problem null if that is simply on its way
     */
    public void hindered(String system, @Nullable BackendException problem) {
        refusals.remove(system);
        obstacles.remove(system);
        if (problem != null && open.containsKey(system)) {
            (problem instanceof BackendRefusedException ? refusals : obstacles).put(system, problem.reason());
        }
    }

    Delivery delivery() {
        if (isOver()) {
            return new Delivery(after, revision, end, endReason);
        }
        String count = (systems - open.size()) + " of " + systems + " " + noun + (systems == 1 ? "" : "s");
        return refusals.isEmpty()
                ? new Delivery(
                        after, revision, Status.PENDING, count + (obstacles.isEmpty() ? "" : "; " + some(obstacles)))
                : new Delivery(
                        after,
                        revision,
                        Status.REFUSED,
                        some(refusals) + (systems == 1 ? "" : "; it has reached " + count));
    }

    private String some(SortedMap<String, String> reasons) {
        int each = REASON_CHARACTERS_MAX * NAMED_MAX / Math.min(NAMED_MAX, reasons.size());
        return reasons.entrySet().stream()
                        .limit(NAMED_MAX)
                        .map(one -> shorten(named(one.getKey(), one.getValue()), each))
                        .collect(Collectors.joining("; "))
                + (reasons.size() > NAMED_MAX ? "; and " + (reasons.size() - NAMED_MAX) + " more" : "");
    }

    private String named(String system, String reason) {
        return shorten("the " + noun + " '" + system + "': " + reason, MESSAGE_CHARACTERS_MAX);
    }

    /** One line that a YANG string can hold. */
    private static String shorten(String text, int max) {
        return (text.length() > max ? text.substring(0, max - 3) + "..." : text)
                .replaceAll("[\\p{Cc}\\p{Cs}\\uFFFE\\uFFFF]+", " ")
                .strip();
    }
}
