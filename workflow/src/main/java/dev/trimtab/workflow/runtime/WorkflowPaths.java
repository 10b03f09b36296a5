package dev.trimtab.workflow.runtime;

import com.google.common.collect.Sets;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.RulePaths;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import dev.trimtab.workflow.Definition;
import dev.trimtab.workflow.FaultyDefinitionException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Tells the check of migrations which paths the enabled workflows and the unfinished instances name. Refuses nothing by itself. Thread-safe. */
record WorkflowPaths(Definitions definitions, Instances instances) implements AdmissionCheck {
    private static final String ANY = "*";
    private static final int WARNINGS_MAX = 20;

    @Override
    public Check place() {
        return Check.RULE_PATHS;
    }

    @Override
    public Verdict check(Write write) {
        return Verdict.ALLOW;
    }

    /** Only the newest enabled version of a workflow is started. */
    @Override
    public List<RulePaths> rules(@Nullable NormalizedNode system) {
        Set<String> names = new HashSet<>();
        List<RulePaths> rules = new ArrayList<>();
        new DataNode(system)
                .at("system", "workflows").entries("workflow").stream()
                        .filter(entry -> !entry.text("enabled").equals("false"))
                        .sorted(Comparator.comparing(
                                (DataNode entry) -> entry.text("version"), Definitions.VERSIONS.reversed()))
                        .filter(entry -> names.add(entry.text("name")))
                        .forEach(entry -> add(entry, rules));
        return rules;
    }

    /** An instance keeps the version of its workflow, so it would fail at the old path. An undo may be what it waits for. */
    @Override
    public List<Violation> brokenBy(Write write, Set<TargetId> migrated) {
        List<Violation> violations = new ArrayList<>();
        for (TargetId target : write.command().is(Trait.UNDO) ? Set.<TargetId>of() : migrated) {
            LoadedModel from =
                    write.targets().findLoaded(target).map(TargetView::model).orElse(null);
            LoadedModel to = write.model(target).orElse(null);
            if (from == null || to == null) {
                continue;
            }
            unfinished()
                    .filter(instance -> !isAuthorOf(write, instance))
                    .forEach(instance -> RulePaths.onlyIn(from, to, named(instance, target)).stream()
                            .limit(1)
                            .forEach(path -> violations.add(new Violation(
                                    Workflow.entry(instance.workflow(), instance.version()),
                                    "rule-path",
                                    path.toString(),
                                    "instance " + instance.id() + " of workflow " + instance.workflow()
                                            + " has not ended, and names " + path + ", which target " + target
                                            + " would not have in " + to.id() + "; let it end first, or cancel it",
                                    "rule-without-effect"))));
        }
        return violations;
    }

    private static boolean isAuthorOf(Write write, Instance instance) {
        return InstanceExecutor.instanceOf(write.command().terms().idempotencyKey())
                .equals(instance.id());
    }

    @Override
    public List<String> disturbedBy(Principal reader, TargetSnapshot target, LoadedModel next) {
        return unfinished()
                .filter(instance -> isAbout(instance, target.target()))
                .limit(WARNINGS_MAX)
                .map(instance -> "Instance " + instance.id() + " of workflow " + instance.workflow()
                        + " has not ended, and is about this target. It fails if it computes a path that "
                        + next.id() + " lacks.")
                .toList();
    }

    private Stream<Instance> unfinished() {
        return instances.all().stream().map(Instances.Kept::instance).filter(instance -> instance.ended() == null);
    }

    /** The fixed paths of an instance at a target. One whose target is computed counts unless the instance is about another target. */
    private Set<Path> named(Instance instance, TargetId target) {
        Map<String, Set<Path>> byTarget = byTarget(definitions
                .find(instance.workflow(), instance.version())
                .map(workflow -> workflow.definition().places())
                .orElse(List.of()));
        return Sets.union(
                byTarget.getOrDefault(target.value(), Set.of()),
                isAbout(instance, target) || !instance.state().input().has("target")
                        ? byTarget.getOrDefault(ANY, Set.of())
                        : Set.of());
    }

    private static boolean isAbout(Instance instance, TargetId target) {
        return instance.state().input().toString().contains('"' + target.value() + '"');
    }

    private static Map<String, Set<Path>> byTarget(List<Definition.Named> places) {
        Map<String, Set<Path>> byTarget = new TreeMap<>();
        for (Definition.Named place : places) {
            try {
                byTarget.computeIfAbsent(Objects.requireNonNullElse(place.target(), ANY), _ -> new HashSet<>())
                        .add(Path.parse(place.path()));
            } catch (IllegalArgumentException _) {
                // It names no node in any version.
            }
        }
        return byTarget;
    }

    private void add(DataNode entry, List<RulePaths> rules) {
        Map<String, Set<Path>> byTarget = byTarget(places(entry.text("definition")));
        String name = entry.text("name");
        byTarget.forEach((named, paths) -> rules.add(new RulePaths(
                Workflow.subject(name) + (named.equals(ANY) ? "" : " for " + named),
                Workflow.entry(name, entry.text("version")),
                paths,
                RulePaths.Use.NAMES,
                (target, _) -> named.equals(ANY) || named.equals(target.value()))));
    }

    private List<Definition.Named> places(String yaml) {
        try {
            Definition definition = definitions.parse(yaml);
            return Stream.concat(
                            definition.places().stream(),
                            definition.triggers().stream()
                                    .map(filter -> new Definition.Named(
                                            0,
                                            filter.place().target(),
                                            filter.place().path())))
                    .toList();
        } catch (FaultyDefinitionException _) {
            return List.of(); // it does not run
        }
    }
}
