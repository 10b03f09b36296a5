package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.access.identity.Account;
import dev.trimtab.access.identity.TestAccounts;
import dev.trimtab.api.rest.RestFixture.Answer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.ProviderAccount;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workflows over HTTP, on real configurations. */
final class WorkflowTest {
    private static final String INSTANCES = "/api/v1/workflow-instances/";

    private static RestFixture rest;

    @BeforeAll
    static void start(@TempDir Path folder) {
        rest = new RestFixture(folder);
    }

    @AfterAll
    static void stop() {
        rest.close();
    }

    private static Answer define(String name, String tasks) {
        String yaml = "document: {dsl: 1.0.0, namespace: test, name: " + name + ", version: 1.0.0}\n" + tasks;
        JsonNode entry = RestFixture.JSON
                .createObjectNode()
                .put("definition", yaml)
                .set("group", RestFixture.JSON.createArrayNode().add(Account.ADMINISTRATOR));
        return rest.sendAs(
                RestFixture.basic("admin"),
                "PUT",
                "/api/v1/targets/system/data?path=/system/workflows/workflow[name=" + name + "][version=1.0.0]",
                entry.toString().replace("'", "\\u0027")); // the fixture would make quotes of them
    }

    private static void defined(String name, String tasks) {
        Answer answer = define(name, tasks);
        assertThat(answer.status()).as(answer.text()).isBetween(200, 204);
    }

    private static String begin(String name, String input) {
        Answer started = rest.post("/api/v1/workflows/" + name + "/instances", input);
        assertThat(started.status()).as(started.text()).isEqualTo(201);
        return started.json().get("id").asText();
    }

    private static JsonNode until(String id, String status) {
        return await().until(
                        () -> rest.get(INSTANCES + id).json(),
                        json -> json.get("status").asText().equals(status));
    }

    @Test
    void aWorkflowReadsChangesAndSaysWhichTransactionItMade() {
        defined("grade", """
            do:
              - write:
                  call: trimtab.set
                  with:
                    comment: '${ "class " + .name }'
                    operations:
                      - {target: acme, update: '${ "/traffic-class[traffic-class-id=" + .name + "]" }', value: {qci: '${ .qci }'}}
              - read:
                  input: {from: '{write: ., name: $workflow.by}'}
                  call: trimtab.get
                  with: {target: acme, path: '/traffic-class[traffic-class-id=gold]/qci'}
            """);

        JsonNode done = until(begin("grade", "{'name': 'gold', 'qci': 4}"), "completed");
        JsonNode again = until(begin("grade", "{'name': 'gold', 'qci': 4}"), "completed");

        assertThat(done.at("/output/value").asInt()).isEqualTo(4);
        JsonNode made = rest.get("/api/v1/transactions/"
                        + done.at("/steps/0/transaction").asLong())
                .json();
        assertThat(made.get("principal").asText()).isEqualTo("workflow grade");
        assertThat(made.get("comment").asText()).startsWith("class gold (grade").endsWith("for admin)");
        assertThat(again.at("/steps/0/result").asText()).isEqualTo("unchanged");
    }

    @Test
    void aDryRunListsTheTransactionsAndChangesNothing() {
        defined("two-steps", """
            do:
              - one: {call: trimtab.set, with: {operations: [{target: acme, update: '/traffic-class[traffic-class-id=dry]', value: {qci: 1}}]}}
              - two: {call: trimtab.get, with: {target: acme, path: '/traffic-class[traffic-class-id=dry]/qci'}}
            """);

        JsonNode plan =
                rest.post("/api/v1/workflows/two-steps/instances?dry-run", "").json();

        assertThat(plan.at("/transactions/0/operations/0/path").asText()).contains("dry");
        assertThat(plan.at("/output/value").asInt()).isEqualTo(1);
        assertThat(rest.get("/aether/v2.1.x/acme/traffic-class/dry").status()).isEqualTo(404);
    }

    @Test
    void anApprovalWaitsForItsGroupAndARefusalFailsTheStep() {
        defined("ask", """
            do:
              - ask: {call: trimtab.approve, with: {group: readers, question: 'Shall it?', within: PT1H}}
            """);
        String reader = RestFixture.basic("reader");

        String id = begin("ask", "");
        JsonNode seen = rest.sendAs(reader, "GET", INSTANCES + id, "").json();
        Answer byAdmin = rest.post(INSTANCES + id + "/approval", "{'approved': true}");
        Answer hidden = rest.sendAs(RestFixture.basic("nobody"), "POST", INSTANCES + id + "/approval", "{}");
        rest.sendAs(reader, "POST", INSTANCES + id + "/approval", "{'approved': true, 'comment': 'fine'}");
        String other = begin("ask", "");
        rest.sendAs(reader, "POST", INSTANCES + other + "/approval", "{'approved': false}");

        assertThat(seen.at("/waiting/question").asText()).isEqualTo("Shall it?");
        assertThat(byAdmin.status()).isEqualTo(403);
        assertThat(hidden.status()).isIn(400, 404);
        assertThat(until(id, "completed").at("/output/by").asText()).isEqualTo("reader");
        assertThat(until(other, "failed").at("/error/detail").asText()).contains("refused by reader");
        assertThat(rest.sendAs(reader, "POST", INSTANCES + other + "/retry", "").status())
                .isIn(403, 404);
    }

    @Test
    void anApprovalCanExcludeThePersonWhoAsked() {
        defined("four-eyes", """
            do:
              - ask: {call: trimtab.approve, with: {group: administrator, question: 'Shall it?', within: PT1H, exclude-requester: true}}
            """.replace("administrator", Account.ADMINISTRATOR));
        rest.post(
                "/api/v1/users",
                "{'name': 'second', 'password': '" + TestAccounts.PASSWORD + "', 'groups': ['" + Account.ADMINISTRATOR
                        + "']}");
        String id = begin("four-eyes", "");

        JsonNode waiting = rest.get(INSTANCES + id).json();
        Answer own = rest.post(INSTANCES + id + "/approval", "{'approved': true}");
        Answer other =
                rest.sendAs(RestFixture.basic("second"), "POST", INSTANCES + id + "/approval", "{'approved': true}");

        assertThat(waiting.at("/waiting/excluded").asText()).isEqualTo("admin");
        assertThat(own.status()).isEqualTo(403);
        assertThat(own.text()).contains("admin asked for this");
        assertThat(other.status()).as(other.text()).isEqualTo(200);
        assertThat(until(id, "completed").at("/output/by").asText()).isEqualTo("second");
    }

    @Test
    void onlyTheAskedGroupCanSkipItsRefusal() {
        String ask =
                "{call: trimtab.approve, with: {group: administrator, question: 'Shall it?', within: PT1H, exclude-requester: true}}";
        defined("plain-gate", "do: [{ask: " + ask + "}]");
        defined(
                "caught-gate",
                "do: [{careful: {try: [{ask: " + ask
                        + "}], catch: {do: [{stop: {raise: {error: {type: 'urn:no', status: 500, title: 'no'}}}}]}}}]");
        rest.post(
                "/api/v1/users",
                "{'name': 'board', 'password': '" + TestAccounts.PASSWORD + "', 'groups': ['administrator']}");
        String board = RestFixture.basic("board");

        for (String name : List.of("plain-gate", "caught-gate")) {
            String id = begin(name, "");
            rest.sendAs(board, "POST", INSTANCES + id + "/approval", "{'approved': false}");
            until(id, "failed");

            Answer own = rest.post(INSTANCES + id + "/skip", "{'reason': 'mine'}");
            assertThat(own.status()).as(own.text()).isEqualTo(403);
            rest.sendAs(board, "POST", INSTANCES + id + "/skip", "{'reason': 'after all'}");
            until(id, "completed");
        }
    }

    @Test
    void aQuestionOfAnotherGroupOrWorkflowCannotBeSkipped() {
        defined(
                "inner-gate",
                "do: [{ask: {call: trimtab.approve, with: {group: readers, question: '${ .q + \"?\" }', within: PT1H}}}]");
        defined("outer-gate", "do: [{inner: {run: {workflow: {namespace: test, name: inner-gate, version: 1.0.0}}}}]");
        String refused = begin("inner-gate", "{'q': 'Go'}");
        rest.sendAs(RestFixture.basic("reader"), "POST", INSTANCES + refused + "/approval", "{'approved': false}");
        String unasked = begin("inner-gate", "{'q': 1}");
        String outer = begin("outer-gate", "");
        await().until(() ->
                rest.post(INSTANCES + outer + ".1/cancel", "{'reason': 'x'}").status() == 200);

        assertThat(List.of(refused, unasked, outer))
                .allSatisfy(id -> until(id, "failed"))
                .map(id ->
                        rest.post(INSTANCES + id + "/skip", "{'reason': 'x'}").status())
                .containsExactly(403, 409, 409);
    }

    @Test
    void aLateAnswerDoesNotGoToTheNextQuestion() {
        defined("two-questions", """
            do:
              - one: {call: trimtab.approve, with: {group: administrator, question: 'First?', within: PT1H}}
              - two: {call: trimtab.approve, with: {group: administrator, question: 'Second?', within: PT1H}}
            """);
        String id = begin("two-questions", "");
        String url = INSTANCES + id + "/approval";

        Answer first = rest.post(url, "{'approved': true}");
        Answer late = rest.post(url, "{'approved': true}");

        assertThat(first.json().at("/waiting/number").asInt()).isEqualTo(2);
        assertThat(late.status()).isEqualTo(409);
        assertThat(late.text()).contains("question 2: Second?");
        rest.post(url, "{'approved': true, 'question': 2}");
        until(id, "completed");
    }

    @Test
    void anUndoTakesBackStepsWithoutCompensateOrNamesThem() {
        String tasks = """
            do:
              - one: {call: trimtab.set, with: {operations: [{target: acme, update: '/traffic-class[traffic-class-id=%1$s]', value: {qci: 1}}]}}
              - two: {call: trimtab.set, with: {operations: [{target: acme, update: '/traffic-class[traffic-class-id=%1$s]', value: {qci: 2}}]}%2$s}
              - end: {raise: {error: {type: 'urn:no', status: 500, title: 'no'}}}
            """;
        defined("bare", tasks.formatted("bare", ""));
        defined("partly", tasks.formatted("partly", ", metadata: {compensate: [{back: {set: {n: 0}}}]}"));

        List<String> reasons = Stream.of("bare", "partly")
                .map(name -> {
                    String id = begin(name, "");
                    until(id, "failed");
                    rest.post(INSTANCES + id + "/cancel", "{'reason': 'wrong'}");
                    return until(id, "compensated").at("/error/detail").asText();
                })
                .toList();

        assertThat(rest.get("/aether/v2.1.x/acme/traffic-class/bare").status()).isEqualTo(404);
        assertThat(reasons.getFirst()).isEqualTo("cancelled by admin: wrong");
        assertThat(reasons.getLast()).contains("not undone: one (transaction ").doesNotContain("two");
    }

    @Test
    void theRequesterIsExcludedUnderAnotherNameAndSoIsAProgram() {
        defined("same-person", """
            schedule:
              on:
                one: {with: {type: dev.trimtab.change, target: probe, path: /lock}}
            do:
              - ask: {call: trimtab.approve, with: {group: administrator, question: 'Shall it?', within: PT1H, exclude-requester: true}}
            """);
        var workflows = rest.platform.workflows();
        Principal ada = ofProvider("ada", "1", true);
        workflows.starter().start(ada, "same-person", null, RestFixture.JSON.createObjectNode());
        var edit = new Edit.Put(dev.trimtab.model.Path.parse("/lock/code"), "\"1\"", null);
        rest.platform
                .kernel()
                .transactions()
                .commit(new Command(ada, List.of(Operation.of(new TargetId("probe"), edit))));

        var waiting = await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> workflows.instances(
                                ada,
                                one -> one.workflow().equals("same-person")
                                        && rest.get(INSTANCES + one.id()).json().has("waiting")),
                        all -> all.size() == 2);

        for (var instance : waiting) {
            assertThatThrownBy(() ->
                            workflows.steering().decide(ofProvider("renamed", "1", true), instance.id(), 1, true, ""))
                    .hasMessageContaining("asked for this");
            assertThatThrownBy(() ->
                            workflows.steering().decide(ofProvider("pipeline", "2", false), instance.id(), 1, true, ""))
                    .hasMessageContaining("is not signed in as a person");
            workflows.steering().decide(ofProvider("ben", "3", true), instance.id(), 1, true, "");
            assertThat(until(instance.id(), "completed").at("/output/by").asText())
                    .isEqualTo("ben");
        }
    }

    private static Principal ofProvider(String name, String subject, boolean isPerson) {
        return new Principal(name, Set.of(Account.ADMINISTRATOR), "oidc")
                .with(new ProviderAccount("https://login.example.org", subject, isPerson));
    }

    @Test
    void aRepeatedStartWithAnIdempotencyKeyGivesTheFirstInstance() {
        defined("once", "do: [{a: {set: {n: 1}}}]");
        String url = "/api/v1/workflows/once/instances";

        List<String> ids = IntStream.range(0, 4)
                .parallel()
                .mapToObj(_ -> rest.post(url, "{'rate': 1.50}", "Idempotency-Key", "k")
                        .json()
                        .path("id")
                        .asText())
                .toList();
        Answer otherInput = rest.post(url, "{'rate': 2}", "Idempotency-Key", "k");
        Answer otherKey = rest.post(url, "{'rate': 1.50}", "Idempotency-Key", "l");

        assertThat(ids)
                .containsOnly(ids.getFirst())
                .doesNotContain("", otherKey.json().get("id").asText());
        assertThat(otherInput.status()).isEqualTo(422);
        assertThat(otherInput.text()).contains("key-reused");
    }

    @Test
    void anInputThatIsNestedTooDeeplyIsRefused() {
        defined("nested", "do: [{a: {wait: PT1S}}]");

        Answer refused = rest.post("/api/v1/workflows/nested/instances", "[".repeat(999) + "]".repeat(999));

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.text()).contains("more than 256 levels");
    }

    @Test
    void allFailedInstancesOfAWorkflowAreCancelledAtOnce() {
        defined("break", "do: [{end: {raise: {error: {type: 'urn:no', status: 500, title: 'no'}}}}]");
        String first = begin("break", "");
        until(first, "failed");
        until(begin("break", ""), "failed");
        String cancel = "/api/v1/workflows/break/cancel-failed";

        Answer byReader = rest.sendAs(RestFixture.basic("reader"), "POST", cancel, "{'reason': 'mine'}");
        Answer done = rest.post(cancel, "{'reason': 'mended'}");

        assertThat(byReader.status()).isIn(403, 404);
        assertThat(done.json().toString()).isEqualTo("{\"cancelled\":2,\"left\":0}");
        assertThat(until(first, "cancelled").at("/error/detail").asText()).isEqualTo("cancelled by admin: mended");
    }

    @Test
    void aDefinitionWithMistakesIsRefusedWithTheirLines() {
        Answer wrong = define("wrong", """
            do:
              - one: {call: trimtab.get, with: {target: acme, path: /sight}}
              - two: {fork: {}}
            """);
        Answer unknown = define("unknown", """
            do:
              - one: {call: trimtab.get, with: {target: acme, path: /sight}}
              - two: {call: trimtab.get, with: {target: acme, path: '${ "/" + entry("site"; {"site-id": .s}) + "/slize" }'}}
            """);

        assertThat(wrong.status()).isEqualTo(422);
        assertThat(wrong.text()).contains("line 4: task 'two' does nothing that is supported");
        assertThat(unknown.text())
                .contains("line 3: model aether 2.1.0 has no node /sight")
                .contains("line 4: model aether 2.1.0 has no node /site/slize");
    }

    @Test
    void aChangeStartsAWorkflowOnceForEachObjectOnBehalfOfWhoMadeIt() {
        defined("follow", """
            schedule:
              on:
                one: {with: {type: dev.trimtab.change, target: acme, path: /traffic-class, data: .before == null and .after.qci == 7}}
            do:
              - mark:
                  call: trimtab.set
                  with: {operations: [{target: acme, update: '${ .path }', value: {description: '${ "new: " + .keys["traffic-class-id"] }'}}]}
            """);

        rest.patch(
                "/aether/v2.1.x/acme",
                "{'traffic-class': [{'traffic-class-id': 'a', 'qci': 7}, {'traffic-class-id': 'b', 'qci': 7},"
                        + " {'traffic-class-id': 'c', 'qci': 8}]}");

        await().until(
                        () -> rest.get("/api/v1/workflow-instances?workflow=follow&status=completed")
                                .json(),
                        json -> json.get("total").asInt() == 2);
        assertThat(rest.get("/aether/v2.1.x/acme/traffic-class/b")
                        .json()
                        .get("description")
                        .asText())
                .isEqualTo("new: b");
        assertThat(rest.get("/aether/v2.1.x/acme/traffic-class/c").json().has("description"))
                .isFalse();
        assertThat(rest.get("/api/v1/workflow-instances?workflow=follow")
                        .json()
                        .at("/instances/0/by")
                        .asText())
                .isEqualTo("admin");
    }

    @Test
    void aListenerGetsTheChangeThatItWaitsFor() {
        defined("wait-for", """
            do:
              - hear:
                  listen: {to: {one: {with: {type: dev.trimtab.change, path: /traffic-class, data: '.after.qci == $context.qci'}}}}
                  timeout: {after: PT1M}
            """.replace("do:\n", "do:\n  - keep: {set: '${ . }', export: {as: .}}\n"));

        String id = begin("wait-for", "{'qci': 11}");
        rest.put("/aether/v2.1.x/acme/traffic-class/ten", "{'qci': 10}");
        rest.put("/aether/v2.1.x/acme/traffic-class/eleven", "{'qci': 11}");

        assertThat(until(id, "completed").at("/output/0/keys/traffic-class-id").asText())
                .isEqualTo("eleven");
    }
}
