package dev.trimtab.feature.machines;

import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.feature.machines.Installation.Phase;
import java.util.List;

/** Machines whose installation has not led to a report. */
record OverdueAlarms(Installations installations) implements AlarmSource {
    private static final AlarmType OVERDUE = new AlarmType(
            "machine-overdue",
            "Check the machine's console. Then mark it ready, or cancel the installation and request another.");

    @Override
    public String name() {
        return "machines";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(OVERDUE);
    }

    @Override
    public void check(Findings findings) {
        findings.keep(id -> !installations.knows(id.target()));
        installations
                .all()
                .filter(one -> one.getValue().phase() == Phase.OVERDUE)
                .forEach(one -> findings.raise(new Finding(
                        OVERDUE.at(one.getKey()), Severity.MAJOR, one.getValue().message())));
    }

    @Override
    public boolean isIdle() {
        return installations.hasNoTargets();
    }
}
