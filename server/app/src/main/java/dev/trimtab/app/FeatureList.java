package dev.trimtab.app;

import dev.trimtab.adapter.kit.Access;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.feature.alarms.AlarmsFeature;
import dev.trimtab.feature.approvals.ApprovalsFeature;
import dev.trimtab.feature.ci.CiFeature;
import dev.trimtab.feature.gitops.GitOpsFeature;
import dev.trimtab.feature.loops.LoopsFeature;
import dev.trimtab.feature.roc.RocFeature;
import dev.trimtab.feature.rollouts.RolloutsFeature;
import dev.trimtab.feature.services.ServicesFeature;
import dev.trimtab.feature.sims.SimsFeature;
import dev.trimtab.feature.telemetry.TelemetryFeature;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.UnrestoredTargets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** The features of the server. It works without any one of them. */
public final class FeatureList {
    private FeatureList() {}

    /** Their makers; {@code access} says what the adapter of a target may reach. */
    public static List<Function<Platform, Feature>> of(
            Path data, Path credentials, UnrestoredTargets unrestored, Function<TargetId, Access> access) {
        return List.of(
                platform -> new CredentialsFeature(platform, credentials),
                ServicesFeature::new,
                platform -> new GitOpsFeature(platform, unrestored, data.resolve("git")),
                ApprovalsFeature::new,
                LoopsFeature::new,
                TelemetryFeature::new,
                RolloutsFeature::new,
                platform -> new CiFeature(platform, access),
                RocFeature::new,
                SimsFeature::new,
                platform -> new AlarmsFeature(platform, data, access));
    }
}
