package dev.trimtab.feature.alarms;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.feature.alarms.source.AlarmRule;
import dev.trimtab.feature.alarms.list.AlarmTree;
import java.util.ArrayList;
import java.util.function.BiConsumer;
import dev.trimtab.core.command.Check;
import dev.trimtab.feature.alarms.route.DeliveryException;
import dev.trimtab.core.read.LeafPattern;
import java.util.List;
import dev.trimtab.engine.schema.LoadedModel;
import java.util.Map;
import dev.trimtab.core.target.Models;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.jspecify.annotations.Nullable;
import java.util.Optional;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.function.Predicate;
import dev.trimtab.core.alarm.Resource;
import dev.trimtab.feature.alarms.route.Route;
import dev.trimtab.core.admission.RulePaths;
import dev.trimtab.engine.validation.ServedModel;
import java.util.Set;
import com.google.common.collect.Sets;
import dev.trimtab.feature.alarms.list.Shelf;
import java.util.stream.Stream;
import java.util.function.Supplier;
import dev.trimtab.core.target.SystemSection;
import dev.trimtab.model.TargetId;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.model.Violation;
import dev.trimtab.core.admission.Write;
/** Refuses a new or changed rule, shelf or route that could never work. */
record SettingsCheck(SystemSection<AlarmSettings> section, Models models, Supplier<Set<String>> types) implements AdmissionCheck {
    @Override
    public Check place() { return Check.SETTINGS; }

    @Override
    public List<RulePaths> rules(@Nullable NormalizedNode system) {
        return section.in(system).rules().stream()
                .map(rule -> new RulePaths("alarm rule " + rule.name(), entry("rule", rule.name()), Set.of(rule.leaves().path()), false, rule::isFor))
                .toList();
    }

    @Override
    public Verdict check(Write write) {
        if (!write.changesSystem()) {
            return Verdict.ALLOW;
        }
        AlarmSettings before = section.in(write.system());
        AlarmSettings after = section.in(write.systemAfter());
        List<Violation> violations = new ArrayList<>();
        BiConsumer<Path, String> refuse = (entry, problem) -> violations.add(new Violation(entry, "alarms", null, problem, null));
        for (AlarmRule rule : added(before.rules(), after.rules())) {
            problem(rule, write).ifPresent(problem -> refuse.accept(entry("rule", rule.name()), problem));
        }
        for (Shelf shelf : added(before.shelves(), after.shelves())) {
            problems(shelf, write).forEach(problem -> refuse.accept(entry("shelf", shelf.name()), problem));
        }
        for (Route route : added(before.routes().routes(), after.routes().routes())) {
            try {
                route.address(after.routes().hosts());
            } catch (DeliveryException e) {
                refuse.accept(route.path(), String.valueOf(e.getMessage()));
            }
            route.targets().stream().filter(target -> write.model(new TargetId(target)).isEmpty()).filter(target -> isNew(target, route, before))
                    .forEach(target -> refuse.accept(route.path(), "there is no target " + target));
        }
        return Verdict.ofSettings(violations);
    }

    /** A target that was removed later keeps nobody from changing the route. */
    private static boolean isNew(String target, Route route, AlarmSettings before) {
        return before.routes().routes().stream().noneMatch(old -> old.name().equals(route.name()) && old.targets().contains(target));
    }

    private static <T> List<T> added(List<T> before, List<T> after) { return after.stream().filter(one -> !before.contains(one)).toList(); }

    private Optional<String> problem(AlarmRule rule, Write write) {
        List<LoadedModel> named = rule.targets().stream().flatMap(target -> write.model(new TargetId(target)).stream()).toList();
        if (!rule.targets().isEmpty() && named.isEmpty()) {
            return Optional.of("none of its targets exists");
        }
        Predicate<LoadedModel> fits = model -> model.id().name().equals(rule.model()) && rule.leaf(model).isPresent();
        String wanted = (rule.raises().needsNumbers() ? "config false number" : "config false leaf that can be '" + rule.raises().operand() + "'") + " at " + rule.leaves();
        if (!named.isEmpty()) {
            return named.stream().allMatch(fits) ? Optional.empty() : Optional.of("not each of its targets has the model " + rule.model() + " with a " + wanted);
        }
        return Stream.concat(models.all().stream(), Stream.of(models.system())).map(ServedModel::model).anyMatch(fits)
                ? Optional.empty()
                : Optional.of("no version of the model " + rule.model() + " has a " + wanted);
    }

    private Stream<String> problems(Shelf shelf, Write write) {
        return Stream.concat(
                Sets.difference(shelf.types(), types.get()).stream().map(type -> "there is no alarm type " + type + "; there are " + String.join(", ", types.get())),
                shelf.resources().stream().flatMap(resource -> problem(resource, write).stream()));
    }

    private static Optional<String> problem(String text, Write write) {
        try {
            Resource resource = Resource.parse(text);
            Optional<LoadedModel> model = write.model(resource.target());
            if (model.isEmpty()) {
                return Optional.of("there is no target " + resource.target());
            }
            return new LeafPattern(resource.path()).node(model.get()).isEmpty() || resource.path().hasWildcard()
                    ? Optional.of(resource.place() + " is no node of " + resource.target() + "; write it without modules and wildcards")
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(text + " is no resource: " + e.getMessage());
        }
    }

    private static Path entry(String list, String name) { return AlarmTree.ALARMS.child(new PathElement(list, Map.of("name", name))); }
}
