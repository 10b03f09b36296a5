package dev.trimtab.feature.alarms;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.feature.alarms.list.Shelf;
import dev.trimtab.feature.alarms.route.Route;
import dev.trimtab.feature.alarms.route.Routes;
import dev.trimtab.feature.alarms.site.NetworkSettings;
import dev.trimtab.feature.alarms.source.AlarmRule;
import dev.trimtab.model.TargetId;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** {@code /system/alarms}. */
record AlarmSettings(List<Shelf> shelves, List<AlarmRule> rules, NetworkSettings network, Routes.Settings routes) {
    static SystemSection<AlarmSettings> section(Targets targets) {
        return new SystemSection<>(targets.require(TargetId.SYSTEM).model(), "alarms", AlarmSettings::parse);
    }

    private static AlarmSettings parse(JsonNode json) {
        return new AlarmSettings(
                byName(json.path("shelf"), Shelf::parse),
                byName(json.path("rule"), AlarmRule::parse),
                NetworkSettings.parse(json.path("network")),
                new Routes.Settings(
                        byName(json.path("route"), Route::parse),
                        json.path("host").valueStream().map(JsonNode::asText).toList(),
                        json.has("portal-url")
                                ? json.path("portal-url").asText().replaceFirst("(/portal)?/*$", "") + "/portal"
                                : ""));
    }

    private static <T> List<T> byName(JsonNode list, Function<JsonNode, T> parser) {
        return list.valueStream()
                .sorted(Comparator.comparing(entry -> entry.path("name").asText()))
                .map(parser)
                .toList();
    }
}
