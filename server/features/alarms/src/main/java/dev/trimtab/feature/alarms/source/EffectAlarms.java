package dev.trimtab.feature.alarms.source;

import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.Backends;
import dev.trimtab.southbound.backend.Remark;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Values that an adapter does not send, or that a system enforces otherwise. */
public final class EffectAlarms implements AlarmSource {
    private static final AlarmType NOT_IN_EFFECT = new AlarmType(
            "not-in-effect",
            "Change or delete the values that the backend's page lists. Close the alarm if they are meant so.");
    private static final AlarmType AWAITS_ATTACH = new AlarmType(
            "awaits-attach",
            "The configuration needs no change. Have the devices attach again, for example by a restart, and close this alarm.");

    private final Targets targets;
    private final Backends backends;
    private final TargetsWithStatus partly;

    public EffectAlarms(Targets targets, Backends backends) {
        this.targets = targets;
        this.backends = backends;
        this.partly = new TargetsWithStatus(targets, "partly-in-effect");
    }

    @Override
    public String name() {
        return "values in effect";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(NOT_IN_EFFECT, AWAITS_ATTACH);
    }

    @Override
    public void check(Findings findings) {
        partly.get()
                .forEach(
                        target -> remarks(target).forEach((type, some) -> findings.raise(finding(type, target, some))));
        findings.keep(id -> isUnknown(id.target()));
        // The status is shown a moment after the adapter has answered.
        findings.keep(id -> remarks(id.target()).keySet().stream()
                .anyMatch(type -> type.name().equals(id.type())));
    }

    /** What is refused has an alarm of its own. A reason names no values, and so tells no reader too much. */
    private Map<AlarmType, List<Remark>> remarks(TargetId target) {
        return backends.notInEffect(target).orElse(List.of()).stream()
                .filter(one -> !one.status().equals("refused"))
                .collect(Collectors.groupingBy(one -> one.awaitsAttach() ? AWAITS_ATTACH : NOT_IN_EFFECT));
    }

    private boolean isUnknown(TargetId target) {
        return !targets.backends(target).isEmpty()
                && backends.notInEffect(target).isEmpty()
                && Set.of("", "pending", "unreachable")
                        .contains(BackendAlarms.status(targets, target).text("sync"));
    }

    private static Finding finding(AlarmType type, TargetId target, List<Remark> remarks) {
        String text = remarks.size() == 1
                ? "A value of " + target + " is not in effect as it is written. "
                : remarks.size() + " values of " + target + " are not in effect as they are written. The first: ";
        return new Finding(
                        type.at(Resource.of(target)),
                        Severity.WARNING,
                        text + remarks.getFirst().reason())
                .mendedAt(BackendAlarms.page(target));
    }

    @Override
    public boolean isIdle() {
        return partly.get().isEmpty();
    }
}
