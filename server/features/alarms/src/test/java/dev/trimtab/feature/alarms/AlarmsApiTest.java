package dev.trimtab.feature.alarms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.cluster.status.Disk;
import dev.trimtab.cluster.status.Role;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.core.feed.TargetChanges;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.core.target.AdapterAccess;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.alarms.source.BackendAlarms;
import dev.trimtab.feature.alarms.source.NodeAlarms;
import dev.trimtab.feature.alarms.source.ServerAlarms;
import dev.trimtab.feature.alarms.source.TargetFindings;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.adapter.AdapterHost;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rights, settings and the server's own alarms, on a server in memory. */
class AlarmsApiTest {
    private static final String SYSTEM = "/system/v1.0.x/system/system";
    private static final String ALARMS = "/api/v1/alarms";
    private static final AlarmType TYPE = new AlarmType("fault", "Mend it.");

    private final List<Finding> found = new CopyOnWriteArrayList<>();
    private volatile Disk disk = new Disk(100L << 30, 50L << 30);
    private RestFixture rest;

    @BeforeEach
    void serve(@TempDir java.nio.file.Path folder) {
        var source = new AlarmSource() {
            @Override
            public String name() {
                return "the test";
            }

            @Override
            public List<AlarmType> types() {
                return List.of(TYPE);
            }

            @Override
            public Duration interval() {
                return Duration.ofMillis(50);
            }

            @Override
            public void check(Findings findings) {
                found.forEach(findings::raise);
            }
        };
        var other = new Feature() {
            @Override
            public String name() {
                return "other";
            }

            @Override
            public List<AlarmSource> alarms() {
                return List.of(source);
            }
        };
        rest = new RestFixture(folder, List.of(alarms(() -> disk), _ -> other));
    }

    static Function<Platform, Feature> alarms(Supplier<Disk> disk) {
        return p -> new AlarmsFeature(
                p.kernel(),
                p.base().logins(),
                p.base().proxies(),
                p.changeSets(),
                p.changeRequests(),
                p.workflows(),
                p.base().backends(),
                p.base().supervisor(),
                p.base().cluster(),
                p.features()::alarms,
                disk,
                _ -> AdapterHost.access(AdapterAccess.NONE, CredentialSource.NONE));
    }

    @AfterEach
    void stop() {
        rest.close();
    }

    private void raise(String... resources) {
        Stream.of(resources)
                .forEach(resource ->
                        found.add(new Finding(TYPE.at(Resource.parse(resource)), Severity.MAJOR, "at " + resource)));
        await().until(() -> rest.get(ALARMS).json().path("total").asInt() == found.size());
    }

    private RestFixture.Answer as(String user, String method, String path, String body) {
        return rest.sendAs(RestFixture.basic(user), method, path, body);
    }

    private List<String> seenBy(String user) {
        return as(user, "GET", ALARMS, "").json().findValuesAsText("resource");
    }

    private JsonNode alarm(String member, String value) {
        return await().until(
                        () -> rest.get(ALARMS)
                                .json()
                                .path("alarms")
                                .valueStream()
                                .filter(one -> one.path(member).asText().equals(value))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private void awaitNone() {
        await().untilAsserted(() -> {
            JsonNode list = rest.get(ALARMS).json();
            assertThat(list.path("alarms")).isEmpty();
            assertThat(list.path("fresh").asBoolean()).isTrue();
        });
    }

    @Test
    void anAlarmHasTheRightsOfItsResource() {
        String berlin = "acme:/site[site-id=berlin]";
        String oslo = "acme:/site[site-id=oslo]";
        raise("acme:/", berlin, oslo, "acme:/template[template-id=a]", "probe:/", "system:/");

        assertThat(seenBy("berliner")).containsExactlyInAnyOrder("acme:/", berlin);
        assertThat(seenBy("reader")).containsExactlyInAnyOrder("acme:/", berlin, oslo);
        assertThat(seenBy("stranger")).isEmpty();
        assertThat(as("stranger", "GET", ALARMS, "").json().at("/counts/major").asInt())
                .isZero();
        assertThat(as("stranger", "GET", ALARMS + "?target=acme", "").status()).isEqualTo(404);
        assertThat(as(
                                "berliner",
                                "GET",
                                ALARMS + "/"
                                        + alarm("resource", oslo).path("id").asText(),
                                "")
                        .status())
                .isEqualTo(404);

        BiFunction<String, String, Integer> ack = (user, resource) -> as(
                        user,
                        "POST",
                        alarm("resource", resource).path("url").asText() + "/set-operator-state",
                        "{'state': 'ack', 'text': 'mine'}")
                .status();
        assertThat(ack.apply("berliner", berlin)).isEqualTo(204);
        assertThat(ack.apply("berliner", "acme:/")).isEqualTo(403);
        assertThat(ack.apply("berliner", oslo)).isEqualTo(404);
        assertThat(ack.apply("reader", oslo)).isEqualTo(403);
        assertThat(alarm("operatorState", "ack").path("operator").asText()).isEqualTo("berliner");
        assertThat(rest.get("/api/v1/audit?action=call").json().findValuesAsText("outcome"))
                .containsExactly("denied", "denied", "done");
    }

    @Test
    void whatABackendSaysIsForReadersOfTheWholeTarget() {
        found.add(new Finding(
                AlarmType.BACKEND_REFUSED.at(Resource.parse("acme:/"), "core"),
                Severity.MAJOR,
                "oslo's rate 4711 is refused"));
        String url = alarm("type", "backend-refused").path("url").asText();
        await().untilAsserted(() -> assertThat(rest.get(url).text()).contains("4711"));

        assertThat(rest.get(ALARMS).text()).contains("4711");
        assertThat(as("berliner", "GET", ALARMS, "").text())
                .contains("backend-refused")
                .doesNotContain("4711");
        assertThat(as("berliner", "GET", url, "").text())
                .contains("backend-refused")
                .doesNotContain("4711");
    }

    @Test
    void nobodyWithoutRightsIsToldThatAllIsWell() {
        awaitNone();

        JsonNode list = as("stranger", "GET", ALARMS, "").json();

        assertThat(list.path("well").asBoolean()).isFalse();
        assertThat(list.path("fresh").asBoolean()).isFalse();
        assertThat(list.at("/unchecked/0").asText()).contains("You may read no target");
        assertThat(as("berliner", "GET", ALARMS, "").json().path("unchecked").toString())
                .doesNotContain("no target");
    }

    @Test
    @Timeout(120)
    void theEventStreamTellsEachOfTheirOwnAlarms() throws Exception {
        var request = HttpRequest.newBuilder(rest.uri("/api/v1/events"))
                .header("Authorization", RestFixture.basic("berliner"))
                .build();
        try (var client = HttpClient.newHttpClient();
                Stream<String> lines = client.send(request, HttpResponse.BodyHandlers.ofLines())
                        .body()) {
            raise("acme:/site[site-id=oslo]");
            raise("acme:/site[site-id=berlin]");

            assertThat(lines.filter(line -> line.contains("alarm-list"))
                            .findFirst()
                            .orElseThrow())
                    .contains("at acme:/site[site-id=berlin]")
                    .doesNotContain("oslo", "number-of-alarms");
        }
    }

    @Test
    void selectorsChooseAlarmsAndShelvesFollowTheLabels() {
        String region = SYSTEM + "/targets/target/acme/label/region";
        String shelf = SYSTEM + "/alarms/shelf/works";
        raise("acme:/", "probe:/");
        assertThat(rest.put(shelf, "{'selector': 'region=north'}").text()).contains("matches no target");
        assertThat(rest.put(shelf, "{'selector': 'region in north'}").text()).contains("at character 11");
        rest.put(region, "{'value': 'north'}");

        assertThat(rest.get(ALARMS + "?selector=region").json().findValuesAsText("resource"))
                .containsExactly("acme:/");
        assertThat(rest.get(ALARMS + "?offset=1").json().path("alarms")).hasSize(1);
        assertThat(as("stranger", "GET", ALARMS + "?selector=region", "").status())
                .isEqualTo(404);

        rest.put(shelf, "{'selector': 'region=north'}");
        await().untilAsserted(() -> assertThat(seenBy("admin")).containsExactly("probe:/"));
        rest.put(region, "{'value': 'south'}");
        assertThat(alarm("type", "setting-without-effect").path("text").asText())
                .contains("'region=north', which matches no target");
        alarm("resource", "acme:/");
    }

    @Test
    void closedAndShelvedAlarmsAreNotCounted() {
        raise("acme:/", "probe:/");
        rest.post(alarm("target", "acme").path("url").asText() + "/set-operator-state", "{'state': 'closed'}");
        assertThat(rest.post(alarm("target", "probe").path("url").asText() + "/shelve", "{'minutes': 0}")
                        .status())
                .isEqualTo(422);
        rest.post(alarm("target", "probe").path("url").asText() + "/shelve", "{'minutes': 30, 'text': 'tonight'}");

        JsonNode shelved = rest.get(ALARMS + "?shelved").json();
        assertThat(shelved.path("counts").toString()).contains("\"major\":0", "\"closed\":1", "\"shelved\":1");
        assertThat(shelved.at("/alarms/0/note").asText()).isEqualTo("Shelved. tonight");

        assertThat(rest.post(shelved.at("/alarms/0/url").asText() + "/unshelve", "")
                        .status())
                .isEqualTo(204);
        assertThat(rest.get(ALARMS).json().at("/counts/major").asInt()).isEqualTo(1);

        rest.put(SYSTEM + "/alarms/shelf/works", "{'resource': ['probe:/']}");
        String url = await().until(
                        () -> rest.get(ALARMS + "?shelved")
                                .json()
                                .at("/alarms/0/url")
                                .asText(),
                        text -> !text.isEmpty());
        assertThat(rest.post(url + "/unshelve", "").text()).contains("the shelf works matches this alarm");

        found.removeFirst();
        awaitNone();
        assertThat(rest.post(SYSTEM + "/alarms/alarm-list/purge-alarms", "")
                        .json()
                        .path("purged-alarms")
                        .asInt())
                .isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            rule/a  | {'model': 'aether', 'path': '/site/upf/port', 'above': 1} | has a config false number at /site/upf/port
            rule/a  | {'model': 'aether', 'path': '/site/upf/measured/up', 'equals': 'no'} | that can be 'no'
            rule/a  | {'model': 'aether', 'path': '/site[site-id=a][site-id=b]/upf/measured/dropped', 'above': 1} | no version
            rule/a  | {'model': 'aether', 'path': '/site/upf/measured/dropped', 'above': 1, 'clear-at': 2} | clear-at is at most
            rule/a  | {'model': 'system', 'path': '/system/alarms/alarm-list/number-of-alarms', 'above': 1} | no version
            shelf/a | {'alarm-type': ['unreachable']} | there is no alarm type unreachable
            shelf/a | {'resource': ['acme:/sites']} | /sites is no node of acme
            shelf/a | {'resource': ['acme:/site[site-id']} | is no resource
            shelf/a | {'resource': ['acme:/'], 'until': '2027-02-30T06:00:00Z'} | no date and time
            shelf/a | {'description': 'all'} | Name resources
            route/a | {'alertmanager': {'url': 'http://127.0.0.1:1'}} | 127.0.0.1:1 is not allowed
            route/a | {'alertmanager': {'url': 'http://127.0.0.1:1', 'credentials': 'a'}} | only sent over HTTPS
            route/a | {'slack': {'url': 'http://127.0.0.1:1/services/a'}} | 127.0.0.1:1 is not allowed
            route/a | {'pagerduty': {'routing-key': 'short'}} | does not fit the type
            route/a | {'webhook': {'url': 'http://127.0.0.1:1', 'header': ['X-Key']}} | Name the credentials
            route/a | {'mail': {'server': '127.0.0.1', 'from': 'a@example.org, b', 'to': ['b@example.org']}} | an address alone
            """)
    void settingsThatCannotWorkAreRefused(String entry, String body, String cause) {
        RestFixture.Answer answer = rest.put(SYSTEM + "/alarms/" + entry, body);

        assertThat(answer.status()).isEqualTo(422);
        assertThat(answer.text()).contains(cause);
    }

    @Test
    void aRuleWithASelectorFollowsTheLabels() {
        rest.put("/aether/v2.1.x/acme/site/berlin", "{'upf': [{'upf-id': 'a', 'address': 'a.example', 'port': 1}]}");
        var dropped = new Edit.Put(Path.parse("/site[site-id=berlin]/upf[upf-id=a]/measured/dropped"), "\"101\"", null);
        rest.platform.kernel().targets().report(new TargetId("acme"), List.of(dropped), Instant.now());
        rest.put(
                SYSTEM + "/alarms/rule/drops",
                "{'model': 'aether', 'selector': '!lab', 'path': '/site/upf/measured/dropped', 'above': 100}");
        alarm("qualifier", "drops");

        rest.put(SYSTEM + "/targets/target/acme/label/lab", "{'value': 'yes'}");

        await().untilAsserted(() ->
                assertThat(rest.get(ALARMS).json().findValuesAsText("type")).containsExactly("setting-without-effect"));
    }

    @Test
    void aRuleHasHysteresisAndKeepsItsAlarmWhileTheValueIsUnknown() {
        String leaf = "/site[site-id=berlin]/upf[upf-id=a]/measured/dropped";
        rest.put("/aether/v2.1.x/acme/site/berlin", "{'upf': [{'upf-id': 'a', 'address': 'a.example', 'port': 1}]}");
        Consumer<Edit> report =
                edit -> rest.platform.kernel().targets().report(new TargetId("acme"), List.of(edit), Instant.now());
        String rule = "{'model': 'aether', 'path': '/site/upf/measured/dropped', ";
        rest.put(
                SYSTEM + "/alarms/rule/drops",
                rule + "'above': 100, 'clear-at': 50, 'text': 'Packets are lost.', 'severity': 'major'}");
        // The second rule tells when a value has been looked at.
        rest.put(SYSTEM + "/alarms/rule/seen", rule + "'equals': '60', 'if-missing': 'clear'}");
        Supplier<List<String>> raised = () -> rest.get(ALARMS).json().findValuesAsText("qualifier");

        report.accept(new Edit.Put(Path.parse(leaf), "\"101\"", null));
        assertThat(alarm("qualifier", "drops").path("text").asText())
                .startsWith("Packets are lost. " + leaf + " is above 100");

        report.accept(new Edit.Put(Path.parse(leaf), "\"60\"", null));
        await().untilAsserted(() -> assertThat(raised.get()).containsExactly("drops", "seen"));
        report.accept(new Edit.Delete(Path.parse(leaf), "\"60\""));
        await().untilAsserted(() -> assertThat(raised.get()).containsExactly("drops"));

        report.accept(new Edit.Put(Path.parse(leaf), "\"50\"", null));
        awaitNone();
    }

    @Test
    void alarmOfAnEntryThatOnlyTheBackendHasStaysWhileTheBackendIsAway() {
        var acme = new TargetId("acme");
        var targets = rest.platform.kernel().targets();
        String connection = SYSTEM + "/targets/target/acme/connection";
        String rule = "{'model': 'aether', 'path': '/site/upf/measured/dropped', 'above': 100";
        rest.put(connection, "{'address': '127.0.0.1', 'tls': false}");
        rest.put(SYSTEM + "/alarms/rule/drops", rule + "}");
        rest.put(SYSTEM + "/alarms/rule/seen", rule + ", 'if-missing': 'clear'}");
        Supplier<List<String>> raised = () -> rest.get(ALARMS).json().findValuesAsText("qualifier");
        Path leaf = Path.parse("/site[site-id=berlin]/upf[upf-id=a]/measured/dropped");
        targets.report(acme, List.of(new Edit.Put(leaf, "\"101\"", null)), Instant.now());
        await().untilAsserted(() -> assertThat(raised.get()).contains("drops", "seen"));

        // Dials go on reporting.
        var model = targets.require(acme).model();
        targets.show(acme, "dials", model, model.newOperationalTree().takeSnapshot(), Instant.now());

        await().untilAsserted(() -> assertThat(raised.get()).contains("drops").doesNotContain("seen"));
        rest.delete(connection);
        awaitNone();
    }

    @Test
    void aTargetThatIsGoneTakesItsAlarmsAlongAndLeavesItsShelfUsable() {
        raise("acme:/");
        rest.post(alarm("target", "acme").path("url").asText() + "/shelve", "{'minutes': 30}");
        rest.delete(SYSTEM + "/targets/target/acme");
        found.clear();
        await().untilAsserted(
                        () -> assertThat(rest.get(SYSTEM + "/alarms").text()).doesNotContain("acme"));

        assertThat(rest.put(SYSTEM + "/alarms/shelf/works", "{'resource': ['acme:/site']}")
                        .status())
                .isEqualTo(201);
        assertThat(alarm("type", "setting-without-effect").path("text").asText())
                .isEqualTo("The shelf works names the target acme, which does not exist");

        rest.put(SYSTEM + "/targets/target/acme", "{'model': 'aether', 'version': '2.1.0'}");
        awaitNone();
        raise("acme:/");
    }

    @Test
    void smallDiskRaisesItsAlarmBeforeChangesAreRefused() {
        disk = new Disk(1000L << 20, 300L << 20);

        assertThat(alarm("type", "disk-low").toString()).contains("has only 300 MiB free", "minor");
    }

    @Test
    void diskAndMemoryNearTheirLimits() {
        disk = new Disk(100L << 30, 2L << 30);
        assertThat(alarm("type", "disk-low").path("severity").asText()).isEqualTo("critical");
        disk = new Disk(100L << 30, 50L << 30);

        rest.patch(SYSTEM + "/targets/target/probe", "{'quota': 1}");
        for (int i = 0; rest.platform.kernel().targets().bytes(new TargetId("probe")) < 900_000; i++) {
            assertThat(rest.put("/probe/v1.0.x/probe/things/thing/t" + i, "{'tag': ['" + "x".repeat(30_000) + "']}")
                            .status())
                    .isBetween(200, 204);
        }
        assertThat(alarm("type", "memory-low").path("resource").asText()).isEqualTo("probe:/");
        rest.delete(SYSTEM + "/targets/target/probe/quota");
        awaitNone();
    }

    @Test
    void aFailedWorkflowUntilItIsCancelled() {
        String definition =
                "{document: {dsl: 1.0.0, namespace: t, name: break, version: 1.0.0}, do: [{end: {raise: {error: {type: about:blank, status: 500, title: Broken}}}}]}";
        assertThat(rest.put(SYSTEM + "/workflows/workflow/break/1.0.0", "{'definition': '" + definition + "'}")
                        .status())
                .isBetween(200, 204);
        String id = rest.post("/api/v1/workflows/break/instances", "")
                .json()
                .path("id")
                .asText();

        JsonNode alarm = alarm("type", "workflow-failed");
        assertThat(alarm.path("text").asText()).isEqualTo("The workflow break has failed: Broken");
        assertThat(alarm.path("link").asText()).isEqualTo("/workflows/" + id);

        rest.post("/api/v1/workflows/break/cancel-failed", "{'reason': 'mended'}");
        awaitNone();
    }

    @Test
    void onlyTargetsThatHaveChangedAreCheckedAgain() {
        Targets targets = rest.platform.kernel().targets();
        var cache = new TargetFindings(targets, TargetChanges.Aspect.STATUS);
        List<String> checked = new ArrayList<>();
        List<Finding> raised = new ArrayList<>();
        Consumer<String> check = settings -> {
            checked.clear();
            raised.clear();
            cache.check(
                    settings,
                    (view, own) -> {
                        TargetId target = view.snapshot().target();
                        checked.add(target.value());
                        own.raise(new Finding(TYPE.at(Resource.of(target)), Severity.MINOR, target.value()));
                    },
                    new Found(raised));
        };
        Path error = Path.parse("/system/targets/target[name=probe]/state/last-error");
        targets.report(TargetId.SYSTEM, List.of(new Edit.Put(error, "\"lost\"", null)), Instant.now());
        check.accept("first");
        List<String> all = List.copyOf(checked);
        assertThat(all).contains("acme", "probe");

        targets.report(TargetId.SYSTEM, List.of(new Edit.Put(error, "\"again\"", null)), Instant.now());
        check.accept("first");
        assertThat(checked).containsExactly("probe");
        assertThat(raised).extracting(Finding::text).isEqualTo(all);

        check.accept("second");
        assertThat(checked).isEqualTo(all);

        rest.delete(SYSTEM + "/targets/target/probe");
        check.accept("second");
        assertThat(checked).doesNotContain("acme");
        assertThat(raised).extracting(Finding::text).contains("acme").doesNotContain("probe");
    }

    @Test
    void aBackendThatCannotBeReadByItsNatureRaisesNone() {
        rest.put(SYSTEM + "/targets/target/acme/connection", "{'address': 'device.example'}");
        rest.put(SYSTEM + "/targets/target/probe/connection", "{'address': 'device.example'}");
        BiConsumer<String, String> report = (target, state) -> rest.platform
                .kernel()
                .targets()
                .report(
                        TargetId.SYSTEM,
                        List.of(new Edit.Put(
                                Path.parse("/system/targets/target[name=" + target + "]/state"),
                                state.replace('\'', '"'),
                                null)),
                        Instant.now());
        String doubt = "{'connection': 'connected', 'sync': 'not-verified', ";
        List<Finding> raised = new ArrayList<>();
        var findings = new Found(raised);
        var source = new BackendAlarms(rest.platform.kernel().targets(), InstantSource.system());

        report.accept("acme", doubt + "'system': [{'name': 'ws://cell.example', 'status': 'not-verified'}]}");
        report.accept("probe", doubt + "'cause': 'unreadable', 'last-error': 'UNIMPLEMENTED'}");
        source.check(findings);
        assertThat(raised).isEmpty();
        assertThat(source.notInSync()).isEmpty();

        report.accept("probe", doubt + "'cause': 'other', 'last-error': 'the backend could not be compared'}");
        report.accept("acme", "{'connection': 'connected', 'sync': 'pending', 'applied-revision': '3'}");
        source.check(findings);
        assertThat(raised)
                .extracting(finding -> finding.id().type())
                .containsExactly("backend-behind", "backend-not-verified");
        assertThat(source.notInSync()).hasSize(2);
        raised.clear();
        report.accept("acme", "{'connection': 'connected', 'sync': 'pending', 'cause': 'unreadable'}");
        source.check(findings);
        assertThat(raised).extracting(finding -> finding.id().type()).contains("backend-unreadable");
        await().untilAsserted(() ->
                assertThat(rest.get(ALARMS).text()).contains("\"well\":false", "\"backendsNotInSync\":2"));
        assertThat(as("stranger", "GET", ALARMS, "")
                        .json()
                        .path("backendsNotInSync")
                        .asInt())
                .isZero();

        raised.clear();
        report.accept("probe", doubt + "'cause': 'no-answer', 'last-error': 'it hangs'}");
        source.check(findings);
        assertThat(raised).extracting(Finding::text).contains("The backend of probe keeps failing: it hangs");
    }

    /** Shows findings at once, whatever their delays. */
    private record Found(List<Finding> all) implements Findings {
        @Override
        public void raise(Finding finding) {
            all.add(finding);
        }

        @Override
        public void explain(AlarmId cause, AlarmId effects) {}

        @Override
        public void keep(Predicate<AlarmId> unknown) {}

        @Override
        public void keepBriefly(Predicate<AlarmId> unknown) {}

        @Override
        public boolean isRaised(AlarmId id) {
            return false;
        }
    }

    private static List<String> foundBy(AlarmSource source) throws InterruptedException {
        var found = new Found(new ArrayList<>());
        source.check(found);
        return found.all().stream()
                .map(one -> one.id().type() + " " + one.text())
                .toList();
    }

    @Test
    void aFollowerThatIsNotReadyAndHasLittleRoom() throws InterruptedException {
        var node = new ClusterStatus.Node(
                "n2",
                "",
                Role.FOLLOWER,
                false,
                1,
                1,
                "",
                1,
                "it catches up",
                List.of(),
                List.of("its clock differs"),
                List.of(),
                List.of(),
                new Disk(100L << 30, 8L << 30));
        var status = new ClusterStatus("c", "n1", 1, 2, 0, List.of(node), List.of());

        assertThat(foundBy(new NodeAlarms(() -> status, InstantSource.system())))
                .containsExactly(
                        "node-warning The node n2 is not ready: it catches up",
                        "node-disk-low The disk of the data folder of node n2 is 92 % full",
                        "node-warning The node n2: its clock differs");
    }

    @Test
    void backgroundWorkThatKeepsFailing() {
        var source = new ServerAlarms(rest.platform.kernel(), rest.supervisor, rest.platform.workflows(), () -> disk);
        try (var _ = rest.supervisor.start(Periodic.onLeader("sweeping", Duration.ofMillis(1), () -> {
            throw new IllegalStateException("no broom");
        }))) {
            await().untilAsserted(() -> assertThat(foundBy(source))
                    .singleElement()
                    .asString()
                    .startsWith("controller-failing The background work 'sweeping' keeps failing"));
        }
    }

    @Test
    void similarAlarmsAreGroupedByALabel() {
        rest.put(SYSTEM + "/targets/target/acme/label/region", "{'value': 'north'}");
        raise(IntStream.range(0, 5)
                .mapToObj(i -> "acme:/site[site-id=s" + i + "]")
                .toArray(String[]::new));
        assertThat(rest.get(ALARMS + "?group-by=region").json().path("groups")).isEmpty();
        raise("acme:/", "probe:/");

        JsonNode list = rest.get(ALARMS + "?group-by=region").json();

        assertThat(list.path("groups").toString()).contains("\"id\":\"fault:north\"", "\"count\":6");
        assertThat(list.findValuesAsText("resource")).containsExactly("probe:/");
        assertThat(list.at("/counts/major").asInt()).isEqualTo(7);
        assertThat(rest.get(ALARMS + "?group-by=region&group=fault:north")
                        .json()
                        .path("alarms"))
                .hasSize(6);
        assertThat(as("berliner", "GET", ALARMS + "?group-by=region", "").json().path("groups"))
                .isEmpty();
        assertThat(rest.get(ALARMS + "?group-by=a%20b").status()).isEqualTo(400);
        assertThat(rest.get(ALARMS + "?group=fault:north").status()).isEqualTo(400);
    }

    @Test
    void historyKeepsAnAlarmAfterItHasLeftTheListAndShowsItToItsReaders() {
        String history = "/api/v1/history?kind=alarm";
        raise("acme:/site[site-id=rome]", "probe:/door");
        assertThat(rest.get(history + "&target=probe").json().findValuesAsText("result"))
                .containsExactly("raised");

        found.clear();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> rest.store.records("alarms/past/").size() == 2);
        rest.post(SYSTEM + "/alarms/alarm-list/purge-alarms", "");

        assertThat(rest.store.records("alarms/list/")).isEmpty();
        assertThat(rest.get(history).json().findValuesAsText("result")).containsExactly("cleared", "cleared");
        assertThat(as("reader", "GET", history, "").json().findValuesAsText("what"))
                .containsExactly("at acme:/site[site-id=rome]");
        assertThat(as("berliner", "GET", history, "").json().path("rows")).isEmpty();
        assertThat(rest.get(history + "&principal=admin").json().path("rows")).isEmpty();

        rest.delete(SYSTEM + "/targets/target/probe?allow-effects=delete");
        rest.put(SYSTEM + "/targets/target/probe", "{'model': 'probe', 'version': '1.0.0'}");
        assertThat(rest.get(history + "&target=probe").json().path("rows")).isEmpty();
    }
}
