package dev.trimtab.workflow.runtime;

import dev.trimtab.core.admission.Control;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision.Access;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The rights to workflows. Reading {@code /system/workflows/workflow/instances} lets a user see instances, and writing it lets them start and
 * steer instances; both also need the groups that the workflow acts with. An approver sees the instance that waits for them. Thread-safe.
 */
record WorkflowAccess(WorkflowServices parts, Definitions definitions, Authorizer authorizer, Rights rights) {

    boolean may(Principal principal, Action action, Workflow workflow) {
        return authorizer.decide(principal, action, TargetId.SYSTEM).access(workflow.instances()) == Access.ALL;
    }

    /** For one answer, by one thread: the policy is asked once for each workflow, not for each instance. */
    Predicate<Instance> visibleTo(Principal principal) {
        Map<Workflow.Id, Boolean> decided = new HashMap<>();
        return instance -> decided.computeIfAbsent(Workflow.Id.of(instance), id -> maySeeInstances(principal, id))
                || instance.cause().isOwnOf(principal)
                || instance.approval()
                        .filter(one -> principal.groups().contains(one.group()))
                        .isPresent();
    }

    /** As {@link #visibleTo}, and also gives the instances that the principal's own change has started, without their data. */
    Function<Instance, Optional<Instance>> shownTo(Principal principal) {
        Predicate<Instance> isVisible = visibleTo(principal);
        return instance -> isVisible.test(instance)
                ? Optional.of(instance)
                : Optional.of(instance)
                        .filter(one -> one.cause().isRequestOf(principal))
                        .map(RequestersView::of);
    }

    private boolean maySeeInstances(Principal principal, Workflow.Id id) {
        return definitions
                .find(id.name(), id.version())
                .filter(workflow -> may(principal, Action.READ, workflow))
                .filter(workflow -> rights.include(principal, workflow.groups()))
                .isPresent();
    }

    Workflow startable(Principal principal, String name, @Nullable String version) {
        Workflow workflow = (version == null ? definitions.startable(name) : definitions.find(name, version))
                .filter(one -> may(principal, Action.READ, one))
                .orElseThrow(() -> new Failure.NotFound(
                                "there is no enabled workflow " + name + (version == null ? "" : " " + version))
                        .asException());
        requireSteering(principal, workflow);
        return workflow;
    }

    /** The newest version, for a change that the principal makes with their own rights. */
    Workflow forAuthor(Principal principal, String name) {
        parts.transactions().admission().require(new Control(Control.Kind.STEER, principal, name, Duration.ZERO));
        return definitions
                .startable(name)
                .orElseThrow(
                        () -> new Failure.FailedPrecondition("the workflow " + name + " is disabled").asException());
    }

    /** An author's rights are checked with each change instead. */
    Optional<String> lostRights(Instance instance, Workflow workflow) {
        return Optional.ofNullable(instance.cause().starter())
                .filter(starter -> !starter.isAuthor()
                        && parts.present()
                                .apply(starter.principal())
                                .filter(now ->
                                        may(now, Action.WRITE, workflow) && rights.include(now, workflow.groups()))
                                .isEmpty())
                .map(starter -> starter.subject()
                        + " has started it, and no longer has that right. Whoever resumes it takes it over");
    }

    void requireSteering(Principal principal, Instance instance) {
        if (!instance.cause().isOwnOf(principal)) {
            requireSteering(principal, definitions.require(instance.workflow(), instance.version()));
        }
    }

    void requireSteering(Principal principal, Workflow workflow) {
        String refused = principal.subject() + " may not start or steer instances of workflow " + workflow.name();
        parts.transactions()
                .admission()
                .require(new Control(Control.Kind.STEER, principal, workflow.name(), Duration.ZERO));
        if (!may(principal, Action.WRITE, workflow)) {
            throw new Failure.Denied(refused).asException();
        }
        if (!rights.include(principal, workflow.groups())) {
            throw new Failure.Denied(refused + ", which acts with the groups "
                            + workflow.groups().stream().sorted().toList())
                    .asException();
        }
    }
}
