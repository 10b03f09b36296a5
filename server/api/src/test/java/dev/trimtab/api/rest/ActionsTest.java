package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.identity.Account;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.rest.RestFixture.Answer;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Urls;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PathRule;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.port.action.ActionCall;
import dev.trimtab.core.port.action.ActionHandler;
import dev.trimtab.core.port.action.ActionService;
import dev.trimtab.core.port.action.Actions;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Actions and RPCs over REST, implemented by a feature. */
class ActionsTest {
    private static final String MODEL = """
            module plant {
              yang-version 1.1; namespace "urn:plant"; prefix p;
              import trimtab-extensions { prefix tt; }
              identity kind; identity fire { base kind; }
              list pump {
                key name;
                leaf name { type string; }
                leaf limit { type uint8; default 10; }
                leaf-list valve { type string; }
                action start {
                  description "Starts the pump.";
                  input {
                    leaf speed { type uint8; mandatory true; must ". <= ../../limit" { error-message "too fast"; } }
                    leaf ramp { type uint8; default 3; when "../speed > 5"; }
                    leaf valve { type leafref { path "../../valve"; } }
                    leaf other { type leafref { path "/pump/name"; } }
                    leaf pin { type uint16; tt:secret; }
                    choice until { leaf minutes { type uint8; } leaf forever { type empty; } }
                    list step { key at; unique level; max-elements 2; leaf at { type uint8; } leaf level { type uint8; } }
                  }
                  output { leaf state { type string; mandatory true; } leaf code { type string; tt:secret; } }
                }
                action drain;
                action broken { input { leaf x { type leafref { path "../../nothing"; } } } }
              }
              augment /pump { when "limit > 50"; action boost; }
              container faults {
                config false;
                action purge;
                list fault {
                  key "resource kind qualifier";
                  leaf resource { type union { type instance-identifier { require-instance false; } type string; } }
                  leaf kind { type identityref { base kind; } }
                  leaf qualifier { type string; }
                  leaf open { type boolean; }
                }
              }
              augment /faults/fault { action close { input { must "../open = 'true'"; leaf text { type string; } } } }
              rpc echo {
                input { leaf text { type string; } leaf same { type leafref { path "/echo/text"; } } choice how { mandatory true; leaf loud { type empty; } leaf soft { type empty; } } }
                output { list line { leaf text { type string; } must "text != 'bad'"; } }
              }
            }
            """;
    private static final String ROOT = "/plant/v1.0.x/works";
    private static final String START = ROOT + "/pump/a/start";
    private static final List<ActionCall> CALLS = new CopyOnWriteArrayList<>();

    private static RestFixture rest;
    private static volatile ActionHandler answer = _ -> null;

    @BeforeAll
    static void start(@TempDir java.nio.file.Path folder) throws IOException {
        rest = new RestFixture(folder, List.of(_ -> new Feature() {
            @Override
            public String name() {
                return "pumps";
            }

            @Override
            public void actions(Actions actions) {
                for (String path :
                        List.of("/pump/start", "/pump/boost", "/faults/purge", "/faults/fault/close", "/plant:echo")) {
                    actions.register("plant", path, call -> {
                        CALLS.add(call);
                        return answer.call(call);
                    });
                }
            }
        }));
        ObjectNode model = RestFixture.JSON.createObjectNode();
        model.putArray("source")
                .addObject()
                .put("file-name", "plant.yang")
                .put("text", MODEL)
                .put("implemented", true);
        Answer added = rest.put("/api/v1/models/plant/1.0.0", model.toString().replace("'", "\\u0027"));
        assertThat(added.json().path("warnings").valueStream().map(JsonNode::asText))
                .singleElement()
                .asString()
                .contains("/pump/broken cannot be called");
        rest.post("/api/v1/targets", "{'name': 'works', 'model': 'plant', 'version': '1.0.0'}");
        rest.put(ROOT, "{'pump': [{'name': 'a', 'valve': ['v1']}, {'name': 'start', 'limit': 99}]}");
        report("{'fault': [{'resource': 'acme:/site[id=a,b]', 'kind': 'fire', 'qualifier': '', 'open': true},"
                + " {'resource': 'x', 'kind': 'fire', 'qualifier': 'q', 'open': false}]}");
    }

    private static void report(String json) {
        rest.platform
                .kernel()
                .targets()
                .report(
                        new TargetId("works"),
                        List.of(new Edit.Put(Path.parse("/faults"), json(json).toString(), null)),
                        Instant.now());
    }

    @AfterAll
    static void stop() {
        rest.close();
    }

    @BeforeEach
    void forget() {
        CALLS.clear();
        answer = _ -> null;
    }

    private static JsonNode json(String text) {
        return Json.read(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void handlerGetsTheNodeAndTheInputWithTheDefaultsInUse() {
        answer = _ -> json("{'state': 'running'}");

        Answer fast = rest.post(START, "{'speed': 7, 'valve': 'v1', 'other': 'start', 'pin': 1234}");
        rest.post("/api/v1/targets/works/actions?path=" + Urls.encode("/pump[name=a]/start"), "{'speed': 1}");

        assertThat(fast.json()).isEqualTo(json("{'state': 'running'}"));
        assertThat(CALLS)
                .extracting(ActionCall::input)
                .containsExactly(
                        json("{'speed': 7, 'ramp': 3, 'valve': 'v1', 'other': 'start', 'pin': 1234}"),
                        json("{'speed': 1}"));
        assertThat(CALLS.getFirst().path()).hasToString("/pump[name=a]");
        assertThat(CALLS.getFirst().principal().subject()).isEqualTo("admin");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {}                                                                  | /speed         | mandatory
            {'speed': 11}                                                       | /speed         | must
            {'speed': 300}                                                      | /speed         | range
            {'speed': 1, 'ramp': 1}                                             | /ramp          | when
            {'speed': 1, 'valve': 'v2'}                                         | /valve         | leafref
            {'speed': 1, 'other': 'b'}                                          | /other         | leafref
            {'speed': 1, 'what': 1}                                             | /what          | unknown-element
            {'speed': 1, 'minutes': 1, 'forever': [null]}                       | /forever       | choice
            {'speed': 1, 'step': [{'at': 1, 'level': 1}, {'at': 2, 'level': 1}]} | /step[at=1]    | unique
            {'speed': 1, 'step': [{'at': 1}, {'at': 2}, {'at': 3}]}             | /step          | max-elements
            """)
    void inputThatBreaksTheModelReachesNoHandler(String input, String path, String rule) {
        Answer refused = rest.post(START, input);

        assertThat(refused.status()).as(refused.text()).isEqualTo(422);
        assertThat(refused.json().at("/violations/0/path").asText()).isEqualTo("/pump[name=a]/start" + path);
        assertThat(refused.json().at("/violations/0/rule").asText()).isEqualTo(rule);
        assertThat(CALLS).isEmpty();
    }

    @Test
    void leafOfAnInputHasAPickList() {
        Answer picks = rest.get("/api/v1/targets/works/pick-list?path=" + Urls.encode("/pump[name=a]/start/valve"));

        assertThat(picks.json().findValuesAsText("value")).as(picks.text()).containsExactly("v1");
    }

    @Test
    void rpcIsAnActionOfTheRoot() {
        answer = _ -> json("{'line': [{'text': 'b'}, {'text': 'a'}]}");

        assertThat(rest.post(ROOT + "/echo", "{'text': 'a', 'same': 'a', 'loud': [null]}")
                        .json())
                .isEqualTo(json("{'line': [{'text': 'b'}, {'text': 'a'}]}"));
        assertThat(rest.post(ROOT + "/echo", "{'text': 'a', 'same': 'b', 'loud': [null]}")
                        .status())
                .isEqualTo(422);
        assertThat(rest.post(ROOT + "/echo", "").status()).isEqualTo(422);
        assertThat(CALLS).singleElement().extracting(ActionCall::path).isEqualTo(Path.ROOT);
    }

    @Test
    void entryOfStateWithOddKeysHasActionsThatSeeItsState() {
        String open = ROOT + "/faults/fault/" + Urls.encode("acme:/site[id=a,b]") + "/fire//close";

        Answer closed = rest.post(open, "");

        assertThat(closed.status()).as(closed.text()).isEqualTo(204);
        assertThat(CALLS.getFirst().path().elements().getLast().keys())
                .containsEntry("resource", "acme:/site[id=a,b]")
                .containsEntry("qualifier", "");
        assertThat(rest.post(
                                "/api/v1/targets/works/actions?path="
                                        + Urls.encode(
                                                CALLS.getFirst().actionPath().toString()),
                                "")
                        .status())
                .isEqualTo(200);
        assertThat(rest.post(ROOT + "/faults/fault/x/fire/q/close", "").status())
                .isEqualTo(422);
        assertThat(rest.post(ROOT + "/faults/fault/y/fire/q/close", "").status())
                .isEqualTo(404);
        assertThat(rest.post(ROOT + "/faults/purge", "").status()).isEqualTo(204);
    }

    @Test
    void conditionOfAnAugmentHoldsForItsAction() {
        assertThat(rest.post(ROOT + "/pump/start/boost", "").status()).isEqualTo(204);
        assertThat(rest.post(ROOT + "/pump/a/boost", "").status()).isEqualTo(422);
    }

    @Test
    void requestsThatCannotBeCallsAreRefused() {
        assertThat(rest.post(ROOT + "/pump/b/start", "{'speed': 1}").status()).isEqualTo(404);
        assertThat(rest.post(ROOT + "/pump/a/drain", "").status()).isEqualTo(501);
        assertThat(rest.post(START + "?dry-run=true", "{'speed': 1}").status()).isEqualTo(400);
        assertThat(rest.post(START, "{'speed': 1}", "Idempotency-Key", "k").status())
                .isEqualTo(400);
        assertThat(rest.post(START, "{'speed': 1, 'pin': '(secret)'}").status()).isEqualTo(400);
        assertThat(rest.post(START, "{").status()).isEqualTo(400);
        assertThat(rest.post(START, "{'speed': 1}" + " ".repeat(ActionService.INPUT_BYTES_MAX))
                        .status())
                .isEqualTo(400);
        assertThat(rest.post("/api/v1/targets/works/actions?path=/pump/start", "{'speed': 1}")
                        .status())
                .isEqualTo(400);
        assertThat(rest.post("/api/v1/targets/works/actions?path=/pump", "").status())
                .isEqualTo(404);
        assertThat(rest.get(START).header("Allow")).isEqualTo("POST");
        assertThat(rest.get(ROOT + "/pump/start").json().path("limit").asInt()).isEqualTo(99);
        assertThat(rest.sendAs(RestFixture.basic("stranger"), "POST", START, "{'speed': 1}")
                        .status())
                .isEqualTo(404);
        assertThat(CALLS).isEmpty();
    }

    @Test
    void outputThatBreaksTheModelIsNotPassedOn() {
        assertThat(rest.post(START, "{'speed': 1}").problem()).isEqualTo("action-failed");

        answer = _ -> json("{'line': [{'text': 'good'}, {'text': 'bad'}]}");
        assertThat(rest.post(ROOT + "/echo", "{'soft': [null]}").status()).isEqualTo(502);

        answer = _ -> Json.object().put("state", "x".repeat(ActionService.OUTPUT_BYTES_MAX));
        assertThat(rest.post(START, "{'speed': 1}").text()).contains("was carried out", "bytes");
    }

    @Test
    void secretsAreInNoRefusalAndNoAuditEventAndOnlyRevealedByRight() {
        answer = _ -> json("{'state': 'running', 'code': 'sesame'}");

        assertThat(rest.post(START, "{'speed': 1, 'pin': 987654}").text())
                .contains("pin")
                .doesNotContain("987654");
        assertThat(rest.post(START, "{'speed': 1, 'pin': 54321}").text()).contains("sesame");
        assertThat(rest.sendAs(RestFixture.basic("writer"), "POST", START, "{'speed': 1}")
                        .json()
                        .path("code")
                        .asText())
                .isEqualTo("(secret)");
        await().untilAsserted(
                        () -> assertThat(rest.get("/api/v1/audit?action=call").text())
                                .contains("call works /pump[name=a]/start", "writer", "done", "failed")
                                .doesNotContain("\"pin", "sesame"));
    }

    @Test
    void rightIsAskedForThePathOfTheActionAndARefusalIsAudited() {
        var rules =
                new PolicyDecision(List.of(new PathRule(PathRule.Effect.ALLOW, Path.parse("/pump[name=start]/boost"))));
        List<AuditEvent> events = new ArrayList<>();
        ActionService service = service(
                (_, action, _) -> action == Action.CALL ? rules : PolicyDecision.EVERYTHING,
                events::add,
                ActionService.TIMEOUT);
        service.actions().register("plant", "/pump/boost", _ -> null);

        assertThat(failure(service, "/pump[name=start]/boost")).isEmpty();
        assertThat(failure(service, "/pump[name=start]/drain")).containsInstanceOf(Failure.Denied.class);
        assertThat(events)
                .extracting(AuditEvent::outcome)
                .containsExactly(AuditEvent.Outcome.DONE, AuditEvent.Outcome.DENIED);
    }

    @Test
    void handlerThatTakesTooLongIsInterrupted() {
        List<AuditEvent> events = new ArrayList<>();
        ActionService service = service((_, _, _) -> PolicyDecision.EVERYTHING, events::add, Duration.ofMillis(1));
        var ended = new CompletableFuture<Void>();
        service.actions().register("plant", "/faults/purge", _ -> {
            while (!Thread.interrupted()) {
                LockSupport.park();
            }
            ended.complete(null);
            return null;
        });

        assertThat(failure(service, "/faults/purge")).containsInstanceOf(Failure.ActionFailed.class);
        assertThat(events).extracting(AuditEvent::outcome).containsExactly(AuditEvent.Outcome.UNKNOWN);
        await().until(ended::isDone);
    }

    private static ActionService service(Authorizer authorizer, Audit audit, Duration timeout) {
        return new ActionService(
                rest.platform.kernel().reads(),
                authorizer,
                rest.platform.kernel().transactions().admission(),
                audit,
                timeout);
    }

    private static Optional<Failure> failure(ActionService service, String path) {
        try {
            service.call(
                    new Principal("admin", Set.of(Account.ADMINISTRATOR), "test"),
                    new TargetId("works"),
                    Path.parse(path),
                    new Value.Json(new byte[0], false),
                    false);
            return Optional.empty();
        } catch (FailureException e) {
            return Optional.of(e.failure());
        }
    }

    @Test
    void schemasAreInTheDocumentOfTheModelAndInTheListOfANode() {
        JsonNode document = rest.get("/openapi/plant/v1.0.x.json").json();
        JsonNode listed = rest.get("/api/v1/targets/works/actions?path=" + Urls.encode("/pump[name=a]"))
                .json()
                .path("actions");

        assertThat(document.path("paths")
                        .path("/plant/v1.0.x/{target}/pump/{name}/start")
                        .at("/post/operationId")
                        .asText())
                .isEqualTo("callPumpStart");
        assertThat(document.at("/components/schemas/PumpStartInput/required")).isEqualTo(json("['speed']"));
        assertThat(document.at("/components/schemas/EchoLineOutput/properties/text/type")
                        .asText())
                .isEqualTo("string");
        assertThat(listed.valueStream().map(one -> one.path("name").asText() + " " + one.path("implemented")))
                .containsExactly("boost true", "drain false", "start true");
        assertThat(listed.at("/2/input/properties/step/items/properties/at/type")
                        .asText())
                .isEqualTo("integer");
        assertThat(rest.get("/api/v1/models/plant/1.0.0/schema").json().path("x-yang-actions"))
                .isEqualTo(json("['echo']"));
    }
}
