package dev.trimtab.feature.alarms.list;

import dev.trimtab.core.alarm.AlarmId;
import java.util.stream.Collectors;
import java.time.Instant;
import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.read.LeafPattern;
import java.util.List;
import org.jspecify.annotations.Nullable;
import java.time.OffsetDateTime;
import dev.trimtab.model.Path;
import java.util.function.Predicate;
import dev.trimtab.core.alarm.Resource;
import java.util.Set;
/**
 * An entry of {@code /system/alarms/shelf}.
 *
 * @param resources as they are written; empty for all
 * @param types empty for all
 * @param until null for no end
 */
public record Shelf(String name, List<String> resources, Set<String> types, @Nullable Instant until) {
    public static Shelf parse(JsonNode json) {
        return new Shelf(
                json.path("name").asText(),
                json.path("resource").valueStream().map(JsonNode::asText).toList(),
                json.path("alarm-type").valueStream().map(JsonNode::asText).collect(Collectors.toSet()),
                json.has("until") ? OffsetDateTime.parse(json.path("until").asText()).toInstant() : null);
    }

    /** Whether it matches an alarm. A resource that cannot be read as one matches none. */
    Predicate<AlarmId> matcher() {
        List<Predicate<Resource>> places = resources.stream().map(Shelf::matcher).toList();
        return id -> (types.isEmpty() || types.contains(id.type()))
                && (places.isEmpty() || places.stream().anyMatch(place -> place.test(id.resource())));
    }

    private static Predicate<Resource> matcher(String text) {
        try {
            Resource own = Resource.parse(text);
            var pattern = new LeafPattern(own.path());
            int depth = pattern.path().elements().size();
            return other -> {
                Path path = own.target().equals(other.target()) ? other.path() : null;
                return path != null && path.elements().size() >= depth && pattern.overlaps(path);
            };
        } catch (IllegalArgumentException _) {
            return _ -> false;
        }
    }
}
