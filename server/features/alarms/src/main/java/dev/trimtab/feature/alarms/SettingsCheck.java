package dev.trimtab.feature.alarms;

import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import dev.trimtab.access.credentials.ServerCredentials;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.RulePaths;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.Selector;
import dev.trimtab.core.target.TargetLabels;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.feature.alarms.compliance.ComplianceRule;
import dev.trimtab.feature.alarms.list.AlarmTree;
import dev.trimtab.feature.alarms.list.Selection;
import dev.trimtab.feature.alarms.list.Shelf;
import dev.trimtab.feature.alarms.route.DeliveryException;
import dev.trimtab.feature.alarms.route.Route;
import dev.trimtab.feature.alarms.source.AlarmRule;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Refuses a new or changed rule, shelf or route that could never work. A target or model that is not there is no reason: it may have been
 * removed since, and an undo or a recovery must still bring the entry back. {@link SettingsAlarms} tells of those.
 */
record SettingsCheck(
        SystemSection<AlarmSettings> section,
        Models models,
        Authorizer authorizer,
        ServerCredentials credentials,
        Supplier<Set<String>> types)
        implements AdmissionCheck {
    @Override
    public Check place() {
        return Check.SETTINGS;
    }

    @Override
    public List<RulePaths> rules(@Nullable NormalizedNode system) {
        return section.in(system).in(labels(system)).rules().stream()
                .map(rule -> new RulePaths(
                        "alarm rule " + rule.name(),
                        entry("rule", rule.name()),
                        Set.of(rule.leaves().path()),
                        RulePaths.Use.SHOWS,
                        rule::isFor))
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
        BiConsumer<Path, String> refuse =
                (entry, problem) -> violations.add(new Violation(entry, "alarms", null, problem, null));
        for (AlarmRule rule : added(before.rules(), after.rules())) {
            problem(rule).ifPresent(problem -> refuse.accept(entry("rule", rule.name()), problem));
        }
        for (ComplianceRule rule : added(before.compliance(), after.compliance())) {
            rule.problem(modelsOf(rule, write)).ifPresent(problem -> refuse.accept(rule.entry(), problem));
        }
        for (Shelf shelf : added(before.shelves(), after.shelves())) {
            problems(shelf, write).forEach(problem -> refuse.accept(entry("shelf", shelf.name()), problem));
        }
        for (Route route : before.routes().equals(after.routes())
                ? List.<Route>of()
                : after.routes().routes()) {
            try {
                route.address(after.routes().hosts());
            } catch (DeliveryException e) {
                refuse.accept(route.path(), String.valueOf(e.getMessage()));
            }
        }
        for (Route route : isByClient(write) ? after.routes().routes() : List.<Route>of()) {
            route.problem(credentialsIn(write.systemAfter()))
                    .filter(_ -> !before.routes().routes().contains(route)
                            || route.problem(credentialsIn(write.system())).isEmpty())
                    .ifPresent(problem -> refuse.accept(route.path(), problem));
        }
        Map<Path, Selection> known = before.selections();
        after.selections().forEach((entry, selection) -> {
            if (!selection.equals(known.get(entry))) {
                selectorProblem(selection.selector(), write)
                        .ifPresent(problem -> refuse.accept(entry.child("selector"), problem));
            }
        });
        return Verdict.ofSettings(violations);
    }

    /** Returns the rule's models, but only if a client writes the rule itself and all of them are loaded. */
    private Stream<LoadedModel> modelsOf(ComplianceRule rule, Write write) {
        List<Optional<LoadedModel>> all = rule.in(labels(write.systemAfter())).selection().targets().stream()
                .map(TargetId::new)
                .filter(target -> authorizer
                        .decide(write.command().principal(), Action.READ, target)
                        .allowsAnything())
                .map(write::model)
                .distinct()
                .toList();
        return isByClient(write) && all.stream().allMatch(Optional::isPresent)
                ? all.stream().flatMap(Optional::stream)
                : Stream.empty();
    }

    private CredentialSource credentialsIn(@Nullable NormalizedNode system) {
        return name -> credentials.named(name, system);
    }

    private static boolean isByClient(Write write) {
        return write.source().is(Trait.INTERACTIVE) && !write.source().is(Trait.UNDO);
    }

    private TargetLabels labels(@Nullable NormalizedNode system) {
        return new TargetLabels(models.system().model(), system);
    }

    /** Only a client's own write has to match something, so that an undo or a repository can bring the entry back. */
    private Optional<String> selectorProblem(String text, Write write) {
        try {
            boolean matches = labels(write.systemAfter())
                    .matching(Selector.parse(text))
                    .anyMatch(target -> authorizer
                            .decide(write.command().principal(), Action.READ, target)
                            .allowsAnything());
            return matches || !isByClient(write)
                    ? Optional.empty()
                    : Optional.of("selector '" + text + "' matches no target that you may read");
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.Malformed malformed) {
                return Optional.of(malformed.message());
            }
            throw e;
        }
    }

    private static <T> List<T> added(List<T> before, List<T> after) {
        return after.stream().filter(one -> !before.contains(one)).toList();
    }

    private List<LoadedModel> versions(String model) {
        return Stream.concat(models.all().stream(), Stream.of(models.system()))
                .filter(one -> one.id().name().equals(model))
                .map(ServedModel::model)
                .toList();
    }

    private Optional<String> problem(AlarmRule rule) {
        List<LoadedModel> versions = versions(rule.model());
        if (versions.isEmpty()
                || versions.stream()
                        .anyMatch(model -> rule.leaf(model)
                                .filter(leaf -> !leaf.isSecret() && !leaf.isInSecretList())
                                .isPresent())) {
            return Optional.empty();
        }
        String leaf = rule.raises().needsNumbers()
                ? "number"
                : "leaf that can be '" + rule.raises().operand() + "'";
        return Optional.of(
                "no version of the model " + rule.model() + " has a config false " + leaf + " at " + rule.leaves());
    }

    private Stream<String> problems(Shelf shelf, Write write) {
        return Streams.concat(
                Shelf.NO_TIME.equals(shelf.until())
                        ? Stream.of("its 'until' is no date and time of the calendar")
                        : Stream.empty(),
                Sets.difference(shelf.types(), types.get()).stream()
                        .map(type ->
                                "there is no alarm type " + type + "; there are " + String.join(", ", types.get())),
                shelf.resources().stream().flatMap(resource -> problem(resource, write).stream()));
    }

    private Optional<String> problem(String text, Write write) {
        try {
            Resource resource = Resource.parse(text);
            var nodes = new RulePattern(resource.path());
            boolean isUnknown = write.model(resource.target())
                    .filter(model -> nodes.node(model).isEmpty())
                    .filter(model -> versions(model.id().name()).stream()
                            .allMatch(version -> nodes.node(version).isEmpty()))
                    .isPresent();
            return isUnknown || resource.path().hasWildcard()
                    ? Optional.of(resource.place() + " is no node of " + resource.target()
                            + "; write it without modules and wildcards")
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(text + " is no resource: " + e.getMessage());
        }
    }

    static Path entry(String list, String name) {
        return AlarmTree.ALARMS.child(new PathElement(list, Map.of("name", name)));
    }
}
