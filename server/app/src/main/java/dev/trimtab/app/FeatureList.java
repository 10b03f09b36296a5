package dev.trimtab.app;

import dev.trimtab.adapter.kit.Access;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.app.doctor.DoctorFeature;
import dev.trimtab.app.doctor.ServerParts;
import dev.trimtab.app.keys.KeyFileAlarms;
import dev.trimtab.app.keys.KeysFeature;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.cluster.status.Disk;
import dev.trimtab.feature.alarms.AlarmsFeature;
import dev.trimtab.feature.alarms.source.BackendAlarms;
import dev.trimtab.feature.alarms.source.NodeAlarms;
import dev.trimtab.feature.alarms.source.ServerAlarms;
import dev.trimtab.feature.approvals.ApprovalsFeature;
import dev.trimtab.feature.approvals.policy.AdmissionPolicy;
import dev.trimtab.feature.ci.CiFeature;
import dev.trimtab.feature.gitops.GitOpsFeature;
import dev.trimtab.feature.links.LinksFeature;
import dev.trimtab.feature.loops.LoopsFeature;
import dev.trimtab.feature.machines.MachinesFeature;
import dev.trimtab.feature.netbox.NetBoxFeature;
import dev.trimtab.feature.roc.RocFeature;
import dev.trimtab.feature.rollouts.RolloutsFeature;
import dev.trimtab.feature.services.ServicesFeature;
import dev.trimtab.feature.sims.SimsFeature;
import dev.trimtab.feature.telemetry.TelemetryFeature;
import dev.trimtab.instruments.metrics.Prometheus;
import dev.trimtab.model.TargetId;
import dev.trimtab.onboarding.OnboardingFeature;
import dev.trimtab.southbound.control.UnrestoredTargets;
import dev.trimtab.southbound.netconf.DeviceRoutes;
import dev.trimtab.southbound.netconf.session.CallHome;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The features of the server. It works without any one of them. */
public final class FeatureList {
    private FeatureList() {}

    /** Returns the makers of all features. {@code access} says what the adapter of a target may reach. */
    public static List<Function<Platform, Feature>> of(
            ServerConfig config,
            CallHome callHome,
            UnrestoredTargets unrestored,
            Function<TargetId, Access> access,
            KeysFeature.Local keys) {
        Path data = config.data();
        return List.of(
                p -> new CredentialsFeature(p.kernel(), config.credentials()),
                p -> new OnboardingFeature(
                        p.kernel(),
                        p.changeSets(),
                        config.credentials(),
                        new DeviceRoutes(p.base().proxies(), callHome),
                        config.yangRepositories(),
                        config.limits().models()),
                p -> new KeysFeature(
                        p.kernel(),
                        p.base().audit(),
                        p.base().backups(),
                        () -> Stream.concat(Stream.of(p.base().identities().signingKey()), p.features().keys().stream())
                                .toList(),
                        keys),
                p -> new DoctorFeature(parts(p, config, new KeyFileAlarms(keys.data()))),
                p -> new ServicesFeature(p.kernel(), p.ownership(), p.base().backends()),
                p -> new GitOpsFeature(
                        p.kernel(),
                        p.changes(),
                        p.ownership(),
                        p.changeRequests(),
                        p.past(),
                        p.base().logins(),
                        p.base().proxies(),
                        p.base().supervisor(),
                        p.base().identities().people(),
                        p.features()::unfinishedWork,
                        unrestored,
                        data.resolve("git")),
                p -> new ApprovalsFeature(
                        p.kernel(),
                        p.changeRequests(),
                        p.base().identities().people(),
                        new AdmissionPolicy(p.kernel().targets(), config.opa())),
                p -> new LoopsFeature(p.kernel(), p.changeSets(), p.changeRequests(), p.history()),
                p -> new TelemetryFeature(
                        p.kernel(),
                        new Prometheus(p.base().logins(), p.base().proxies()),
                        new ListedSites(p.kernel().targets(), p.base().proxies())::refusal,
                        p.base().instruments(),
                        p.history(),
                        p.changeSets(),
                        p.base().memory(),
                        p.past(),
                        p.base().supervisor(),
                        p.workflows()),
                p -> new RolloutsFeature(
                        p.kernel(),
                        p.base().backends(),
                        p.workflows(),
                        p.ownership(),
                        p.features(),
                        p.base().identities().signingKey()::keyedHash),
                p -> new CiFeature(p.workflows(), access),
                p -> new MachinesFeature(p.kernel()),
                p -> new LinksFeature(
                        p.kernel(), p.features(), p.base().logins(), p.base().proxies()),
                p -> new NetBoxFeature(
                        p.kernel(),
                        p.features(),
                        p.changeRequests(),
                        p.base().logins(),
                        p.base().proxies()),
                p -> new RocFeature(p.kernel(), p.picks(), p.history(), p.base().backends(), p.backendService()),
                p -> new SimsFeature(
                        p.kernel(),
                        p.changeSets(),
                        p.changeRequests(),
                        p.ownership(),
                        p.workflows().secretHolder(),
                        p.backendService()),
                p -> new AlarmsFeature(
                        p.kernel(),
                        p.base().logins(),
                        p.base().proxies(),
                        p.changeSets(),
                        p.changeRequests(),
                        p.workflows(),
                        p.base().backends(),
                        p.base().supervisor(),
                        p.base().cluster(),
                        p.features()::alarms,
                        () -> Disk.of(data.toFile()),
                        access));
    }

    private static ServerParts parts(Platform p, ServerConfig config, KeyFileAlarms keyFiles) {
        return new ServerParts(
                config,
                p.kernel(),
                p.base().identities().people(),
                p.base().supervisor(),
                p.base().cluster(),
                p.base().adapters(),
                target -> BackendAlarms.status(p.kernel().targets(), target),
                () -> p.base().instruments().metrics().scrape(),
                () -> p.features().advice(),
                new ServerParts.Alarms(
                        keyFiles,
                        () -> new ServerAlarms(
                                p.kernel(),
                                p.base().supervisor(),
                                p.workflows(),
                                () -> Disk.of(config.data().toFile())),
                        () -> new NodeAlarms(p.base().cluster(), p.kernel().clock())));
    }
}
