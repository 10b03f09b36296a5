package dev.trimtab.feature.approvals.policy;

import dev.trimtab.access.policy.OpaServer;
import dev.trimtab.access.policy.OpaSettings;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.runtime.controller.Controller;
import java.util.List;
import java.util.Optional;

/** The parts of the admission policy, for one leader. */
public final class AdmissionPolicy {
    private final Targets targets;
    private final SystemSection<JudgedTargets> section;
    private final Optional<OpaServer> opa;
    private final PolicyWatch watch;

    public AdmissionPolicy(Targets targets, Optional<OpaSettings> settings) {
        SystemSection<JudgedTargets> judged = JudgedTargets.section(targets);
        this.targets = targets;
        this.section = judged;
        this.opa = settings.map(OpaServer::new);
        this.watch = new PolicyWatch(opa, () -> !judged.in(targets).isEmpty());
    }

    public List<AdmissionCheck> checks() {
        return List.of(new PolicySettingsCheck(section, opa.isPresent()), new PolicyCheck(section, opa, targets));
    }

    public List<Controller> controllers() {
        return opa.isPresent() ? List.of(watch) : List.of();
    }

    public AlarmSource alarms() {
        return watch;
    }

    /** Whether a label selects the judged targets. The rules themselves may read any label. */
    public boolean usesLabel(String name) {
        return section.in(targets).usesLabel(name);
    }
}
