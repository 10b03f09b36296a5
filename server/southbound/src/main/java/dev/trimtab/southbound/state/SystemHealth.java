package dev.trimtab.southbound.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.read.DataNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The health of one system behind an adapter.
 *
 * @param leaves what else the adapter says, as {@code trimtab-adapter} has it: {@code since}, {@code reason}, {@code cause},
 *     {@code address}
 * @param leftBehind objects that the adapter found with its mark, and leaves alone
 * @param alarms the leaves of each entry of that list
 * @param otherTarget whose system answers in its place; empty for none. It is not published
 * @param about the paths of the only nodes that a waiting system lacks; empty if that is not known
 */
public record SystemHealth(
        String name,
        Status status,
        Map<String, String> leaves,
        List<String> leftBehind,
        List<Map<String, String>> alarms,
        String otherTarget,
        List<String> about) {
    static final String ALARM = "alarm";
    static final String LEFT_BEHIND = "left-behind";
    static final String ABOUT = "about";
    private static final int LEFT_BEHIND_MAX = 100;
    private static final int ABOUT_MAX = 100;
    static final int ALARMS_MAX = 100;
    private static final int ALARM_NAME_MAX = 100;
    private static final int ALARM_TEXT_MAX = 1024;

    /** The statuses are ordered from the best to the worst. */
    public enum Status {
        IN_SYNC(Sync.IN_SYNC),
        NOT_VERIFIED(Sync.NOT_VERIFIED),
        WAITING(Sync.PENDING),
        UNREACHABLE(Sync.UNREACHABLE),
        REFUSED(Sync.REFUSED);

        private final Sync sync;

        Status(Sync sync) {
            this.sync = sync;
        }

        /** The best state that a backend with such a system can have. */
        public Sync sync() {
            return sync;
        }

        /** Returns the status as the model writes it. */
        public String text() {
            return this == WAITING ? "waiting" : sync.word();
        }

        /** Reads the entry of a system in a target's state. */
        public static Status in(DataNode system) {
            return of(system.text("status"));
        }

        /** Parses a status. An unknown word never counts as in sync. */
        static Status of(String text) {
            for (Status status : values()) {
                if (status.text().equals(text)) {
                    return status;
                }
            }
            return WAITING;
        }
    }

    public SystemHealth {
        leaves = Map.copyOf(leaves);
        leftBehind = leftBehind.stream().distinct().limit(LEFT_BEHIND_MAX).toList();
        about = about.size() > ABOUT_MAX ? List.of() : about.stream().distinct().toList();
    }

    static SystemHealth of(String name, ObjectNode told) {
        return new SystemHealth(
                name,
                Status.of(told.path("status").asText()),
                Stream.of("since", "reason", "cause", "address")
                        .filter(told::has)
                        .collect(Collectors.toMap(
                                leaf -> leaf, leaf -> told.path(leaf).asText())),
                told.path(LEFT_BEHIND).valueStream().map(JsonNode::asText).toList(),
                alarms(told.path(ALARM)),
                told.path("other-target").asText(),
                told.path(ABOUT).valueStream().map(JsonNode::asText).toList());
    }

    /** Whether the adapter's identity check has found another system at this address. */
    public boolean isAnother() {
        return Cause.of(leaves.getOrDefault("cause", "")) == Cause.ANOTHER;
    }

    /** Whether a system that was in sync is so since a later time. An adapter tells in that way that it has corrected drift. */
    public boolean renews(SystemHealth earlier) {
        return name.equals(earlier.name)
                && status == Status.IN_SYNC
                && earlier.status == Status.IN_SYNC
                && !Objects.equals(leaves.get("since"), earlier.leaves.get("since"));
    }

    public boolean isAway() {
        return status == Status.UNREACHABLE || isAnother();
    }

    /** Returns the valid alarms. An adapter in its own process may send anything, and one wrong entry must not hide the system's status. */
    private static List<Map<String, String>> alarms(JsonNode list) {
        Map<String, Map<String, String>> byName = new TreeMap<>();
        list.valueStream().limit(ALARMS_MAX).forEach(alarm -> {
            String name = Finding.printable(SystemsBehind.member(alarm, "name").asText(), ALARM_NAME_MAX);
            String severity = SystemsBehind.member(alarm, "severity").asText();
            boolean isKnown =
                    Stream.of(Severity.values()).anyMatch(one -> one.word().equals(severity));
            byName.put(
                    name,
                    Map.of(
                            "name",
                            name,
                            "severity",
                            isKnown ? severity : Severity.INDETERMINATE.word(),
                            "text",
                            Finding.printable(
                                    SystemsBehind.member(alarm, "text").asText(), ALARM_TEXT_MAX)));
        });
        byName.remove("");
        return List.copyOf(byName.values());
    }
}
