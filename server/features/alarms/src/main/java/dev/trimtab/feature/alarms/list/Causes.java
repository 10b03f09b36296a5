package dev.trimtab.feature.alarms.list;

import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.model.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the alarm that another one is beneath. Immutable. */
final class Causes {
    private final Map<AlarmId, AlarmId> ofEffects = new HashMap<>();
    private final Map<Resource, AlarmId> ofPlaces = new HashMap<>();

    /** See {@link Findings#explain}. */
    record Link(AlarmId cause, AlarmId effects) {}

    /**
     * @param raised the findings of raised alarms that have effects
     * @param links those whose cause is raised
     */
    Causes(Stream<Finding> raised, Stream<Link> links) {
        raised.sorted(Comparator.comparing(cause -> cause.id().toString())).forEach(cause -> {
            cause.effects().forEach(effect -> ofEffects.putIfAbsent(effect, cause.id()));
            if (cause.causesAllBelow()) {
                ofPlaces.putIfAbsent(cause.id().resource(), cause.id());
            }
        });
        links.forEach(link -> ofEffects.putIfAbsent(link.effects(), link.cause()));
    }

    /** Null for one that has no known cause. */
    @Nullable AlarmId of(AlarmId id) {
        AlarmId cause = ofEffects.get(id);
        if (cause == null && !(ofPlaces.isEmpty() && ofEffects.isEmpty())) {
            for (Path path = id.resource().path(); cause == null; path = path.parent()) {
                Resource place = Resource.of(id.target(), path);
                cause = ofEffects.getOrDefault(new AlarmId(place, id.type(), ""), ofPlaces.get(place));
                if (path.isRoot()) {
                    break;
                }
            }
        }
        return id.equals(cause) ? null : cause;
    }
}
