package dev.trimtab.feature.alarms.source;

import com.google.common.base.Suppliers;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.Backends;
import dev.trimtab.southbound.backend.Remark;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Values that an adapter does not send, or that a system enforces otherwise. */
public record EffectAlarms(Targets targets, Backends backends) implements AlarmSource {
    private static final AlarmType NOT_IN_EFFECT = new AlarmType(
            "not-in-effect",
            "Change or delete the values that the backend's page lists. Close the alarm if they are meant so.");
    private static final AlarmType AWAITS_ATTACH = new AlarmType(
            "awaits-attach",
            "The configuration needs no change. Have the devices attach again, for example by a restart, and close this alarm.");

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

        Set<TargetId> unknown = new HashSet<>();
        for (TargetView view : targets.all()) {
            TargetId target = view.snapshot().target();
            if (targets.backends(target).isEmpty()) {
                continue;
            }
            List<Remark> remarks = backends.notInEffect(target).orElse(List.of());

            // What is refused has an alarm of its own. A reason names no values, and so tells no reader too much.
            remarks.stream()
                    .filter(one -> !one.status().equals("refused"))
                    .collect(Collectors.groupingBy(one -> one.awaitsAttach() ? AWAITS_ATTACH : NOT_IN_EFFECT))
                    .forEach((type, some) -> findings.raise(finding(type, target, some)));
            if (backends.notInEffect(target).isEmpty()) {
                unknown.add(target);
            }
        }
        Supplier<Map<String, DataNode>> states = Suppliers.memoize(() -> BackendAlarms.states(targets));
        findings.keep(id -> unknown.contains(id.target())
                && Set.of("", "pending", "unreachable")
                        .contains(states.get()
                                .getOrDefault(id.target().value(), DataNode.MISSING)
                                .text("sync")));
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
}
