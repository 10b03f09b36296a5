package dev.trimtab.feature.alarms.source;

import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.KeysWithSecrets;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Stored entries with a secret in a key that nobody has marked. New ones are refused, so a target without any is checked once. */
public final class SecretKeyAlarms implements AlarmSource {
    private static final AlarmType IN_KEY = new AlarmType(
            "secret-in-key", "Mark the key with 'trimtab models secrets MODEL --secret PATH', and change the secret.");

    private final Targets targets;
    private final Map<TargetId, Checked> withKeys = new HashMap<>();
    private boolean hasSeenAll;

    private record Checked(List<Revision> revisions, List<String> keys) {}

    public SecretKeyAlarms(Targets targets) {
        this.targets = targets;
    }

    @Override
    public String name() {
        return "secrets in keys";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(IN_KEY);
    }

    @Override
    public void check(Findings findings) {
        if (!targets.loading().isEmpty()) {
            findings.keep(_ -> true);
            return;
        }
        if (!hasSeenAll) {
            targets.all().forEach(view -> check(view.snapshot()));
            hasSeenAll = true;
        }
        for (TargetId target : List.copyOf(withKeys.keySet())) {
            targets.findLoaded(target).ifPresentOrElse(view -> check(view.snapshot()), () -> withKeys.remove(target));
        }
        withKeys.forEach((target, found) -> findings.raise(new Finding(
                IN_KEY.at(Resource.of(target)),
                Severity.MAJOR,
                "Every reader sees a secret in the key " + String.join(", ", found.keys()))));
    }

    /** The revision of {@code system} stands for the marks. */
    private void check(TargetSnapshot target) {
        List<Revision> revisions = List.of(
                target.revision(), targets.require(TargetId.SYSTEM).snapshot().revision());
        withKeys.compute(target.target(), (_, last) -> {
            if (last != null && last.revisions().equals(revisions)) {
                return last;
            }
            List<String> keys = KeysWithSecrets.stored(target.model(), target.root());
            return keys.isEmpty() ? null : new Checked(revisions, keys);
        });
    }

    @Override
    public boolean isIdle() {
        return hasSeenAll;
    }
}
