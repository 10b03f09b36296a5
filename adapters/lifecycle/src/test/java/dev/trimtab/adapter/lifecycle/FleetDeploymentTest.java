package dev.trimtab.adapter.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.adapter.kubernetes.KubeKind;
import dev.trimtab.fixtures.kubernetes.FleetStandIn;
import dev.trimtab.fixtures.kubernetes.KubeStore;
import dev.trimtab.fixtures.kubernetes.MemoryStore;
import dev.trimtab.fixtures.kubernetes.SimulatedClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The method {@code fleet} against simulated clusters, and what is common to all methods. */
@Tag("rare")
final class FleetDeploymentTest {
    private static final String VALUE = "/bundle[name=hello]/release[name=hello]/value[path=a]";
    private static final String NO_GLOBAL = "- at '': additional properties 'global' not allowed";

    private final SimulatedClusters clusters = new SimulatedClusters(3);
    private final MemoryStore manager = clusters.server().store();

    @TempDir
    private Path folder;

    private FakeContext context;
    private RunningAdapter adapter;

    @BeforeEach
    void deploy() throws IOException {
        context = RunningAdapter.context(folder);
        adapter = new RunningAdapter(context, folder);
        adapter.replace("/", clusters.configuration(List.of("hello")));
        clusters.names().forEach(cluster -> adapter.expectOn(cluster, "health=ready", "running-version=1.0.0"));
    }

    @AfterEach
    void stop() {
        adapter.close();
        clusters.close();
    }

    @Test
    void eachClusterHasItsOwnVersionAndHealth() {
        clusters.fleet().setUnhealthy("edge-02", "1.1.0", true);

        adapter.pin("edge-01", "1.1.0");
        adapter.pin("edge-02", "1.1.0");

        adapter.expectOn("edge-01", "health=ready", "running-version=1.1.0");
        adapter.expectOn("edge-02", "health=unhealthy", "running-version=1.1.0", "does not have minimum availability");
        adapter.expect("/systems/system[name=cluster:edge-01]", "status=in-sync");
        adapter.expect("/systems/system[name=cluster:edge-02]", "status=waiting");
        assertThat(clusters.fleet().running("edge-03")).isEqualTo(Map.of("hello/hello", "1.0.0"));
        assertThat(adapter.get("/cluster[name=edge-02]/state")).contains("unhealthy");
        assertThat(adapter.get("/cluster[name=edge-01]/state")).contains("ready");

        clusters.fleet().setUnhealthy("edge-03", "1.0.0", true);
        adapter.expectOn("edge-03", "health=unhealthy");
    }

    @Test
    void healthOfTheOldVersionDoesNotCountForTheNewOne() {
        clusters.setDelay(Duration.ofHours(1));

        adapter.pin("edge-01", "1.1.0");

        adapter.expectOn(
                "edge-01", "wanted-version=1.1.0", "running-version=1.0.0", "health=progressing", "has not sent 1.1.0");
    }

    @Test
    void offlineClusterIsUnknownAndCatchesUp() {
        clusters.fleet().setOffline("edge-01", true);
        adapter.expectOn("edge-01", "health=unknown");
        adapter.expect("/cluster[name=edge-01]/state", "connection=offline", "last checked in", "observed=");

        adapter.pin("edge-01", "1.1.0");
        adapter.expectOn("edge-01", "health=unknown", "wanted-version=1.1.0", "running-version=1.0.0");
        clusters.fleet().setOffline("edge-01", false);

        adapter.expectOn("edge-01", "health=ready", "running-version=1.1.0");
    }

    @Test
    void faultsAreShownAtTheirClusterAndHoldUpNoOther() {
        clusters.fleet().removeFromRepositories("2.0.0");
        adapter.update(
                "/cluster[name=stranger]",
                "{'method':'fleet','fleet-manager':'simulated','label':[{'name':'tier','value':'edge'}]}");
        adapter.pin("edge-01", "2.0.0");
        adapter.pin("edge-02", "1.1.0");

        adapter.expectOn("edge-01", "health=failed", "no chart version found", "running-version=1.0.0");
        adapter.expect("/cluster[name=stranger]/state", "Fleet has no cluster 'stranger'");
        adapter.expectOn("edge-02", "health=ready", "running-version=1.1.0");
    }

    @Test
    void registryWithoutTlsIsNamedInTheSecretOfTheHelmOp() {
        clusters.fleet().serveWithoutTls("plain.example.org");
        adapter.update("/chart[name=hello]", "{'repository':'oci://plain.example.org/charts'}");
        adapter.expectOn("edge-01", "health=failed", "HTTP response to HTTPS client");

        adapter.update("/chart[name=hello]", "{'plain-http':true}");
        adapter.expectOn("edge-01", "health=ready");

        adapter.update("/chart[name=hello]", "{'credentials':'login'}");
        adapter.expectOn("edge-01", "health=failed", "fleet-default/login needs the key basicHTTP");

        ObjectNode login = KubeKind.SECRET.object(FleetStandIn.WORKSPACE, "login", Map.of());
        login.putObject("data").put("basicHTTP", Values.base64("true"));
        manager.apply(KubeKind.SECRET, login);
        adapter.expectOn("edge-01", "health=ready");
    }

    @Test
    void upgradeThatFailsForGoodIsFailedWithItsReason() {
        clusters.fleet().breakChart("1.1.0");

        adapter.pin("edge-01", "1.1.0");

        adapter.expectOn("edge-01", "health=failed", "YAML parse error", "running-version=1.0.0");
        adapter.expect(
                "/cluster[name=edge-01]/state/deployment[name=hello]/release[name=hello]", "running-version=1.0.0");
    }

    @Test
    void failureFromBeforeAChangeDoesNotCountForIt() {
        clusters.fleet().removeFromRepositories("1.1.0");
        adapter.pin("edge-01", "1.1.0");
        adapter.expectOn("edge-01", "health=failed");
        clusters.setDelay(Duration.ofHours(1));

        adapter.pin("edge-01", "2.0.0");

        adapter.expectOn("edge-01", "health=progressing", "from before the change");
    }

    @Test
    void failureFromBeforeAChangeStaysOldAfterARestartUntilTheAgentIsBack() throws IOException {
        clusters.fleet().setSchema(values -> values.contains("WRONG") ? "- WRONG is too short" : "");
        adapter.update(VALUE, "{'secret':'WRONG'}");
        clusters.names().forEach(cluster -> adapter.expectOn(cluster, "(secret) is too short"));
        clusters.fleet().setOffline("edge-01", true);
        checkIn("edge-01", Duration.ofMinutes(10));
        adapter.update(VALUE, "{'secret':'second'}");
        adapter.expectOn("edge-01", "from before the change");
        adapter.close();
        ObjectNode aged = helmOp("edge-01");
        aged.withObject("/metadata/annotations")
                .put(
                        "trimtab.dev/changed",
                        Instant.now().minus(Duration.ofMinutes(5)).toString());
        manager.apply(FleetStandIn.HELM_OP, aged);
        ObjectNode configuration = clusters.configuration(List.of("hello"));
        configuration
                .withArray("/trimtab-lifecycle:bundle/0/release/0/value")
                .addObject()
                .put("path", "a")
                .put("secret", "second");

        adapter = new RunningAdapter(context, folder);
        adapter.replace("/", configuration);

        adapter.expect("/cluster[name=edge-01]/state", "connection=online");
        assertThat(adapter.reported() + helmOp("edge-01") + context.storage().read(""))
                .doesNotContain("WRONG");
        adapter.expectOn("edge-01", "from before the change");
        assertThat(helmOp("edge-01").path("spec")).isEqualTo(aged.path("spec"));
        checkIn("edge-01", Duration.ofMinutes(2));
        adapter.expectOn("edge-01", "health=failed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "secret"})
    void newValuesAreNotReadyBeforeFleetHasThem(String kind) {
        String value = "/bundle[name=hello]/release[name=hello]/value[path=a]";
        adapter.update(value, "{'" + kind + "':'one'}");
        await().until(() -> helmOp("edge-01").at("/spec/helm").toString().contains("values"));
        clusters.fleet().reconcileAll();
        adapter.expectOn("edge-01", "health=ready");
        clusters.setDelay(Duration.ofHours(1));

        adapter.update(value, "{'" + kind + "':'two'}");

        adapter.expectOn("edge-01", "health=progressing", "has not sent");
        clusters.fleet().reconcileAll();
        adapter.expectOn("edge-01", "health=ready");
    }

    @Test
    void wrongRepositoryWithTheSameVersionFails() {
        clusters.fleet().removeRepository("/typo");

        adapter.update("/chart[name=hello]", "{'repository':'oci://" + SimulatedClusters.REGISTRY + "/typo'}");

        adapter.expectOn("edge-01", "health=failed", "repository not found", "running-version=1.0.0");
    }

    @Test
    void newTagIsNotReadyWhileFleetHasTheOldCommit() {
        adapter.replace(
                "/chart[name=hello]",
                "{'source':{'repository':'https://git.example.org/hello.git','chart-path':'chart'},'version':[{'version':'1.0.0'},{'version':'1.1.0'},{'version':'2.0.0'}]}");
        await().until(() -> manager.list(FleetStandIn.GIT_REPO, "", "").size() == 3);
        adapter.expectOn("edge-01", "health=ready");
        clusters.fleet().setFetching(true);

        adapter.pin("edge-01", "1.1.0");

        await().until(() -> manager.list(FleetStandIn.GIT_REPO, "", "").stream()
                .anyMatch(repo -> repo.at("/status/observedGeneration").asInt() == 2));
        clusters.fleet().setUnhealthy("edge-01", "1.0.0", true);
        adapter.expectOn("edge-01", "health=progressing", "has not sent 1.1.0", "running-version=1.0.0");
        clusters.fleet().setFetching(false);
        adapter.expectOn("edge-01", "health=ready", "running-version=1.1.0");
    }

    @Test
    void lastObservationOutlastsARestart() throws IOException {
        await().until(() ->
                context.storage().read("lifecycle/edge/seen/edge-01").toString().contains("1.0.0"));
        String observed = adapter.leaves().get("/cluster[name=edge-01]/state/observed");
        adapter.close();
        clusters.server().close();

        adapter = new RunningAdapter(context, folder);
        adapter.replace("/", clusters.configuration(List.of("hello")));

        adapter.expect(
                "/cluster[name=edge-01]/state",
                "connection=unknown",
                "observed=" + String.valueOf(observed).replace("\"", ""));
        adapter.expectOn("edge-01", "health=unknown", "running-version=1.0.0");
    }

    @Test
    void expiredTokenMakesClustersUnknownAndLosesNoChange() {
        clusters.server().refuseWith(401);
        adapter.expect("/cluster[name=edge-03]/state", "Unauthorized", "has expired");
        adapter.expectOn("edge-03", "health=unknown");
        adapter.pin("edge-01", "1.1.0");

        clusters.server().refuseWith(0);

        adapter.expectOn("edge-01", "health=ready", "running-version=1.1.0");
    }

    @Test
    void chartOfAHostThatIsNotAllowedIsNotDeployedAndRemovesNothing() {
        context.forbid("elsewhere.example.org");

        adapter.update("/chart[name=hello]", "{'repository':'oci://elsewhere.example.org/charts'}");

        adapter.expectOn("edge-01", "health=failed", "not listed");
        assertThat(helmOp("edge-01").at("/spec/helm/repo").asText()).contains(SimulatedClusters.REGISTRY);
    }

    @Test
    void valuesAreLayeredAndSecretsGoIntoASecret() throws IOException {
        adapter.update(
                "/bundle[name=hello]/release[name=hello]",
                "{'value':[{'path':'a.b','json':'1'},{'path':'a.c\\\\.d','text':'${ x }'},{'path':'a.key','secret':'hunter2'},{'path':'z','text':'bundle'}]}");
        adapter.update(
                "/cluster-group[name=edge]/override[bundle=hello][release=hello]",
                "{'value':[{'path':'a.b','json':'2'},{'path':'z','text':'group'}]}");
        adapter.update(
                "/cluster[name=edge-01]/deployment[name=hello]/override[release=hello]",
                "{'value':[{'path':'z','text':'007'}]}");

        await().untilAsserted(() -> assertThat(helmOp("edge-01").at("/spec/helm/values"))
                .hasToString("{\"a\":{\"b\":2,\"c.d\":\"${ x }\"},\"z\":\"007\"}"));
        adapter.expectOn("edge-01", "health=ready");
        String name = helmOp("edge-01")
                .at("/spec/helm/valuesFrom/0/secretKeyRef/name")
                .asText();
        JsonNode secret =
                manager.get(KubeKind.SECRET, FleetStandIn.WORKSPACE, name).orElseThrow();
        assertThat(Base64.getDecoder()
                        .decode(secret.path("data").elements().next().asText()))
                .asString()
                .isEqualTo("{\"a\":{\"key\":\"hunter2\"}}");
        assertThat(helmOp("edge-01").toString() + context.storage().read("") + adapter.reported())
                .doesNotContain("hunter2");
    }

    @Test
    void secretWithTheNameOfTheHelmOpIsReplacedAndNoneIsLeft() {
        String name = KubeStore.name(helmOp("edge-01"));
        Map<String, String> labels = Map.of(Owner.TARGET, "edge", Owner.CLUSTER, "edge-01");
        manager.apply(KubeKind.SECRET, KubeKind.SECRET.object(FleetStandIn.WORKSPACE, name, labels));
        ObjectNode fleets = manager.apply(
                KubeKind.SECRET,
                KubeKind.SECRET.object(FleetStandIn.WORKSPACE, KubeStore.name(helmOp("edge-02")), Map.of()));

        adapter.update(
                "/bundle[name=hello]/release[name=hello]",
                "{'value':[{'path':'host','text':'db1'},{'path':'key','secret':'one'}]}");

        await().until(() -> clusters.fleet().values("edge-01", "hello/hello").contains("db1"));
        await().until(() ->
                manager.get(KubeKind.SECRET, FleetStandIn.WORKSPACE, name).isEmpty());
        adapter.delete("/deployment[name=hello]");
        await().untilAsserted(
                        () -> assertThat(manager.list(KubeKind.SECRET, "", "")).containsExactly(fleets));
    }

    @Test
    void lastValueGoesWhenItIsDeleted() {
        String value = "/bundle[name=hello]/release[name=hello]/value[path=debug]";
        assertThat(clusters.fleet().values("edge-01", "hello/hello")).isEmpty();
        adapter.update(value, "{'text':'on'}");
        await().until(() -> clusters.fleet().values("edge-01", "hello/hello").contains("debug"));

        adapter.delete(value);

        await().untilAsserted(() ->
                assertThat(clusters.fleet().values("edge-01", "hello/hello")).doesNotContain("debug"));
        assertThat(helmOp("edge-01").at("/spec/helm").has("values"))
                .as("where Kubernetes turns {} into null")
                .isFalse();
        adapter.expectOn("edge-01", "health=ready");
    }

    @Test
    void refusedChangeOfOnlyASecretFailsAndIsNeverQuoted() {
        clusters.fleet().setSchema(values -> values.contains("WRONG") ? "- WRONG is too short" : "");
        adapter.update(VALUE, "{'secret':'first'}");
        await().until(() -> helmOp("edge-01").at("/spec/helm").has("valuesFrom"));
        clusters.fleet().reconcileAll();

        adapter.update(VALUE, "{'secret':'WRONG'}");

        await().until(() -> adapter.reported().contains("(secret) is too short"));
        clusters.names().forEach(cluster -> adapter.expectOn(cluster, "health=failed"));
        clusters.fleet().setSchema(_ -> "- WRONG was refused late");
        adapter.update(VALUE, "{'secret':'third'}");
        adapter.expectOn("edge-01", "(secret) was refused late");
        assertThat(adapter.reported()).doesNotContain("WRONG");
    }

    @Test
    void emptiedMapDoesNotBecomeNull() {
        adapter.update(VALUE, "{'json':'{\\'cpu\\':2}'}");
        await().until(() -> clusters.fleet().values("edge-01", "hello/hello").contains("cpu"));

        adapter.update(VALUE, "{'json':'{}'}");

        await().until(() -> clusters.fleet().values("edge-01", "hello/hello").equals("{\"a\":{}}"));
        assertThat(helmOp("edge-01").at("/metadata/generation").asInt()).isEqualTo(3);
    }

    @Test
    void lastValueGoesAlthoughTheSchemaForbidsGlobalButNotIfItIsRequired() {
        clusters.fleet()
                .setSchema(values -> values.contains("global") ? "- at '': missing property 'a'\n" + NO_GLOBAL : "");
        adapter.update(VALUE, "{'text':'debug'}");
        await().until(() -> clusters.fleet().values("edge-01", "hello/hello").contains("debug"));
        adapter.delete(VALUE);
        adapter.expectOn("edge-01", "health=failed", "missing property");

        clusters.fleet().setSchema(values -> values.contains("global") ? NO_GLOBAL : "");
        clusters.fleet().reconcileAll();

        await().until(() -> !clusters.fleet().values("edge-01", "hello/hello").contains("debug"));
        adapter.expectOn("edge-01", "health=ready");
        adapter.update(VALUE, "{'text':'again'}");
        await().until(() -> !helmOp("edge-01").at("/spec/helm").has("skipSchemaValidation"));
    }

    @Test
    void driftIsRepairedAndOtherPeoplesObjectsStay() {
        manager.apply(FleetStandIn.HELM_OP, FleetStandIn.HELM_OP.object(FleetStandIn.WORKSPACE, "theirs", Map.of()));
        ObjectNode edited = helmOp("edge-01");
        edited.withObject("/spec/helm").put("version", "0.1.0");

        manager.apply(FleetStandIn.HELM_OP, edited);

        await().untilAsserted(() ->
                assertThat(helmOp("edge-01").at("/spec/helm/version").asText()).isEqualTo("1.0.0"));
        adapter.delete("/deployment[name=hello]");
        await().untilAsserted(() -> assertThat(manager.list(FleetStandIn.HELM_OP, "", ""))
                .extracting(KubeStore::name)
                .containsExactly("theirs"));
    }

    @Test
    void clusterThatLeftWhileTheAdapterWasDownIsCleared() throws IOException {
        adapter.close();
        ObjectNode configuration = clusters.configuration(List.of("hello"));
        configuration.withArrayProperty("trimtab-lifecycle:cluster").remove(0);
        JsonNode untouched = helmOp("edge-02");

        adapter = new RunningAdapter(context, folder);
        adapter.replace("/", configuration);

        adapter.expectOn("edge-02", "health=ready");
        await().untilAsserted(
                        () -> assertThat(clusters.fleet().running("edge-01")).isEmpty());
        await().untilAsserted(() -> assertThat(context.storage().read("lifecycle/") + adapter.reported())
                .doesNotContain("edge-01"));
        assertThat(helmOp("edge-02")).isEqualTo(untouched);
    }

    @Test
    void groupsAreMirroredAndOneThatMatchesNothingIsAWarning() {
        adapter.update("/cluster-group[name=moon]", "{'selector':[{'label':'tier','value':['moon']}]}");

        adapter.expect("/cluster-group[name=moon]/state", "clusters=0", "warning=The group matches no cluster.");
        adapter.expect("/cluster-group[name=edge]/state", "clusters=3");
        assertThat(adapter.get("/trimtab-adapter:accounting")).contains("moon", "matches no cluster");
        await().untilAsserted(() -> assertThat(manager.list(FleetStandIn.CLUSTER_GROUP, "", ""))
                .singleElement()
                .asString()
                .contains("\"key\":\"tier\""));

        adapter.delete("/cluster-group[name=moon]");
        await().untilAsserted(() -> assertThat(adapter.leaves().toString()).doesNotContain("moon"));
    }

    @Test
    void withoutHelmOnlyItsClustersSaySo() throws IOException {
        adapter.close();
        adapter = new RunningAdapter(
                context.setting("helm", folder.resolve("no-helm").toString()), folder);
        adapter.replace("/", clusters.configuration(List.of("hello")));

        adapter.replace(
                "/cluster[name=edge-01]",
                "{'api-server':'" + clusters.server().url() + "','label':[{'name':'tier','value':'edge'}]}");

        adapter.expectOn("edge-01", "health=failed", "Helm cannot be run", "adapters.lifecycle.helm");
        adapter.expectOn("edge-02", "health=ready");
        assertThat(manager.list(FleetStandIn.HELM_OP, "", "trimtab.dev/cluster=edge-01"))
                .isEmpty();
    }

    @Test
    void targetCannotChooseTheHelmProgram() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new LifecycleAdapter()
                        .start(RunningAdapter.context(folder).option("helm", "other")))
                .withMessageContaining("no option 'helm'");
    }

    private void checkIn(String name, Duration ago) {
        ObjectNode cluster =
                manager.get(FleetStandIn.CLUSTER, FleetStandIn.WORKSPACE, name).orElseThrow();
        cluster.withObject("/status/agent")
                .put("lastSeen", Instant.now().minus(ago).toString());
        manager.setStatus(FleetStandIn.CLUSTER, cluster, cluster.withObjectProperty("status"));
    }

    private ObjectNode helmOp(String cluster) {
        return manager.list(FleetStandIn.HELM_OP, "", "trimtab.dev/cluster=" + cluster)
                .getFirst();
    }
}
