package dev.trimtab.feature.alarms.route;

import dev.trimtab.api.rest.http.Urls;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequest;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.Workflows;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What waits for a person's decision: change requests, proposals of loops, and steps of workflows. */
final class Approvals {
    private Approvals() {}

    static List<Situation.Approval> waiting(ChangeRequests changeRequests, Workflows workflows) {
        return Stream.concat(
                        changeRequests.waiting().stream().map(Approvals::of),
                        workflows.unfinished().stream().flatMap(instance -> of(instance).stream()))
                .toList();
    }

    private static Situation.Approval of(ChangeRequest request) {
        String text = request.author()
                + (request.reviewerCommits() || request.proposal() != null
                        ? " proposes a change of "
                        : " asks for approval of a " + request.noun() + " of ")
                + String.join(", ", request.targets())
                + (request.comment().isEmpty() || !request.unchanged().isEmpty() ? "" : ": " + request.comment());
        String page =
                request.reviewerCommits() ? "/loops/" + Urls.encode(request.author()) : "/approvals/" + request.id();
        return new Situation.Approval(
                request.targets(),
                Notice.ofApproval(String.join(",", request.targets()), request.id(), text, page, request.created()));
    }

    private static Optional<Situation.Approval> of(Instance instance) {
        State.Pending pending = instance.state().pending();
        if (pending == null
                || instance.state().status() != State.Status.RUNNING
                || !(pending.effect() instanceof Effect.Approval approval)) {
            return Optional.empty();
        }
        String text = "The workflow " + instance.workflow() + " asks " + approval.group() + ": " + approval.question();
        String system = TargetId.SYSTEM.value();
        return Optional.of(new Situation.Approval(
                List.of(system),
                Notice.ofApproval(
                        system,
                        instance.id() + " " + pending.number(),
                        text,
                        "/workflows/" + instance.id(),
                        pending.since())));
    }
}
