package dev.trimtab.feature.alarms.source;

import dev.trimtab.core.feed.TargetChanges.Aspect;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Remark;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.state.Sync;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Entries that an adapter refuses, and values that it does not send, or that a system enforces otherwise. */
public final class EffectAlarms implements AlarmSource {
    private static final AlarmType NOT_IN_EFFECT = new AlarmType(
            "not-in-effect",
            "The backend's page lists these settings. Change or delete them, or close the alarm if you accept the difference.");
    private static final AlarmType AWAITS_ATTACH = new AlarmType(
            "awaits-attach",
            "The configuration needs no change. Have the devices attach again, for example by a restart. If the core does not say who is attached, close this alarm then.");

    static final AlarmType ENTRY_REFUSED =
            new AlarmType("entry-refused", "Correct the entry, or delete it. The other entries are not affected.");

    private static final int REFUSED_MAX = 1000;
    private static final String AETHER = "aether";

    private final Targets targets;
    private final Backends backends;
    private final TargetsWithStatus partly;
    private final TargetFindings outdated;

    public EffectAlarms(Targets targets, Backends backends) {
        this.targets = targets;
        this.backends = backends;
        this.outdated = new TargetFindings(targets, Aspect.STATE);
        this.partly = new TargetsWithStatus(
                targets,
                target -> !backends.notInEffect(target).orElse(List.of()).isEmpty());
    }

    @Override
    public String name() {
        return "values in effect";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(NOT_IN_EFFECT, AWAITS_ATTACH, ENTRY_REFUSED);
    }

    @Override
    public void check(Findings findings) {
        partly.get()
                .forEach(
                        target -> remarks(target).forEach((type, some) -> findings.raise(finding(type, target, some))));
        partly.get().forEach(target -> refusedEntries(target, findings));
        outdated.check("", this::checkSessions, findings);
        findings.keep(id -> isUnknown(id.target()));
        // The status is shown a moment after the adapter has answered.
        findings.keep(id -> id.resource().equals(Resource.of(id.target()))
                && remarks(id.target()).keySet().stream()
                        .anyMatch(type -> type.name().equals(id.type())));
    }

    /** These alarms are at the entries, so that their owners may read them. */
    private void refusedEntries(TargetId target, Findings findings) {
        targets.findLoaded(target)
                .ifPresent(view -> backends.notInEffect(target).orElse(List.of()).stream()
                        .filter(remark -> remark.isWorded()
                                && !SecretKeys.areIn(view.model().root(), remark.path()))
                        .limit(REFUSED_MAX)
                        .forEach(remark -> findings.raise(new Finding(
                                ENTRY_REFUSED.at(Resource.of(target, remark.path())),
                                Severity.MINOR,
                                view.snapshot()
                                        .masked(remark.path() + " of " + target + " is refused: "
                                                + remark.message().words())))));
    }

    /** A site whose core tells of its sessions has the alarm until the last outdated one ends, whatever the last change was. */
    private void checkSessions(TargetView view, Findings findings) {
        if (!view.model().id().name().equals(AETHER)) {
            return;
        }
        TargetId target = view.snapshot().target();
        DataNode state = DataNode.root(view, Content.STATE);
        for (String site :
                DataNode.root(view, Content.CONFIG).entries("site", "site-id").keySet()) {
            AlarmId id =
                    AWAITS_ATTACH.at(Resource.of(target, Path.of(new PathElement("site", Map.of("site-id", site)))));
            DataNode sessions = state.entry("site", "site-id", site).at("sessions");
            long count = sessions.number("outdated");
            if (count > 0) {
                findings.raise(
                        new Finding(
                                id,
                                Severity.WARNING,
                                (count == 1 ? "One device" : count + " devices") + " at site " + site + " of " + target
                                        + (count == 1 ? " still has" : " still have")
                                        + " the rates or rules from before a change. A device gets new ones when it attaches again."));
            } else if (!sessions.exists() && !targets.backends(target).isEmpty() && findings.isRaised(id)) {
                findings.keep(id::equals);
            }
        }
    }

    /** Whether the state of a site says what has become of the sessions that a remark is about. */
    private boolean isReported(TargetId target, Remark remark) {
        String site = remark.path().isRoot()
                ? null
                : remark.path().elements().getFirst().keys().get("site-id");
        return remark.awaitsAttach()
                && site != null
                && targets.findLoaded(target)
                        .filter(view -> DataNode.root(view, Content.STATE)
                                .entry("site", "site-id", site)
                                .at("sessions")
                                .exists())
                        .isPresent();
    }

    /** What is refused has an alarm of its own. A reason names no values, and so tells no reader too much. */
    private Map<AlarmType, List<Remark>> remarks(TargetId target) {
        return backends.notInEffect(target).orElse(List.of()).stream()
                .filter(one -> one.status() != Remark.Status.REFUSED && !isReported(target, one))
                .collect(Collectors.groupingBy(one -> one.awaitsAttach() ? AWAITS_ATTACH : NOT_IN_EFFECT));
    }

    private boolean isUnknown(TargetId target) {
        return !targets.backends(target).isEmpty()
                && backends.notInEffect(target).isEmpty()
                && Set.of(Sync.PENDING, Sync.UNREACHABLE).contains(Sync.in(BackendAlarms.status(targets, target)));
    }

    private static Finding finding(AlarmType type, TargetId target, List<Remark> remarks) {
        String text = type.equals(AWAITS_ATTACH)
                ? "Attached devices of " + target + " may not have the last change. "
                : remarks.size() == 1
                        ? "One setting of " + target + " does not work as configured. "
                        : remarks.size() + " settings of " + target + " do not work as configured. The first: ";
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
