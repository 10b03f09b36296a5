package dev.trimtab.feature.machines;

import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.provisioning.configrepo.InstallPlan;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import java.util.HashMap;
import java.util.Map;

/** Caches the plans of one revision, because each call compares all open requests with them. Not thread-safe. */
final class Plans {
    private final Map<String, ConfigNode> sites = new HashMap<>();
    private final Map<Path, InstallPlan> plans = new HashMap<>();
    private String revision = "";

    /** @throws FailureException with {@code FailedPrecondition} if it cannot be installed */
    InstallPlan of(Machine machine) {
        var snapshot = machine.view().snapshot();
        String wanted = snapshot.target() + " " + snapshot.transaction();
        if (!wanted.equals(revision)) {
            sites.clear();
            plans.clear();
            revision = wanted;
        }
        return plans.computeIfAbsent(machine.path(), _ -> make(machine));
    }

    private InstallPlan make(Machine machine) {
        ConfigNode site = sites.computeIfAbsent(machine.siteName(), _ -> machine.siteConfiguration());
        try {
            return InstallPlan.of(site, machine.siteName(), machine.name());
        } catch (UntranslatableException e) {
            throw machine.refusal(e.violations().getFirst().message());
        }
    }
}
