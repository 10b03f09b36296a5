package dev.trimtab.api.feature;

import com.google.common.collect.MoreCollectors;
import dev.trimtab.access.ownership.OwnerSource;
import dev.trimtab.access.policy.TargetRoles;
import dev.trimtab.api.platform.Advice;
import dev.trimtab.api.platform.Faults;
import dev.trimtab.api.platform.FeaturePorts;
import dev.trimtab.api.platform.Infrastructure;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.platform.Suspensions;
import dev.trimtab.api.platform.TemplateVersions;
import dev.trimtab.changes.DeferredChanges;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.key.RotatingKey;
import dev.trimtab.core.port.resume.UnfinishedWork;
import dev.trimtab.core.runtime.CloseStack;
import dev.trimtab.core.transaction.CommitPorts;
import dev.trimtab.model.TargetId;
import dev.trimtab.timeline.PastAlarms;
import dev.trimtab.timeline.StagedChanges;
import dev.trimtab.workflow.runtime.Workflow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;

/** The features of one leader, connected to its services. */
public final class Features implements FeaturePorts, AutoCloseable {
    private final CloseStack parts = new CloseStack();
    private final List<Feature> all = new CopyOnWriteArrayList<>();
    private final List<OwnerSource> owners = new CopyOnWriteArrayList<>();
    private final Platform platform;
    private final MissingFeatures missing;

    /** The features' checks, functions and metrics are in force when this returns. */
    public Features(Infrastructure base, List<Function<Platform, Feature>> makers) {
        this.platform = Platform.of(base, this);
        try {
            makers.forEach(maker -> add(parts.keep(maker.apply(platform))));
            missing = new MissingFeatures(base.targets(), gather(Feature::settings));
            var checks = new ArrayList<>(List.of(
                    missing,
                    platform.ownership().check(),
                    platform.workflows().check(),
                    platform.workflows().paths(),
                    new RecentWriters(platform.history(), platform.kernel().clock()),
                    new TargetRoles(base.store(), base.targets()),
                    platform.changeRequests().proposals()));
            checks.addAll(gather(Feature::checks));
            var stops = new ArrayList<>(List.of(Workflow.DISABLED));
            stops.addAll(gather(Feature::stops));
            platform.kernel()
                    .transactions()
                    .extend(new CommitPorts(
                            checks,
                            stops,
                            atMostOne(Feature::renderer),
                            Optional.empty(),
                            gather(Feature::commitObservers)));
            all.forEach(feature ->
                    parts.keep(platform.base().instruments().metrics().addOfServices(feature::metrics)::run));
        } catch (RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    private void add(Feature feature) {
        all.add(feature);
        owners.addAll(feature.owners());
        feature.workflows(platform.base().library());
        feature.actions(platform.actions().actions());
    }

    private <T> List<T> gather(Function<Feature, List<T>> port) {
        return all.stream().flatMap(feature -> port.apply(feature).stream()).toList();
    }

    private <T> Optional<T> atMostOne(Function<Feature, Optional<T>> port) {
        return all.stream().flatMap(feature -> port.apply(feature).stream()).collect(MoreCollectors.toOptional());
    }

    @Override
    public List<String> names() {
        return all.stream().map(Feature::name).sorted().toList();
    }

    @Override
    public List<String> refusedSettings() {
        return missing.paths();
    }

    @Override
    public List<OwnerSource> owners() {
        return owners;
    }

    @Override
    public List<AlarmSource> alarms() {
        return gather(Feature::alarms);
    }

    @Override
    public Set<TargetId> troubled(Principal principal) {
        return Set.copyOf(gather(feature -> feature.troubled(principal)));
    }

    @Override
    public Optional<Map<TargetId, Long>> openAlarms(Principal principal) {
        return atMostOne(feature -> feature.openAlarms(principal));
    }

    @Override
    public List<Advice> advice() {
        return gather(Feature::advice);
    }

    @Override
    public Optional<Faults> faults() {
        return atMostOne(Feature::faults);
    }

    @Override
    public Optional<Suspensions> suspensions() {
        return atMostOne(Feature::suspensions);
    }

    @Override
    public Optional<PastAlarms> pastAlarms() {
        return atMostOne(Feature::pastAlarms);
    }

    @Override
    public Optional<StagedChanges> stagedChanges() {
        return atMostOne(Feature::stagedChanges);
    }

    @Override
    public Optional<DeferredChanges> deferredChanges() {
        return atMostOne(Feature::deferredChanges);
    }

    @Override
    public List<RotatingKey> keys() {
        return gather(Feature::keys);
    }

    @Override
    public UnfinishedWork unfinishedWork() {
        return atMostOne(Feature::unfinishedWork).orElse(UnfinishedWork.NONE);
    }

    @Override
    public Optional<Predicate<Principal>> reviewers(String author) {
        return atMostOne(feature -> feature.reviewers(author));
    }

    @Override
    public boolean usesLabel(String name) {
        return all.stream().anyMatch(feature -> feature.usesLabel(name));
    }

    @Override
    public void beforeRead(TargetId target) {
        all.forEach(feature -> feature.beforeRead(target));
    }

    @Override
    public Optional<TemplateVersions> templateVersions() {
        return atMostOne(Feature::templateVersions);
    }

    public Platform platform() {
        return platform;
    }

    /** Starts their controllers, which run until the result is closed. */
    public AutoCloseable start() {
        var running = new CloseStack();
        gather(Feature::controllers)
                .forEach(controller -> running.keep(platform.base().supervisor().start(controller)));
        return running;
    }

    public List<Feature> all() {
        return List.copyOf(all);
    }

    @Override
    public void close() {
        parts.close();
    }
}
