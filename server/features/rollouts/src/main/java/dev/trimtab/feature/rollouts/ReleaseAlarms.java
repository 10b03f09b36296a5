package dev.trimtab.feature.rollouts;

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
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.plugin.lifecycle.LifecyclePlugin;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Releases that have failed, or whose pods are not healthy, in the targets of the model {@code lifecycle}. */
record ReleaseAlarms(Targets targets) implements AlarmSource {
    private static final AlarmType FAILED =
            new AlarmType("release-failed", "Correct its version or values, or undo the change.");
    private static final AlarmType UNHEALTHY =
            new AlarmType("release-unhealthy", "Look at its pods and objects in the cluster.");
    /** A pod that is replaced is not ready for a while. */
    private static final Duration UNHEALTHY_AFTER = Duration.ofMinutes(2);

    @Override
    public String name() {
        return "releases";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(FAILED, UNHEALTHY);
    }

    @Override
    public void check(Findings findings) {
        Set<Resource> unobserved = new HashSet<>();
        Set<AlarmId> retried = new HashSet<>();
        for (TargetView view : targets.ofModel(LifecyclePlugin.ID.name())) {
            TargetId target = view.snapshot().target();
            if (targets.backends(target).isEmpty()) {
                continue;
            }
            Map<String, DataNode> states = DataNode.root(view, Content.STATE).entries("cluster", "name");
            for (DataNode config : DataNode.root(view, Content.CONFIG).entries("cluster")) {
                String name = config.text("name");
                DataNode state = states.getOrDefault(name, DataNode.MISSING).at("state");
                Resource cluster = Resource.of(target, Path.of(Deployment.named("cluster", name)));
                explain(target, config, findings);
                if (!state.text("connection").equals("online")) {
                    AlarmId away = AlarmType.BACKEND_UNREACHABLE.at(Resource.of(target), "cluster:" + name);
                    types().forEach(type -> findings.explain(away, type.at(cluster)));
                    unobserved.add(cluster);
                    continue;
                }
                for (DataNode deployment : state.entries("deployment")) {
                    deployment
                            .entries("release")
                            .forEach(release ->
                                    check(cluster, name, deployment.text("name"), release, findings, retried));
                }
            }
        }
        findings.keep(id -> unobserved.contains(id.resource()));
        findings.keepBriefly(retried::contains);
    }

    /** A cluster fails with the Fleet manager or the Config Repo through which it is reached. */
    private static void explain(TargetId target, DataNode cluster, Findings findings) {
        for (String kind : List.of("fleet-manager", "config-repo")) {
            if (cluster.at(kind).exists()) {
                for (AlarmType type : List.of(AlarmType.BACKEND_UNREACHABLE, AlarmType.BACKEND_REFUSED)) {
                    findings.explain(
                            type.at(Resource.of(target), kind + ":" + cluster.text(kind)),
                            type.at(Resource.of(target), "cluster:" + cluster.text("name")));
                }
            }
        }
    }

    private static void check(
            Resource cluster,
            String name,
            String deployment,
            DataNode release,
            Findings findings,
            Set<AlarmId> retried) {
        String qualifier = deployment + "/" + release.text("name");
        String health = release.text("health");
        String message = release.text("message");
        String text = "The release " + qualifier + " on " + name + (health.equals("failed") ? " has " : " is ") + health
                + (message.isEmpty() ? "" : ": " + message);
        String page = "/targets/" + cluster.target() + "/versions";
        switch (health) {
            case "failed" ->
                findings.raise(new Finding(FAILED.at(cluster, qualifier), Severity.MAJOR, text)
                        .mendedAt(page)
                        .causing(Set.of(
                                AlarmType.BACKEND_REFUSED.at(Resource.of(cluster.target()), "cluster:" + name))));
            case "unhealthy", "drifted" ->
                findings.raise(new Finding(
                                UNHEALTHY.at(cluster, qualifier),
                                health.equals("drifted") ? Severity.MINOR : Severity.MAJOR,
                                text)
                        .mendedAt(page)
                        .after(UNHEALTHY_AFTER));
            case "ready" -> {}
            default -> retried.addAll(List.of(FAILED.at(cluster, qualifier), UNHEALTHY.at(cluster, qualifier)));
        }
    }

    @Override
    public boolean isIdle() {
        return true;
    }
}
