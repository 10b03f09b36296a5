package dev.trimtab.feature.alarms;

import dev.trimtab.api.platform.Faults;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.feature.alarms.compliance.ComplianceRule;
import dev.trimtab.feature.alarms.list.Alarm;
import dev.trimtab.feature.alarms.list.AlarmList;
import dev.trimtab.feature.alarms.list.Sources;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.list.RowQuestion;
import dev.trimtab.queries.search.Found;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The open alarms of targets that are worse than a warning, and their violations of compliance rules. */
record TargetFaults(Targets targets, AlarmList list, Sources sources, Set<String> types, List<ComplianceRule> rules)
        implements Faults {
    @Override
    public Found at(Set<TargetId> some) {
        List<Fault> faults = new ArrayList<>();
        for (Alarm alarm : list.all()) {
            AlarmId id = alarm.id();
            if (some.contains(id.target())
                    && alarm.needsSomebody()
                    && alarm.severity().isAbove(Severity.WARNING)) {
                faults.add(new Fault(
                        id.target(),
                        id.resource().path().toString(),
                        id.type(),
                        id.qualifier(),
                        alarm.severity().word(),
                        null));
            }
        }
        rules.forEach(rule -> faults.addAll(violations(rule, some)));
        return new Found(faults, sources.unchecked().isEmpty());
    }

    @Override
    public boolean has(String name) {
        return types.contains(name)
                || rules.stream().anyMatch(rule -> rule.name().equals(name));
    }

    /** The rule's own check runs in the background, and may not have seen the last change yet. */
    private List<Fault> violations(ComplianceRule rule, Set<TargetId> some) {
        var question = RowQuestion.ofRule(rule.path(), rule.filter(), "");
        return some.stream()
                .filter(target -> rule.selection().targets().contains(target.value()))
                .flatMap(target -> targets.findLoaded(target).stream())
                .flatMap(view -> question.ask(new VisibleTarget(view, Visibility.MASKED)).rows().stream()
                        .map(row -> new Fault(
                                view.snapshot().target(), row.path(), rule.name(), "", "violated", rule.entry())))
                .toList();
    }
}
