package dev.trimtab.adapter.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.adapter.kubernetes.KubeKind;
import dev.trimtab.connections.proxy.NoProxy;
import dev.trimtab.connections.proxy.OutboundProxy;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.connections.proxy.ProxyException;
import dev.trimtab.fixtures.kubernetes.ChartRegistry;
import dev.trimtab.fixtures.kubernetes.ExampleDeployment;
import dev.trimtab.fixtures.kubernetes.PodFailure;
import dev.trimtab.fixtures.kubernetes.Programs;
import dev.trimtab.fixtures.kubernetes.RealKubernetes;
import dev.trimtab.testing.Needs;
import dev.trimtab.testing.SimulatedProxy;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The habits of other people's charts, with the real Helm and a real API server. Each test has a cluster and a namespace of one name. The
 * system property {@code trimtab.helm} names another Helm for the adapter, and {@code trimtab.helm3} one that installs before it.
 */
@Needs("kubernetes")
final class ChartsAsTheyAreTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path RESOURCES = Path.of("src/test/resources").toAbsolutePath();
    private static final Path CHART = RESOURCES.resolve("charts/note");
    private static final KubeKind DEPLOYMENT = KubeKind.namespaced("apps/v1", "Deployment");
    private static final KubeKind JOB = KubeKind.namespaced("batch/v1", "Job");
    private static final KubeKind CRD =
            new KubeKind("apiextensions.k8s.io/v1", "CustomResourceDefinition", "customresourcedefinitions", false);
    private static final String RELEASE = "/bundle[name=hello]/release[name=web]";
    private static final String WEB = "{'path':'web','json':'true'}";

    private static RealKubernetes kubernetes;
    private static ChartRegistry registry;

    @TempDir
    private Path folder;

    private FakeContext context;
    private RunningAdapter adapter;

    @BeforeAll
    static void start(@TempDir Path programs) throws IOException {
        kubernetes = new RealKubernetes(programs.resolve("kubernetes"));
        registry = new ChartRegistry(programs.resolve("registry"), List.of("1.0.0"));
        registry.push(CHART, "v1.0.0");
        registry.push(CHART, "1.0.0");
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(registry).ifPresent(ChartRegistry::close);
        Optional.ofNullable(kubernetes).ifPresent(RealKubernetes::close);
    }

    @BeforeEach
    void startAdapter() throws IOException {
        kubernetes.writeCredentials(folder.resolve("credentials/lab"));
        context = RunningAdapter.context(folder)
                .setting(
                        "helm",
                        System.getProperty("trimtab.helm", Programs.path("helm").toString()));
        adapter = new RunningAdapter(context, folder);
    }

    @AfterEach
    void stopAdapter() {
        adapter.close();
    }

    private static String note(String name, String values) {
        return """
            {'trimtab-lifecycle:chart':[{'name':'note','repository':'%s','plain-http':true,'version':[{'version':'1.0.0'}]}],
             'trimtab-lifecycle:bundle':[{'name':'hello','release':[{'name':'web','chart':'note','value':[%s]}],
               'version':[{'version':'2.0.0','release':[{'name':'web','chart-version':'1.0.0'}]}]}],
             'trimtab-lifecycle:cluster':[{'name':'%3$s','api-server':'%4$s','credentials':'lab'}],
             'trimtab-lifecycle:deployment':[{'name':'hello','bundle':'hello','version':'2.0.0','cluster':'%3$s','namespace':'%3$s'}]}""".formatted(registry.ociRepository(), values, name, kubernetes.url());
    }

    @Test
    void clusterIsReadWhileAHookRuns() {
        adapter.replace("/", note("hook", WEB));
        adapter.expectOn("hook", "health=ready");
        adapter.update(
                "/deployment[name=slow]",
                "{'bundle':'hello','version':'2.0.0','cluster':'hook','namespace':'slow',"
                        + "'override':[{'release':'web','value':[{'path':'hook','json':'true'}]}]}");
        soon().until(() -> kubernetes.get(JOB, "slow", "migrate").isPresent());

        kubernetes.breakImage("none");
        kubernetes
                .list(KubeKind.namespaced("v1", "Pod"), "hook", "")
                .forEach(pod -> kubernetes.delete(
                        KubeKind.namespaced("v1", "Pod"),
                        "hook",
                        pod.at("/metadata/name").asText()));

        try {
            adapter.expectOn("hook", "health=unhealthy", "0 of 1 pods", "cannot pull the image none: not found");
            adapter.expect(
                    "/cluster[name=hook]/state/deployment[name=slow]",
                    "health=progressing",
                    "Helm is installing slow/web");
        } finally {
            kubernetes.mendImage("none");
        }
    }

    @Test
    void upgradeThatDropsAVolumeClaimLeavesItForTheUndoAndAnUninstallDeletesIt() {
        adapter.replace("/", note("kept", "{'path':'volume','json':'true'}"));
        adapter.expectOn("kept", "health=ready");
        Optional<String> original = liveClaim("kept");
        assertThat(original).isPresent();

        adapter.update(RELEASE + "/value[path=volume]", "{'json':'false'}");
        soon().until(() -> !values("kept").path("volume").asBoolean());
        adapter.expectOn("kept", "health=ready");
        assertThat(liveClaim("kept")).isEqualTo(original);
        adapter.expect("/systems/system[name=cluster:kept]", "left-behind=", "volume claim kept/data");

        adapter.update(RELEASE + "/value[path=volume]", "{'json':'true'}");
        soon().until(() -> values("kept").path("volume").asBoolean());
        adapter.expectOn("kept", "health=ready");
        assertThat(liveClaim("kept")).isEqualTo(original);

        adapter.delete("/deployment[name=hello]");
        soon().until(() -> liveClaim("kept").isEmpty());
    }

    /** Returns its uid. No controller takes the finalizer off a deleted claim here. */
    private static Optional<String> liveClaim(String namespace) {
        return kubernetes
                .get(KubeKind.namespaced("v1", "PersistentVolumeClaim"), namespace, "data")
                .filter(claim -> !claim.path("metadata").has("deletionTimestamp"))
                .map(claim -> claim.at("/metadata/uid").asText());
    }

    @Test
    void nullThatIsSetOrTakenOutLaterReachesTheCluster() {
        adapter.replace("/", note("later", ""));
        adapter.expectOn("later", "health=ready");

        adapter.update(RELEASE + "/value[path=limits.cpu]", "{'json':'null'}");
        soon().until(() -> !values("later").path("limits").hasNonNull("cpu"));
        adapter.expectOn("later", "health=ready");

        adapter.delete(RELEASE + "/value[path=limits.cpu]");
        soon().until(() -> values("later").path("limits").hasNonNull("cpu"));

        adapter.update(RELEASE + "/value[path=emptyDir]", "{'json':'{}'}");
        soon().until(() -> values("later").has("emptyDir"));
        adapter.expectOn("later", "health=ready");
    }

    @Test
    void releaseThatWasAppliedOnTheClientIsUpgraded() throws IOException {
        String helm3 = System.getProperty("trimtab.helm3");
        new Programs(folder)
                .run(
                        helm3 == null ? "helm" : helm3,
                        "install",
                        "web",
                        CHART.toString(),
                        "--namespace=old",
                        "--create-namespace",
                        "--kubeconfig=" + kubernetes.kubeconfig(),
                        "--labels=trimtab.dev/cluster=old,trimtab.dev/target=edge",
                        helm3 == null ? "--server-side=false" : "--debug=false");

        adapter.replace("/", note("old", WEB));

        adapter.expectOn("old", "health=ready");
        assertThat(values("old").path("web").asBoolean()).isTrue();
    }

    /** The chart repository takes a proxy's requests too, and no other server has the chart's address. */
    @Test
    void chartComesThroughTheProxyAndTheClusterIsReachedWithout() throws IOException {
        adapter.close();
        adapter = new RunningAdapter(context.setting("helm-proxy", registry.httpRepository()), folder);

        adapter.replace(
                "/",
                ExampleDeployment.hello(
                        "'repository':'http://charts.invalid'",
                        "",
                        "'trimtab-lifecycle:cluster':[{'name':'proxy','api-server':'" + kubernetes.url()
                                + "','credentials':'lab'}]"));

        adapter.expectOn("proxy", "health=ready");
    }

    @Test
    void onlyTheChartComesThroughTheOutboundProxy() throws IOException {

        try (var proxy = new SimulatedProxy(Map.of(
                        "outside.invalid:80",
                        URI.create(registry.httpRepository()).getPort()));
                var outbound = new OutboundProxy(new OutboundProxy.Settings(
                        proxy.url(), Optional.of(() -> SimulatedProxy.LOGIN), new NoProxy("")))) {
            adapter.close();
            context.proxies(new Proxies(
                    name -> {
                        throw new ProxyException(name, "does not exist");
                    },
                    outbound));
            adapter = new RunningAdapter(context, folder);

            adapter.replace(
                    "/",
                    ExampleDeployment.hello(
                                    "'repository':'http://outside.invalid'",
                                    "",
                                    "'trimtab-lifecycle:cluster':[{'name':'outbound','api-server':'" + kubernetes.url()
                                            + "','credentials':'lab'}]")
                            .replace("'apps'", "'outbound'"));

            adapter.expectOn("outbound", "health=ready");
            assertThat(proxy.asked()).containsExactly("outside.invalid:80");
        }
    }

    @Test
    void statefulSetIsReadyWhenThePodsAboveItsPartitionAreUpdated() throws IOException {
        kubernetes.addNamespace("partition");
        var set = (ObjectNode) JSON.readTree("""
{"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db", "namespace": "partition"},
 "spec": {"replicas": 3, "selector": {"matchLabels": {"app": "db"}}, "updateStrategy": {"rollingUpdate": {"partition": 2}},
  "template": {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "db", "image": "one"}]}}}}""");
        awaitHealth(set, Health.READY);

        set.withObject("/spec/template/spec/containers/0").put("image", "two");
        JsonNode live = awaitHealth(set, Health.READY);

        assertThat(live.at("/status/updatedReplicas").asInt()).isOne();
        kubernetes.breakImage("three");
        set.withObject("/spec/template/spec/containers/0").put("image", "three");
        awaitHealth(set, Health.UNHEALTHY);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            MISSING_IMAGE | cannot pull the image missing-image: not found
            CRASH_LOOP    | crashes: its container app ended with exit code 3
            OUT_OF_MEMORY | has too little memory: its container app was OOMKilled at its limit of 64Mi
            NO_NODE       | fits on no node: 0/1 nodes are available: 1 Insufficient memory.""")
    void failingPodSaysWhy(PodFailure failure, String reason) throws IOException {
        String name = failure.name().toLowerCase(Locale.ROOT).replace('_', '-');
        kubernetes.breakImage(name, failure);
        ObjectNode deployment = workload("Deployment", name, name);

        soon().untilAsserted(() ->
                assertThat(fault(deployment)).startsWith("pod app-").endsWith(reason));
    }

    @Test
    void podWithoutAProbeIsBelievedOnlyAfterItHasKeptRunning() throws Exception {
        kubernetes.breakImage("restarted", PodFailure.RESTARTED);
        ObjectNode manifest = workload("Deployment", "restarted", "restarted");
        ObjectNode live = awaitHealth(manifest, Health.READY);
        var pods =
                new WorkloadPods(kubernetes.client(), Workload.of(manifest, "").orElseThrow(), live);
        Instant started = Instant.parse("2027-01-01T12:00:00Z");

        assertThat(pods.hiddenFault(started.plusSeconds(59)).orElseThrow().text())
                .endsWith("exit code 9");
        assertThat(pods.hiddenFault(started.plusSeconds(60))).isEmpty();
        assertThat(pods.hiddenFault(started.minusSeconds(3600)))
                .as("the node's clock is ahead")
                .isEmpty();

        live.withObject("/spec/template/spec/containers/0/readinessProbe");
        assertThat(pods.hiddenFault(started)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Deployment", "StatefulSet"})
    void quotaThatRefusesAPodIsNamed(String kind) throws IOException {
        String namespace = "quota-" + kind.toLowerCase(Locale.ROOT);
        var quotas = KubeKind.namespaced("v1", "ResourceQuota");
        ObjectNode quota = quotas.object(namespace, "small", Map.of());
        quota.putObject("spec").putObject("hard").put("limits.memory", "1Mi");
        kubernetes.addNamespace(namespace);
        kubernetes.setStatus(quotas, kubernetes.apply(quotas, quota), (ObjectNode) JSON.readTree("""
                {"hard": {"limits.memory": "1Mi"}, "used": {"limits.memory": "0"}}"""));
        soon().until(() -> kubernetes.refusesPods(namespace));

        ObjectNode workload = workload(kind, namespace, "large");

        soon().untilAsserted(
                        () -> assertThat(fault(workload)).startsWith("a pod cannot be created: exceeded quota: small"));
    }

    @Test
    void podOfAStatefulSetStaysBrokenAfterARollbackUntilItIsDeleted() throws IOException {
        ObjectNode set = workload("StatefulSet", "stuck", "good");
        awaitHealth(set, Health.READY);
        kubernetes.breakImage("typo");
        workload("StatefulSet", "stuck", "typo");
        soon().untilAsserted(() -> assertThat(fault(set)).isEqualTo("pod app-0 cannot pull the image typo: not found"));

        workload("StatefulSet", "stuck", "good");

        soon().untilAsserted(() -> assertThat(fault(set)).endsWith("run: kubectl -n stuck delete pod app-0"));
        kubernetes.delete(KubeKind.namespaced("v1", "Pod"), "stuck", "app-0");
        awaitHealth(set, Health.READY);
    }

    /** Applies a workload with one pod, and gives its manifest. */
    private static ObjectNode workload(String kind, String namespace, String image) throws IOException {
        var manifest = (ObjectNode) JSON.readTree("""
{"apiVersion": "apps/v1", "kind": "%s", "metadata": {"name": "app", "namespace": "%s"},
 "spec": {"selector": {"matchLabels": {"app": "app"}}, "template": {"metadata": {"labels": {"app": "app"}},
  "spec": {"containers": [{"name": "app", "image": "%s", "resources": {"limits": {"memory": "64Mi"}}}]}}}}""".formatted(kind, namespace, image));
        kubernetes.addNamespace(namespace);
        kubernetes.apply(KubeKind.namespaced("apps/v1", kind), manifest);
        return manifest;
    }

    private static String fault(ObjectNode manifest) throws BackendException {
        Workload workload = Workload.of(manifest, "").orElseThrow();
        return new WorkloadPods(
                        kubernetes.client(),
                        workload,
                        workload.read(kubernetes.client()).orElseThrow())
                .worstFault()
                .map(PodFault::text)
                .orElse("");
    }

    private static ObjectNode awaitHealth(ObjectNode manifest, Health wanted) {
        Workload workload = Workload.of(manifest, "").orElseThrow();
        kubernetes.apply(workload.kind(), manifest);
        return soon().until(
                        () -> kubernetes
                                .get(workload.kind(), workload.namespace(), workload.name())
                                .orElseThrow(),
                        live -> workload.status(live, "", "1.0.0").health() == wanted);
    }

    @Test
    void versionWithAVIsInstalled() {
        adapter.replace("/", note("vee", "").replace("1.0.0", "v1.0.0"));

        adapter.expect(
                "/cluster[name=vee]/state/deployment[name=hello]/release[name=web]",
                "health=ready",
                "running-version=v1.0.0");
    }

    @Test
    void imagesThatTheApiServerRewritesAreNoDriftAndOthersAre() throws IOException {
        kubernetes.mirrorImages("mirror", "mirror.example.org/");
        adapter.replace("/", note("mirror", WEB));
        adapter.expectOn("mirror", "health=ready");
        adapter.close();
        adapter = new RunningAdapter(context.option("drift", "report"), folder);
        adapter.replace("/", note("mirror", WEB));

        adapter.expectOn("mirror", "health=ready");
        assertThat(kubernetes.list(KubeKind.SECRET, "mirror", "owner=helm")).hasSize(1);

        ObjectNode edited = kubernetes.get(DEPLOYMENT, "mirror", "web").orElseThrow();
        assertThat(edited.at("/spec/template/spec/containers/0/image").asText()).isEqualTo("mirror.example.org/none");
        edited.withObject("/spec/template/spec/containers/0").put("image", "other");
        edited.withObjectProperty("metadata").retain("name", "namespace");
        kubernetes.apply(DEPLOYMENT, edited);
        adapter.expectOn("mirror", "health=drifted", "changed the images");
    }

    @Test
    void crdsAreUpgradedOnlyByChoice() throws IOException {
        Path next = folder.resolve("note");
        try (Stream<Path> files = Files.walk(CHART)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = next.resolve(CHART.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.writeString(copy, Files.readString(file).replace("edition: first", "edition: second"));
            }
        }
        registry.push(next, "1.1.0");
        adapter.replace("/", note("crds", ""));
        adapter.expectOn("crds", "health=ready");
        adapter.replace("/", note("crds", "").replace("1.0.0", "1.1.0"));
        adapter.expect(
                "/cluster[name=crds]/state/deployment[name=hello]/release[name=web]",
                "health=ready",
                "running-version=1.1.0");
        assertThat(kubernetes.list(CRD, "", "edition=second")).isEmpty();

        adapter.update("/chart[name=note]", "{'crds':'upgrade'}");

        soon().until(() -> kubernetes.list(CRD, "", "edition=second").size() == 2);
        adapter.expectOn("crds", "health=ready");
    }

    @Test
    void valuesFileMeansWhatItMeansToHelm() throws IOException {
        Path file = RESOURCES.resolve("habits.yaml");
        String later = "base: {a: [1], b: {c: null}}\nmore: [z]\n";
        kubernetes.helm(
                "install",
                "web",
                CHART.toString(),
                "--namespace=oracle",
                "--skip-crds",
                "--create-namespace",
                "--values=" + file,
                "--values=" + Files.writeString(folder.resolve("later.yaml"), later),
                "--set-string=base.b.e=7,upf\\.jsonc.x\\[0]\\,\\==8");
        ObjectNode configuration = (ObjectNode) JSON.readTree(note("file", "").replace('\'', '"'));
        configuration.withObject("/trimtab-lifecycle:bundle/0/release/0").put("values-yaml", Files.readString(file));
        ObjectNode override = configuration
                .withObject("/trimtab-lifecycle:deployment/0")
                .putArray("override")
                .addObject()
                .put("release", "web")
                .put("values-yaml", later);
        override.withArrayProperty("value").addObject().put("path", "base.b.e").put("text", "7");
        override.withArrayProperty("value")
                .addObject()
                .put("path", "upf\\.jsonc.x\\[0]\\,\\=")
                .put("text", "8");

        adapter.replace("/", configuration.toString().replace("'", "\\u0027"));

        adapter.expectOn("file", "health=ready");
        assertThat(values("file").toPrettyString()).isEqualTo(values("oracle").toPrettyString());
        assertThat(adapter.get("/trimtab-adapter:accounting"))
                .contains("release[name=web]/values-yaml", "9007199254740993 becomes 9007199254740992");
    }

    /** A script in Helm's place notes the process, so that the test can kill the one that it has caused. */
    @Test
    void killedRunIsTakenOverAtOnceAndThatOfSomebodyElseIsNot() throws IOException {
        Path script = Files.writeString(
                folder.resolve("helm"),
                "#!/bin/sh\necho $$ >'%s'\nexec '%s' \"$@\"\n".formatted(folder.resolve("pid"), Programs.path("helm")));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        adapter.close();
        adapter = new RunningAdapter(context.setting("helm", script.toString()), folder);
        adapter.replace("/", note("kill", ""));
        adapter.expectOn("kill", "health=ready");
        adapter.replace("/", note("kill", "{'path':'hook','json':'true'}"));
        soon().until(() -> kubernetes.get(JOB, "kill", "migrate").isPresent());
        ObjectNode pending = kubernetes
                .list(KubeKind.SECRET, "kill", "status=pending-upgrade")
                .getFirst();
        ProcessHandle helm = ProcessHandle.of(
                        Long.parseLong(Files.readString(folder.resolve("pid")).strip()))
                .orElseThrow();
        helm.destroyForcibly();
        helm.onExit().join();
        adapter.close();

        adapter = new RunningAdapter(context, folder);
        adapter.replace("/", note("kill", WEB));
        adapter.expectOn("kill", "health=ready");

        // Helm copies our labels to the revision of another person.
        pending.withObjectProperty("metadata").retain("namespace", "labels").put("name", "sh.helm.release.v1.web.v9");
        pending.withObject("/metadata/labels").put("version", "9");
        kubernetes.create(pending);
        adapter.expectOn("kill", "health=progressing", "another run of Helm");
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(1));
    }

    /** All values as the chart has got them. */
    private static JsonNode values(String namespace) throws IOException {
        return JSON.readTree(kubernetes
                .get(KubeKind.namespaced("v1", "ConfigMap"), namespace, "web")
                .orElseThrow()
                .at("/data/values")
                .asText());
    }
}
