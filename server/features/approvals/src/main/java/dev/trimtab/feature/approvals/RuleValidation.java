package dev.trimtab.feature.approvals;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.SystemModel;
import dev.trimtab.core.target.catalog.DenyCheck;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Whoever writes a rule believes that something is protected, so a new path must be in a model of its targets. Beside such a path, a rule may have those of other versions, for a migration. */
record RuleValidation(SystemSection<List<ApprovalRule>> section, Models models, Predicate<String> hasMembers)
        implements AdmissionCheck {
    @Override
    public Check place() {
        return Check.SETTINGS;
    }

    @Override
    public Verdict check(Write write) {
        if (!write.changesSystem()) {
            return Verdict.ALLOW;
        }
        List<ApprovalRule> before = section.in(write.system());
        List<Violation> violations = new ArrayList<>();
        for (ApprovalRule rule : section.in(write.systemAfter())) {
            boolean protects = rule.paths().stream().anyMatch(path -> isIn(modelsOf(rule, write), path));
            for (Path path : before.contains(rule) ? List.<Path>of() : rule.paths()) {
                if (!isIn(protects ? modelsOf(rule, write).flatMap(this::versions) : modelsOf(rule, write), path)) {
                    violations.add(new Violation(
                            rule.entry().child("path"),
                            "approval",
                            path.toString(),
                            "'" + path
                                    + "' matches nothing in the models of the rule's targets; check its names and keys",
                            "rule-without-effect"));
                }
            }
        }
        return Verdict.ofSettings(violations);
    }

    @Override
    public Map<Path, String> warnings(@Nullable NormalizedNode system) {
        Map<Path, String> warnings = new LinkedHashMap<>();
        for (ApprovalRule rule : section.in(system)) {
            String empty =
                    rule.groups().stream().filter(hasMembers.negate()).sorted().collect(Collectors.joining(" or "));
            if (!empty.isEmpty()) {
                warnings.put(
                        rule.entry(),
                        "Nobody is known in " + empty + ", who would approve under the rule " + rule.name()
                                + ". Add a member first, unless your identity provider has one: changing the rule needs an approval too.");
            }
        }
        return warnings;
    }

    private static boolean isIn(Stream<LoadedModel> some, Path path) {
        return some.flatMap(model -> DenyCheck.matches(model.root(), path.elements()))
                .findAny()
                .isPresent();
    }

    private Stream<LoadedModel> versions(LoadedModel model) {
        return Stream.concat(
                Stream.of(model),
                models.all().stream()
                        .filter(other -> other.id().name().equals(model.id().name()))
                        .map(ServedModel::model));
    }

    /** Every model, where the targets are not all known yet. */
    private Stream<LoadedModel> modelsOf(ApprovalRule rule, Write write) {
        List<Optional<LoadedModel>> named = rule.targets().stream()
                .map(target -> write.model(new TargetId(target)))
                .toList();
        boolean isOpen = rule.isForAllTargets() || named.contains(Optional.<LoadedModel>empty());
        return Stream.concat(
                        named.stream().flatMap(Optional::stream),
                        models.all().stream()
                                .filter(model -> isOpen && !model.id().equals(SystemModel.ID))
                                .map(ServedModel::model))
                .distinct();
    }
}
