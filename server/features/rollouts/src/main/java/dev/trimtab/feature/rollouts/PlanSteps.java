package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.workflow.Signature;
import dev.trimtab.workflow.runtime.Library;
import dev.trimtab.workflow.runtime.StepFunction;
import dev.trimtab.workflow.runtime.StepFunction.Invocation;
import dev.trimtab.workflow.runtime.StepFunction.Result;

/** The first function of each kind of rollout. It answers with the {@link Rollout}. */
record PlanSteps(Ownership ownership, Subjects subjects, Orders orders) {
    void addTo(Library library) {
        library.add("rollout.plan", Signature.of("request"), this::ofVersion);
        library.add("rollout.plan-change", Signature.of(), call -> ofOrder(call, subjects.order(call.instance())));
        library.add("rollout.plan-places", Signature.of("request", "soak", "within", "max-absent"), call -> {
            Order order = orders.ofPlaces(call);
            subjects.orders.put(call.instance(), order, call.isDryRun());
            return ofOrder(call, order);
        });
    }

    private Result ofVersion(Invocation call) {
        JsonNode request = call.arguments().path("request");
        String target = request.path("target").asText();
        var deployment = new Deployment(
                call.targets().apply(target), request.path("deployment").asText(), call.now());
        Rollout plan = BundleVersion.plan(
                ownership,
                target,
                deployment,
                request.path("version").asText(),
                request.path("downgrade").asBoolean());
        if (request.has("resume")) {
            plan = resumption(request.path("resume")).continuing(plan, deployment);
        }
        return new StepFunction.Done(context(call, plan), "");
    }

    private static Resumption resumption(JsonNode json) {
        try {
            return Rollout.JSON.convertValue(json, Resumption.class);
        } catch (IllegalArgumentException _) {
            throw new Failure.FailedPrecondition("'resume' is not the progress of a rollout").asException();
        }
    }

    private Result ofOrder(Invocation call, Order order) {
        return new StepFunction.Done(
                context(call, subjects.plan(order, call.targets()))
                        .put("places", order.places().size()),
                "");
    }

    private ObjectNode context(Invocation call, Rollout plan) {
        ObjectNode context = plan.context();
        subjects.lists.shorten(context, plan, call.isDryRun());
        return context;
    }
}
