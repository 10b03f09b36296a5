package dev.trimtab.feature.alarms;

import dev.trimtab.core.feed.Binds;
import dev.trimtab.core.feed.Setting;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.feature.alarms.list.Shelf;
import dev.trimtab.feature.alarms.route.Route;
import dev.trimtab.feature.alarms.route.Routes;
import dev.trimtab.feature.alarms.site.NetworkSettings;
import dev.trimtab.feature.alarms.source.AlarmRule;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** {@code /system/alarms}. */
record AlarmSettings(List<Shelf> shelves, List<AlarmRule> rules, NetworkSettings network, Routes.Settings routes) {
    static SystemSection<AlarmSettings> section(Targets targets) {
        return SystemSection.of(targets, "alarms", AlarmSettings.class);
    }

    @Binds
    static AlarmSettings of(
            @Setting("shelf") List<Shelf> shelves,
            List<AlarmRule> rules,
            NetworkSettings network,
            List<Route> routes,
            List<String> hosts,
            @Nullable String portalUrl) {
        String portal = portalUrl == null ? "" : portalUrl.replaceFirst("(/portal)?/*$", "") + "/portal";
        return new AlarmSettings(
                sorted(shelves, Shelf::name),
                sorted(rules, AlarmRule::name),
                network,
                new Routes.Settings(sorted(routes, Route::name), hosts, portal));
    }

    private static <T> List<T> sorted(List<T> entries, Function<T, String> name) {
        return entries.stream().sorted(Comparator.comparing(name)).toList();
    }
}
