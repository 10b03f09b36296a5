package dev.trimtab.api.audit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/** Makes one page of what the nodes of a cluster have found; see {@link AuditFilter}. */
public final class AuditMerge {
    private AuditMerge() {}

    /** What one node has found. */
    public record Part(String node, boolean hasAnswered, List<JsonNode> events) {
        public Part {
            events = List.copyOf(events);
        }

        public static Part unreachable(String node) {
            return new Part(node, false, List.of());
        }
    }

    /** The newest {@code limit} events. Those of one microsecond stay on one page, unless they fill it. */
    public static AuditLog.Page of(int limit, List<Part> parts) {
        List<JsonNode> all = parts.stream()
                .flatMap(part -> part.events().stream()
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
            return new AuditLog.Page(all, OptionalLong.empty(), unreachable);
        }
        long firstLeftOut = micros(all.get(limit));
        List<JsonNode> newer =
                all.stream().filter(event -> micros(event) > firstLeftOut).toList();
        List<JsonNode> page = newer.isEmpty() ? all.subList(0, limit) : newer;
        return new AuditLog.Page(page, OptionalLong.of(micros(page.getLast())), unreachable);
    }

    static Instant time(JsonNode event) {
        return Instant.parse(event.path("time").asText());
    }

    private static long micros(JsonNode event) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, time(event));
    }
}
