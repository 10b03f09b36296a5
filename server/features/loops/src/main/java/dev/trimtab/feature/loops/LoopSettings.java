package dev.trimtab.feature.loops;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.RulePaths;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Checks the settings of loops when they change, and tells their paths. */
record LoopSettings(SystemSection<SortedMap<String, Loop>> section) implements AdmissionCheck {
    @Override
    public Check place() {
        return Check.SETTINGS;
    }

    @Override
    public Verdict check(Write write) {
        return write.changesSystem()
                ? LoopValidation.check(section.in(write.system()), section.in(write.systemAfter()), write::model)
                : Verdict.ALLOW;
    }

    @Override
    public List<RulePaths> rules(@Nullable NormalizedNode system) {
        List<RulePaths> rules = new ArrayList<>();
        for (Loop loop : section.in(system).values()) {
            loop.rules().forEach(rule -> rules.add(paths(loop, "rule " + rule.name(), rule.leaves(), loop.targets())));
            loop.stops()
                    .forEach(stop -> rules.add(paths(
                            loop,
                            "condition " + stop.name(),
                            stop.leaves(),
                            stop.target() == null ? loop.targets() : Set.of(stop.target()))));
        }
        return rules;
    }

    private static RulePaths paths(Loop loop, String name, RulePattern leaves, Set<TargetId> targets) {
        return new RulePaths(
                name + " of loop " + loop.name(),
                loop.path(),
                Set.of(leaves.path()),
                RulePaths.Use.GUARDS_VALUES,
                (target, _) -> targets.contains(target));
    }
}
