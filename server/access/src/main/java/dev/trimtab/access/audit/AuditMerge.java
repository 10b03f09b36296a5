package dev.trimtab.access.audit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes one page of what was found in the logs of several nodes, and in copies of them; see {@link AuditFilter}. */
public final class AuditMerge {
    private AuditMerge() {}

    /** One node's search result. */
    public record Part(String node, boolean hasAnswered, List<JsonNode> events) {
        public Part {
            events = List.copyOf(events);
        }

        public static Part unreachable(String node) {
            return new Part(node, false, List.of());
        }
    }

    /** The newest {@code limit} events. Those of one microsecond stay on one page, unless they fill it. */
    static AuditLog.Page of(int limit, List<Part> parts) {
        Set<String> hashes = new HashSet<>();
        List<JsonNode> all = parts.stream()
                .flatMap(part -> part.events().stream()
                        .filter(event -> hashes.add(event.path("hash").asText()))
                        .<JsonNode>map(event -> event.<ObjectNode>deepCopy().put("node", part.node())))
                .sorted(Comparator.comparing(AuditMerge::time)
                        .thenComparingLong(event -> event.path("number").asLong())
                        .reversed())
                .toList();
        List<String> unreachable = parts.stream()
                .filter(part -> !part.hasAnswered())
                .map(Part::node)
                .toList();
        if (all.size() <= limit) {
            return new AuditLog.Page(toldOnce(all), OptionalLong.empty(), unreachable, List.of());
        }
        long firstLeftOut = micros(all.get(limit));
        List<JsonNode> newer =
                all.stream().filter(event -> micros(event) > firstLeftOut).toList();
        List<JsonNode> page = newer.isEmpty() ? all.subList(0, limit) : newer;
        return new AuditLog.Page(toldOnce(page), OptionalLong.of(micros(page.getLast())), unreachable, List.of());
    }

    /** An event may have been recovered while the node that has it was away, and by two nodes. */
    private static List<JsonNode> toldOnce(List<JsonNode> events) {
        Set<Long> told = events.stream()
                .filter(event -> !event.has("recovered"))
                .map(event -> event.path("transaction").asLong())
                .collect(Collectors.toCollection(HashSet::new));
        return events.stream()
                .filter(event -> !event.has("recovered")
                        || told.add(event.path("transaction").asLong()))
                .toList();
    }

    static Instant time(JsonNode event) {
        return Instant.parse(event.path("time").asText());
    }

    private static long micros(JsonNode event) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, time(event));
    }
}
