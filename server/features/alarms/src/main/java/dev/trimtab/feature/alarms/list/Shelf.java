package dev.trimtab.feature.alarms.list;

import com.google.common.collect.Comparators;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.feed.Binds;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.target.TargetLabels;
import dev.trimtab.model.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@code /system/alarms/shelf}.
 *
 * @param resources as they are written; all if it has none, and no selector
 * @param types empty for all
 * @param until null for no end
 */
public record Shelf(
        String name,
        List<String> resources,
        Selection selection,
        Set<String> types,
        @Nullable Instant until) {
    /** Stands for an {@code until} that is no time. Such a shelf matches nothing. */
    public static final Instant NO_TIME = Instant.MIN;

    private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59Z");

    @Binds
    static Shelf of(
            String name, List<String> resources, String selector, Set<String> alarmTypes, @Nullable String until) {
        return new Shelf(
                name, resources, new Selection(selector, Set.of()), alarmTypes, until == null ? null : time(until));
    }

    public Shelf in(TargetLabels labels) {
        return new Shelf(name, resources, selection.in(labels), types, until);
    }

    /** The model's pattern also takes the 30th of February. */
    private static Instant time(String text) {
        try {
            return Comparators.min(OffsetDateTime.parse(text).toInstant(), LATEST);
        } catch (DateTimeParseException _) {
            return NO_TIME;
        }
    }

    /** Whether it matches an alarm. A resource that cannot be read as one matches none. */
    Predicate<AlarmId> matcher() {
        List<Predicate<Resource>> places =
                resources.stream().map(Shelf::matcher).toList();
        return id -> (types.isEmpty() || types.contains(id.type()))
                && ((places.isEmpty() && selection.selector().isEmpty())
                        || selection.targets().contains(id.target().value())
                        || places.stream().anyMatch(place -> place.test(id.resource())));
    }

    private static Predicate<Resource> matcher(String text) {
        try {
            Resource own = Resource.parse(text);
            var pattern = new RulePattern(own.path());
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
