package dev.trimtab.api.platform;

import dev.trimtab.access.ownership.OwnerSource;
import dev.trimtab.changes.DeferredChanges;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.key.RotatingKey;
import dev.trimtab.core.port.resume.UnfinishedWork;
import dev.trimtab.model.TargetId;
import dev.trimtab.timeline.PastAlarms;
import dev.trimtab.timeline.StagedChanges;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** What the services and other features ask of all features together. Complete before the first request. */
public interface FeaturePorts {
    /** Such as {@code gitops} for {@code GitOpsFeature}. */
    List<String> names();

    /** The paths of the settings whose features the server lacks. */
    List<String> refusedSettings();

    List<OwnerSource> owners();

    List<AlarmSource> alarms();

    Optional<Map<TargetId, Long>> openAlarms(Principal principal);

    Set<TargetId> troubled(Principal principal);

    List<Advice> advice();

    Optional<Faults> faults();

    Optional<Suspensions> suspensions();

    Optional<PastAlarms> pastAlarms();

    Optional<StagedChanges> stagedChanges();

    Optional<DeferredChanges> deferredChanges();

    List<RotatingKey> keys();

    UnfinishedWork unfinishedWork();

    Optional<TemplateVersions> templateVersions();

    Optional<Predicate<Principal>> reviewers(String author);

    boolean usesLabel(String name);

    void beforeRead(TargetId target);
}
