package dev.trimtab.api.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.DestructiveEffect.Kind;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.CommitPorts;
import dev.trimtab.core.transaction.EffectSource;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.Workflows;
import dev.trimtab.workflow.runtime.WriteTerms;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Where a step of a workflow gets its consent from. Every change of the target has an effect here. */
class WorkflowConsentTest {
    private final Configured server = new Configured();
    private final Workflows workflows = server.engine(server.store);
    private volatile Kind effect = Kind.DELETE;
    private int classes;

    @BeforeEach
    void start() {
        server.transactions.extend(CommitPorts.of(new EffectSource() {
            @Override
            public boolean mayHaveEffects(TargetId target) {
                return target.equals(Configured.ACME);
            }

            @Override
            public List<DestructiveEffect> ofChange(TargetSnapshot before, TargetSnapshot after, Lineage lineage) {
                return List.of(
                        new DestructiveEffect(Configured.ACME, "default", "core", effect, Path.ROOT, "harms it"));
            }

            @Override
            public List<DestructiveEffect> ofRemoval(TargetSnapshot present, boolean isUndo, boolean isUnconfirmed) {
                return List.of();
            }
        }));
        // The releases before consent did not have the check, so this workflow is stored as theirs were.
        define("earlier", "");
        server.transactions.admission().add(workflows.check());
        workflows.start();
    }

    @AfterEach
    void close() {
        workflows.close();
        server.close();
    }

    @Test
    void stepWithoutConsentFailsUntilARetryGivesIt() {
        define("new", "");
        Instance instance = start("new", Consent.NONE);

        State failed = end(instance);

        assertThat(failed.status()).isEqualTo(State.Status.FAILED);
        assertThat(failed.toString())
                .contains("harms it (delete)", "trimtab workflows retry " + instance.id() + " --allow-effects delete");
        workflows.steering().retry(Configured.ANN, instance.id(), Consent.of(Kind.DELETE));
        assertThat(end(instance).status()).isEqualTo(State.Status.COMPLETED);
    }

    @Test
    void consentComesFromTheStepOrFromTheStart() {
        define("in-step", ", allow-effects: [delete]");
        define("at-start", "");

        assertThat(end(start("in-step", Consent.NONE)).status()).isEqualTo(State.Status.COMPLETED);
        assertThat(end(start("at-start", Consent.of(Kind.DELETE))).status()).isEqualTo(State.Status.COMPLETED);
    }

    @Test
    void workflowOfAnEarlierReleaseKeepsItsConsentBesideNewWorkflows() {
        define("new", "");

        assertThat(end(start("earlier", Consent.NONE)).status()).isEqualTo(State.Status.COMPLETED);
    }

    @Test
    void workflowOfAnEarlierReleaseHasNoConsentToNewKinds() {
        effect = Kind.OVERWRITE;

        assertThat(end(start("earlier", Consent.NONE)).status()).isEqualTo(State.Status.FAILED);
    }

    @Test
    void editedWorkflowCountsAsNew() {
        define("earlier", ", comment: edited");

        assertThat(end(start("earlier", Consent.NONE)).status()).isEqualTo(State.Status.FAILED);
    }

    private void define(String name, String arguments) {
        String definition = """
                document: {dsl: 1.0.0, namespace: test, name: %s, version: 1.0.0}
                do:
                  - write:
                      call: trimtab.set
                      with: {operations: [{target: acme, update: '/traffic-class[traffic-class-id=c%d]', value: {qci: 1}}]%s}
                """.formatted(name, ++classes, arguments);
        server.put(
                TargetId.SYSTEM,
                "/system/workflows/workflow[name=" + name + "][version=1.0.0]",
                JsonNodeFactory.instance
                        .objectNode()
                        .put("definition", definition)
                        .toString());
    }

    private Instance start(String name, Consent consent) {
        return workflows
                .starter()
                .start(Configured.ANN, name, null, JsonNodeFactory.instance.objectNode(), WriteTerms.of(consent));
    }

    private State end(Instance instance) {
        return await().until(
                        () -> workflows.require(Configured.ANN, instance.id()).state(),
                        state -> state.status() != State.Status.RUNNING);
    }
}
