package dev.trimtab.feature.alarms;

import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.SystemModel;
import dev.trimtab.feature.alarms.source.AlarmRule;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Rules, shelves and routes that name a target or model which is not there, and so do less than they say. */
record SettingsAlarms(Targets targets, Models models, Supplier<AlarmSettings> settings) implements AlarmSource {
    private static final AlarmType WITHOUT_EFFECT =
            new AlarmType("setting-without-effect", "Correct the name, or take it out.");

    @Override
    public String name() {
        return "the settings of alarms";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(WITHOUT_EFFECT);
    }

    @Override
    public void check(Findings findings) {
        if (!targets.loading().isEmpty()) {
            findings.keep(_ -> true);
            return;
        }
        AlarmSettings now = settings.get();
        now.routes()
                .routes()
                .forEach(route -> raise("route", route.name(), missing(route.targets().stream()), findings));
        now.shelves()
                .forEach(shelf -> raise(
                        "shelf",
                        shelf.name(),
                        missing(shelf.resources().stream().map(resource -> resource.split(":", 2)[0])),
                        findings));
        now.rules()
                .forEach(rule -> raise(
                        "rule", rule.name(), missing(rule.targets().stream()).or(() -> unfit(rule)), findings));
    }

    private Optional<String> missing(Stream<String> names) {
        return names.filter(name -> targets.findLoaded(new TargetId(name)).isEmpty())
                .sorted()
                .findFirst()
                .map(name -> "the target " + name + ", which does not exist");
    }

    private Optional<String> unfit(AlarmRule rule) {
        if (!rule.model().equals(SystemModel.ID.name())
                && models.all().stream()
                        .noneMatch(served -> served.model().id().name().equals(rule.model()))) {
            return Optional.of("the model " + rule.model() + ", which does not exist");
        }
        return rule.targets().stream()
                .sorted()
                .filter(name -> targets.findLoaded(new TargetId(name))
                        .filter(view -> rule.isFor(
                                        view.snapshot().target(), view.model().id())
                                && rule.leaf(view.model()).isPresent())
                        .isEmpty())
                .findFirst()
                .map(name -> "the target " + name + ", whose model lacks its leaf");
    }

    private static void raise(String list, String name, Optional<String> problem, Findings findings) {
        problem.ifPresent(what -> findings.raise(new Finding(
                WITHOUT_EFFECT.at(Resource.of(TargetId.SYSTEM, SettingsCheck.entry(list, name))),
                Severity.WARNING,
                "The " + list + " " + name + " names " + what)));
    }
}
