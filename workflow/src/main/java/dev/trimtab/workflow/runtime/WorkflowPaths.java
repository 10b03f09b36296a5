package dev.trimtab.workflow.runtime;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.RulePaths;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.model.Path;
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

/** Tells the check of migrations which paths the enabled workflows name. Refuses nothing by itself. Thread-safe. */
record WorkflowPaths(Definitions definitions) implements AdmissionCheck {
    private static final String ANY = "*";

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

    private void add(DataNode entry, List<RulePaths> rules) {
        Map<String, Set<Path>> byTarget = new TreeMap<>();
        for (Definition.Named place : places(entry.text("definition"))) {
            try {
                byTarget.computeIfAbsent(Objects.requireNonNullElse(place.target(), ANY), _ -> new HashSet<>())
                        .add(Path.parse(place.path()));
            } catch (IllegalArgumentException _) {
                // It names no node in any version.
            }
        }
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
