package dev.trimtab.feature.rollouts;

import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.plugin.lifecycle.LifecyclePlugin;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Stored Helm values that have a secret, and are not given as secrets. They are delivered as plain text. */
final class OpenValueAlarms implements AlarmSource {
    private static final AlarmType IN_VALUES = new AlarmType(
            "secret-in-values",
            "Give each of them in the list value, as secret or secret-json, and change the secrets.");
    private static final int NAMED_MAX = 3;

    private final Targets targets;
    private Map<TargetId, Checked> checked = Map.of();

    private record Checked(Revision revision, List<Path> leaves) {}

    OpenValueAlarms(Targets targets) {
        this.targets = targets;
    }

    @Override
    public String name() {
        return "secrets in Helm values";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(IN_VALUES);
    }

    @Override
    public void check(Findings findings) {
        Map<TargetId, Checked> now = new HashMap<>();
        for (TargetView view : targets.ofModel(LifecyclePlugin.ID.name())) {
            TargetSnapshot target = view.snapshot();
            Checked last = checked.get(target.target());
            Checked found = last != null && last.revision().equals(target.revision()) ? last : check(target);
            now.put(target.target(), found);
            if (!found.leaves().isEmpty()) {
                findings.raise(
                        new Finding(IN_VALUES.at(Resource.of(target.target())), Severity.MAJOR, text(found.leaves())));
            }
        }
        checked = now;
    }

    private static Checked check(TargetSnapshot target) {
        return new Checked(
                target.revision(),
                SecretLeaves.in(Instance.root(target.model()), target.root()).stream()
                        .map(leaf -> leaf.instance())
                        .filter(leaf -> leaf.schema().hasContent())
                        .map(Instance::path)
                        .toList());
    }

    private static String text(List<Path> leaves) {
        return "Helm values have a secret as plain text: "
                + leaves.stream().map(Path::toString).sorted().limit(NAMED_MAX).collect(Collectors.joining(", "))
                + (leaves.size() > NAMED_MAX ? ", and " + (leaves.size() - NAMED_MAX) + " more" : "");
    }

    @Override
    public boolean isIdle() {
        return true;
    }
}
