package dev.trimtab.feature.alarms;

import static dev.trimtab.contract.Dtos.each;

import dev.trimtab.core.feed.Binds;
import dev.trimtab.core.feed.Setting;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.TargetLabels;
import dev.trimtab.feature.alarms.compliance.ComplianceRule;
import dev.trimtab.feature.alarms.list.Selection;
import dev.trimtab.feature.alarms.list.Shelf;
import dev.trimtab.feature.alarms.route.Route;
import dev.trimtab.feature.alarms.route.Routes;
import dev.trimtab.feature.alarms.site.NetworkSettings;
import dev.trimtab.feature.alarms.source.AlarmRule;
import dev.trimtab.model.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** {@code /system/alarms}. */
record AlarmSettings(
        List<Shelf> shelves,
        List<AlarmRule> rules,
        List<ComplianceRule> compliance,
        NetworkSettings network,
        Routes.Settings routes) {
    static SystemSection<AlarmSettings> section(Targets targets) {
        return SystemSection.of(targets, "alarms", AlarmSettings.class);
    }

    @Binds
    static AlarmSettings of(
            @Setting("shelf") List<Shelf> shelves,
            List<AlarmRule> rules,
            List<ComplianceRule> complianceRules,
            NetworkSettings network,
            List<Route> routes,
            List<String> hosts,
            @Nullable String portalUrl) {
        String portal = portalUrl == null ? "" : portalUrl.replaceFirst("(/portal)?/*$", "") + "/portal";
        return new AlarmSettings(
                sorted(shelves, Shelf::name),
                sorted(rules, AlarmRule::name),
                sorted(complianceRules, ComplianceRule::name),
                network,
                new Routes.Settings(sorted(routes, Route::name), hosts, portal));
    }

    /** The same with what its selectors match. */
    AlarmSettings in(TargetLabels labels) {
        return new AlarmSettings(
                each(shelves, one -> one.in(labels)),
                each(rules, one -> one.in(labels)),
                each(compliance, one -> one.in(labels)),
                network,
                new Routes.Settings(each(routes.routes(), one -> one.in(labels)), routes.hosts(), routes.portal()));
    }

    /** Those of the entries that have a selector, by the paths of the entries. */
    Map<Path, Selection> selections() {
        Map<Path, Selection> all = new HashMap<>();
        shelves.forEach(one -> all.put(SettingsCheck.entry("shelf", one.name()), one.selection()));
        rules.forEach(one -> all.put(SettingsCheck.entry("rule", one.name()), one.selection()));
        compliance.forEach(one -> all.put(one.entry(), one.selection()));
        routes.routes().forEach(one -> all.put(one.path(), one.selection()));
        all.values().removeIf(Selection.NONE::equals);
        return all;
    }

    private static <T> List<T> sorted(List<T> entries, Function<T, String> name) {
        return entries.stream().sorted(Comparator.comparing(name)).toList();
    }
}
