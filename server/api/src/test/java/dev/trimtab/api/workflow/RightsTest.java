package dev.trimtab.api.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.policy.PolicyAuthorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.Workflows;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nobody gets rights through a workflow that he does not have; with the policy that every server has. */
final class RightsTest {
    private static final Principal OPERATOR = new Principal("olga", Set.of("operator"), "test");
    private static final Principal READER = new Principal("rita", Set.of("reader"), "test");
    /** May write workflows, and has no other right to change anything. */
    private static final Principal AUTHOR = new Principal("arno", Set.of("author", "reader"), "test");

    private static final String WRITE = "write: {call: trimtab.set, with: {operations: [{target: acme, update:"
            + " '/traffic-class[traffic-class-id=x]', value: {qci: 1}}]}}";

    private final Configured server = new Configured(PolicyAuthorizer::inProcess);
    private final Workflows workflows = server.engine(server.store);

    @BeforeEach
    void configure() {
        server.put(TargetId.SYSTEM, "/system/roles/role[name=author]/permission[name=workflows]", """
            {"target": ["system"], "action": ["read", "write"], "allow": ["/system/workflows/workflow"]}\
            """);
        workflows.start();
    }

    @AfterEach
    void close() {
        workflows.close();
        server.close();
    }

    private void define(Principal author, String name, String task, String... groups) {
        ObjectNode entry = JsonNodeFactory.instance
                .objectNode()
                .put(
                        "definition",
                        "document: {dsl: 1.0.0, namespace: test, name: " + name + ", version: 1.0.0}\ndo: [{" + task
                                + "}]");
        var list = entry.putArray("group");
        for (String group : groups) {
            list.add(group);
        }
        server.put(author, TargetId.SYSTEM, path(name), entry.toString());
    }

    private static String path(String name) {
        return "/system/workflows/workflow[name=" + name + "][version=1.0.0]";
    }

    private Instance start(Principal principal, String name) {
        return workflows.starter().start(principal, name, null, JsonNodeFactory.instance.objectNode());
    }

    private State end(Instance instance) {
        return await().until(
                        () -> workflows.require(Configured.ANN, instance.id()).state(),
                        state -> state.status() != State.Status.RUNNING);
    }

    private static void assertRefused(Runnable change, String reason) {
        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(change::run)
                .satisfies(e -> assertThat(e.failure().message()).contains(reason));
    }

    @Test
    void anAuthorGivesAWorkflowOnlyGroupsOfHisOwn() {
        define(AUTHOR, "own", WRITE, "reader");

        assertRefused(() -> define(AUTHOR, "more", WRITE, "reader", "operator"), "arno is not in group operator");
        assertRefused(
                () -> server.put(AUTHOR, TargetId.SYSTEM, path("own") + "/group", "[\"administrator\"]"),
                "arno is not in group administrator");
        assertThat(String.valueOf(end(start(Configured.ANN, "own")).problem()))
                .as("a reader's rights do not suffice")
                .contains("may not change /traffic-class");
    }

    @Test
    void anAuthorChangesNothingAboutAWorkflowThatHasMoreGroups() {
        define(Configured.ANN, "strong", WRITE, "operator");

        assertRefused(
                () -> define(AUTHOR, "strong", WRITE.replace("qci: 1", "qci: 2")), "arno is not in group operator");
        assertRefused(
                () -> server.put(AUTHOR, TargetId.SYSTEM, path("strong") + "/setting[name=a]", "{\"value\": \"b\"}"),
                "arno is not in group operator");
    }

    @Test
    void whoStartsOrSeesAWorkflowHasItsGroups() {
        define(Configured.ANN, "strong", WRITE, "operator");
        define(Configured.ANN, "stronger", WRITE, "operator", "administrator");

        Instance started = start(OPERATOR, "strong");

        assertThat(end(started).status()).isEqualTo(State.Status.COMPLETED);
        assertRefused(() -> start(AUTHOR, "strong"), "which acts with the groups [operator]");
        assertRefused(() -> start(OPERATOR, "stronger"), "[administrator, operator]");
        assertThatExceptionOfType(FailureException.class)
                .as("a dry run reads with the rights of the workflow")
                .isThrownBy(
                        () -> workflows.starter().plan(AUTHOR, "strong", null, JsonNodeFactory.instance.objectNode()))
                .satisfies(e -> assertThat(e.failure()).isInstanceOf(Failure.Denied.class));
        assertThat(workflows.instances(OPERATOR, _ -> true)).hasSize(1);
        assertThat(workflows.instances(READER, _ -> true))
                .as("what the workflow has read is not for readers")
                .isEmpty();
    }

    @Test
    void aWorkflowStartsNoOtherOneThatHasMoreGroups() {
        define(Configured.ANN, "strong", WRITE, "operator");
        define(AUTHOR, "weak", "up: {run: {workflow: {namespace: test, name: strong, version: 1.0.0}}}", "reader");

        State refused = end(start(Configured.ANN, "weak"));

        assertThat(String.valueOf(refused.problem())).contains("does not have all groups of workflow strong");
        assertThat(workflows.instances(Configured.ANN, one -> one.workflow().equals("strong")))
                .isEmpty();
    }

    @Test
    void eventsTellAWorkflowOnlyWhatItsGroupsMayRead() {
        String imsi = "208930100000001";
        ObjectNode entry = JsonNodeFactory.instance.objectNode().put("definition", """
            document: {dsl: 1.0.0, namespace: test, name: spy, version: 1.0.0}
            schedule:
              on:
                any:
                  - with: {type: dev.trimtab.change, path: /site/sim-card/imsi}
                  - with: {type: dev.trimtab.change, path: /site/sim-card}
                  - with: {type: dev.trimtab.state, path: /site/sim-card/imsi}
                  - with: {type: dev.trimtab.state, path: /site}
            do: [{hear: {listen: {to: {one: {with: {type: dev.trimtab.change, path: /site}}}}, timeout: {after: PT1H}}}]
            """);
        entry.putArray("group").add("reader");
        server.put(AUTHOR, TargetId.SYSTEM, path("spy"), entry.toString());

        server.put(Configured.ACME, "/site[site-id=rome]/sim-card[sim-id=card]/imsi", "\"" + imsi + "\"");
        await().until(() -> workflows.instances(AUTHOR, _ -> true).size() >= 2);
        server.put(Configured.ACME, "/site[site-id=rome]/description", "\"heard\"");

        assertThat(workflows.instances(AUTHOR, _ -> true))
                .hasSize(2)
                .allSatisfy(
                        one -> assertThat(end(one).toString()).contains("heard").doesNotContain(imsi));
    }
}
