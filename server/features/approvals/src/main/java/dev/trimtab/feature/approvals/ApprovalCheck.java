package dev.trimtab.feature.approvals;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Call;
import dev.trimtab.core.admission.RulePaths;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changerequest.Difference;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Finds the rules that a change falls under, and has it approved. */
record ApprovalCheck(
        SystemSection<List<ApprovalRule>> section,
        Targets targets,
        Authorizer authorizer,
        ChangeRequests changeRequests)
        implements AdmissionCheck {
    @Override
    public Check place() {
        return Check.APPROVAL;
    }

    @Override
    public Verdict check(Write write) {
        List<ApprovalRule> rules = section.in(write.system());
        if (write.approvals().isEmpty() && (rules.isEmpty() || !isNear(write.named(), rules))) {
            return Verdict.ALLOW;
        }
        Difference difference = Difference.of(write, authorizer);
        SortedMap<String, Set<String>> needed = new TreeMap<>();
        Map<TargetId, Set<String>> concerned = new TreeMap<>();
        for (TargetId target : difference.targets()) {
            rules.stream().filter(rule -> isAt(difference, rule, target)).forEach(rule -> {
                needed.put(rule.name(), rule.groups());
                concerned.computeIfAbsent(target, _ -> new TreeSet<>()).add(rule.name());
            });
        }
        for (Write.Approval asked : write.approvals()) {
            // Groups are never merged under one name, since a member of any of them would do.
            String name = needed.getOrDefault(asked.rule(), asked.groups()).equals(asked.groups())
                    ? asked.rule()
                    : asked.rule() + " " + new TreeSet<>(asked.groups());
            needed.put(name, asked.groups());
            concerned.computeIfAbsent(asked.target(), _ -> new TreeSet<>()).add(name);
        }
        return needed.isEmpty()
                ? Verdict.ALLOW
                : changeRequests.gate().admit(write, difference.sorted(write), needed, concerned);
    }

    @Override
    public Runnable admit(Call call) {
        SortedMap<String, Set<String>> needed = new TreeMap<>();
        Call.Place written = call.written();
        section.in(targets).stream()
                .filter(rule -> rule.concernsCall(call.target(), call.action())
                        || (written != null && rule.concerns(written.target(), written.path())))
                .forEach(rule -> needed.put(rule.name(), rule.groups()));
        return needed.isEmpty() ? () -> {} : changeRequests.gate().admit(call, needed);
    }

    private static boolean isNear(Set<TargetId> named, List<ApprovalRule> rules) {
        return named.stream()
                .anyMatch(target ->
                        rules.stream().anyMatch(rule -> !rule.places(target).isEmpty()));
    }

    private static boolean isAt(Difference difference, ApprovalRule rule, TargetId target) {
        TargetChange change = difference.changes().get(target);
        return (change != null && rule.concerns(target, change))
                || difference.guesses().getOrDefault(target, List.of()).stream()
                        .anyMatch(path -> rule.concerns(target, path));
    }

    @Override
    public List<RulePaths> rules(@Nullable NormalizedNode system) {
        return section.in(system).stream()
                .map(rule -> new RulePaths(
                        "approval rule " + rule.name(),
                        rule.entry(),
                        Set.copyOf(rule.paths()),
                        (target, _) -> !rule.places(target).isEmpty()))
                .toList();
    }
}
