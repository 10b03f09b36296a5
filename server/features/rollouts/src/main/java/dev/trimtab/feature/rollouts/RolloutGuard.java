package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.workflow.runtime.Configurations;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.Library;
import org.jspecify.annotations.Nullable;

/** The rules of rollouts that their workflows cannot state. */
record RolloutGuard(ReadService reads) implements Library.Guard {
    /** Everybody who sees an instance sees its input. */
    @Override
    public void checkInput(Principal principal, String workflow, JsonNode input) {
        if (workflow.equals("rolling-change")
                && input.has("value")
                && input.path("places")
                        .valueStream()
                        .anyMatch(place -> hasSecret(principal, place, input.path("value")))) {
            throw Planner.refusal(
                    "the value has a secret, and an instance shows its input; use 'trimtab set -l SELECTOR --rollout'");
        }
    }

    private boolean hasSecret(Principal principal, JsonNode place, JsonNode value) {
        try {
            LoadedModel model = reads.read(
                            principal,
                            Action.READ,
                            Configurations.target(place.path("target").asText()))
                    .model();
            var at = PathResolver.resolve(
                    model, Configurations.path(place.path("path").asText()));
            return hasSecret(at.schema(), value) || SecretLeaves.areHeldIn(model, at, value.toString());
        } catch (FailureException _) {
            return false; // the plan names a wrong place
        }
    }

    private static boolean hasSecret(@Nullable SchemaNode node, JsonNode value) {
        if (node == null || !node.hasSecrets()) {
            return node != null && node.isInSecretList();
        }
        return value.isObject()
                ? value.propertyStream().anyMatch(member -> hasSecret(node.child(member.getKey()), member.getValue()))
                : !value.isArray() || value.valueStream().anyMatch(entry -> hasSecret(node, entry));
    }

    @Override
    public boolean needsAnotherPerson(Instance instance) {
        return Progress.isRollout(instance)
                && instance.state()
                        .context()
                        .at("/gate/approval/another-person")
                        .asBoolean();
    }
}
