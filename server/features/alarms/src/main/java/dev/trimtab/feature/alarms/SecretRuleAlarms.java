package dev.trimtab.feature.alarms;

import dev.trimtab.core.admission.AdmissionChain;
import dev.trimtab.core.admission.RulePaths;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.feature.alarms.compliance.ComplianceRule;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rules, dials and loops whose leaf has been marked as secret since they were stored. They go on, and tell something about it. */
final class SecretRuleAlarms implements AlarmSource {
    private static final AlarmType ON_SECRET = new AlarmType(
            "rule-on-secret",
            "Remove the setting. If the leaf is no secret, run 'trimtab models secrets MODEL --public PATH'.");

    private final Targets targets;
    private final AdmissionChain admission;
    private final Supplier<List<ComplianceRule>> compliance;
    private @Nullable Revision checked;
    private List<Finding> found = List.of();

    SecretRuleAlarms(Targets targets, AdmissionChain admission, Supplier<List<ComplianceRule>> compliance) {
        this.compliance = compliance;
        this.targets = targets;
        this.admission = admission;
    }

    @Override
    public String name() {
        return "rules on secrets";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(ON_SECRET);
    }

    @Override
    public void check(Findings findings) {
        if (!targets.loading().isEmpty()) {
            findings.keep(_ -> true);
            return;
        }
        TargetSnapshot system = targets.require(TargetId.SYSTEM).snapshot();
        if (!system.revision().equals(checked)) {
            found = Stream.concat(
                            admission.rules(system.root()).stream()
                                    .filter(RulePaths::readsValues)
                                    .flatMap(rule -> finding(rule).stream()),
                            compliance.get().stream().flatMap(rule -> finding(rule).stream()))
                    .toList();
            checked = system.revision();
        }
        found.forEach(findings::raise);
    }

    private Optional<Finding> finding(ComplianceRule rule) {
        return targets.all().stream()
                .filter(view -> view.model().root().hasMarks()
                        && rule.selection()
                                .targets()
                                .contains(view.snapshot().target().value()))
                .map(TargetView::model)
                .distinct()
                .filter(rule::usesSecretOf)
                .findAny()
                .map(_ -> new Finding(
                        ON_SECRET.at(Resource.of(TargetId.SYSTEM, rule.entry())),
                        Severity.WARNING,
                        "A secret is used by the compliance rule " + rule.name()));
    }

    private Optional<Finding> finding(RulePaths rule) {
        return targets.all().stream()
                .filter(view -> view.model().root().hasMarks()
                        && rule.isFor()
                                .test(view.snapshot().target(), view.model().id()))
                .map(TargetView::model)
                .distinct()
                .flatMap(model -> rule.paths().stream().flatMap(path -> model.root().descendant(path).stream()))
                .filter(leaf -> leaf.isMarked() || leaf.isInSecretList())
                .map(SchemaNode::toString)
                .sorted()
                .findFirst()
                .map(leaf -> new Finding(
                        ON_SECRET.at(Resource.of(TargetId.SYSTEM, rule.entry()), rule.name()),
                        Severity.WARNING,
                        "The secret " + leaf + " is used by " + (rule.name().startsWith("a ") ? "" : "the ")
                                + rule.name()));
    }

    @Override
    public boolean isIdle() {
        return targets.loading().isEmpty();
    }
}
