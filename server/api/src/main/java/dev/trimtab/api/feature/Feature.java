package dev.trimtab.api.feature;

import dev.trimtab.access.ownership.OwnerSource;
import dev.trimtab.api.platform.Advice;
import dev.trimtab.api.platform.Faults;
import dev.trimtab.api.platform.Suspensions;
import dev.trimtab.api.platform.TemplateVersions;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.api.rest.RestExtension;
import dev.trimtab.changes.DeferredChanges;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.StopValue;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.Renderer;
import dev.trimtab.core.port.action.Actions;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.key.RotatingKey;
import dev.trimtab.core.port.resume.UnfinishedWork;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.transaction.CommitObserver;
import dev.trimtab.instruments.metrics.Samples;
import dev.trimtab.model.TargetId;
import dev.trimtab.timeline.PastAlarms;
import dev.trimtab.timeline.StagedChanges;
import dev.trimtab.workflow.runtime.Library;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The ports through which a module adds to the server. A feature is made when a node begins to lead, and closed when that ends. Its
 * constructor names the services that it uses. It may know a model, and knows no other feature.
 */
public interface Feature extends RestExtension, AutoCloseable {

    /** Returns the feature's name in {@code /me}, by which the portal finds its pages: that of its folder. */
    String name();

    /** The containers below {@code /system} that it reads. A server without the feature refuses them. */
    default List<String> settings() {
        return List.of();
    }

    /** Returns the feature's rules on who may change what. They are in force before the first request. */
    default List<AdmissionCheck> checks() {
        return List.of();
    }

    /** Returns the feature's settings that stop automation. */
    default List<StopValue> stops() {
        return List.of();
    }

    /** Adds values to a candidate before it is validated. At most one feature has one. */
    default Optional<Renderer> renderer() {
        return Optional.empty();
    }

    default List<CommitObserver> commitObservers() {
        return List.of();
    }

    /** Returns the feature's owners of values. */
    default List<OwnerSource> owners() {
        return List.of();
    }

    /** Selects the principals who commit the change requests of an author that it knows. */
    default Optional<Predicate<Principal>> reviewers(String author) {
        return Optional.empty();
    }

    /**
     * Whether a label with this name decides who may use a target, or what the feature writes to one. A program that copies labels from
     * another system then asks a person first.
     */
    default boolean usesLabel(String name) {
        return false;
    }

    /** Updates the state that it derives from a target's configuration. */
    default void beforeRead(TargetId target) {}

    /** Work that a restored server resumes. At most one feature has any. */
    default Optional<UnfinishedWork> unfinishedWork() {
        return Optional.empty();
    }

    /** At most one feature has templates. */
    default Optional<TemplateVersions> templateVersions() {
        return Optional.empty();
    }

    /** Returns the feature's background work, which the supervisor runs. */
    default List<Controller> controllers() {
        return List.of();
    }

    @Override
    default void routes(RestApi api) {}

    /** Adds its functions of workflows, and workflows that run without being configured. */
    default void workflows(Library library) {}

    /** Returns the feature's keys in the store. */
    default List<RotatingKey> keys() {
        return List.of();
    }

    /** Returns the feature's alarm sources. */
    default List<AlarmSource> alarms() {
        return List.of();
    }

    /** Returns what {@code trimtab doctor} should warn of. It may read all targets. */
    default List<Advice> advice() {
        return List.of();
    }

    /** The number of alarms that need somebody and that a principal may read, by target. At most one feature keeps alarms. */
    default Optional<Map<TargetId, Long>> openAlarms(Principal principal) {
        return Optional.empty();
    }

    /** The targets at which something is wrong besides their sync status, as far as a principal may know. Shelving an alarm changes nothing here. */
    default List<TargetId> troubled(Principal principal) {
        return List.of();
    }

    /** At most one feature knows the faults of targets. */
    default Optional<Faults> faults() {
        return Optional.empty();
    }

    /** At most one feature knows suspensions. */
    default Optional<Suspensions> suspensions() {
        return Optional.empty();
    }

    /** At most one feature keeps alarms. */
    default Optional<PastAlarms> pastAlarms() {
        return Optional.empty();
    }

    /** At most one feature makes changes in waves. */
    default Optional<StagedChanges> stagedChanges() {
        return Optional.empty();
    }

    /** At most one feature verifies and schedules changes. */
    default Optional<DeferredChanges> deferredChanges() {
        return Optional.empty();
    }

    /** Registers its handlers of YANG actions and RPCs. */
    default void actions(Actions actions) {}

    /** Adds its present values to a scrape. */
    default void metrics(Samples samples) {}

    /** Called when its controllers have ended. */
    @Override
    default void close() {}
}
