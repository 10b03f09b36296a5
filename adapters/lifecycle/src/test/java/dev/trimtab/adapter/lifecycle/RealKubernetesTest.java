package dev.trimtab.adapter.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.adapter.kubernetes.KubeKind;
import dev.trimtab.fixtures.git.LocalRepository;
import dev.trimtab.fixtures.kubernetes.ChartRegistry;
import dev.trimtab.fixtures.kubernetes.ExampleDeployment;
import dev.trimtab.fixtures.kubernetes.FleetStandIn;
import dev.trimtab.fixtures.kubernetes.FluxStandIn;
import dev.trimtab.fixtures.kubernetes.Programs;
import dev.trimtab.fixtures.kubernetes.RealKubernetes;
import dev.trimtab.fixtures.kubernetes.SimulatedApiServer;
import dev.trimtab.testing.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The adapter against a real API server with its controller manager, the real Helm, and the CRDs of Flux and Fleet. */
@Needs("kubernetes")
final class RealKubernetesTest {
    private static final KubeKind DEPLOYMENT = KubeKind.namespaced("apps/v1", "Deployment");
    private static final String SECRET = "{'path':'login.password','secret':'hunter2'},{'path':'replicas','json':'2'}";

    private static final String NULL = ",{'path':'limits.cpu','json':'null'}";

    private static RealKubernetes kubernetes;
    private static ChartRegistry registry;
    private static Path packages;

    @TempDir
    private Path folder;

    private FakeContext context;

    @BeforeAll
    static void start(@TempDir Path programs) throws IOException {
        kubernetes = new RealKubernetes(programs.resolve("kubernetes"));
        registry = new ChartRegistry(programs.resolve("registry"), List.of("1.0.0", "1.1.0", "2.0.0"));
        packages = programs.resolve("registry/packages");
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(registry).ifPresent(ChartRegistry::close);
        Optional.ofNullable(kubernetes).ifPresent(RealKubernetes::close);
    }

    @BeforeEach
    void writeCredentials() throws IOException {
        kubernetes.writeCredentials(folder.resolve("credentials/lab"));
        context = RunningAdapter.context(folder)
                .setting("helm", Programs.path("helm").toString());
    }

    private static String oci() {
        return "'repository':'" + registry.ociRepository() + "','plain-http':true";
    }

    /** Each test has a cluster and a namespace of its own name on the one API server. */
    private static String helm(String name, String chart) {
        String cluster = "'trimtab-lifecycle:cluster':[{'name':'%s','api-server':'%s','credentials':'lab'}]"
                .formatted(name, kubernetes.url());
        return ExampleDeployment.hello(chart, SECRET, cluster).replace("'apps'", "'" + name + "'");
    }

    @Test
    void helmInstallsUpgradesRepairsAndRemoves() throws IOException {
        kubernetes.breakImage("example.org/hello:2.0.0");
        try (var adapter = new RunningAdapter(context, folder)) {
            adapter.replace("/", helm("lab", oci()));
            adapter.expectOn("lab", "health=ready", "running-version=1.0.0");
            assertThat(password("lab")).isEqualTo("hunter2");
            assertThat(kubernetes
                            .get(DEPLOYMENT, "lab", "web")
                            .orElseThrow()
                            .at("/status/availableReplicas")
                            .asInt())
                    .isEqualTo(2);

            adapter.pin("lab", "2.0.0");
            adapter.expectOn("lab", "health=unhealthy", "running-version=2.0.0", "0 of 2 pods");
            adapter.pin("lab", "1.1.0");
            adapter.expectOn("lab", "health=ready", "running-version=1.1.0");
            adapter.update("/bundle[name=hello]/release[name=web]/value[path=login.password]", "{'secret':'hunter3'}");
            await().atMost(Duration.ofMinutes(1)).until(() -> password("lab").equals("hunter3"));
            adapter.expectOn("lab", "health=ready");

            kubernetes.delete(DEPLOYMENT, "lab", "web");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> kubernetes.get(DEPLOYMENT, "lab", "web").isPresent());

            adapter.replace("/", "{}");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> context.storage().read("lifecycle/").isEmpty());
            assertThat(kubernetes.helm("list", "--namespace=lab", "--short")).isBlank();
        }
    }

    /** A script in Helm's place copies the cache each time Helm has ended, before anything is cleaned up: that is what a kill leaves. */
    @Test
    void cacheHasNoSecretEvenWhileHelmRuns() throws IOException {
        Path copies = Files.createDirectory(folder.resolve("copies"));
        Path script = Files.writeString(folder.resolve("helm"), """
                #!/bin/sh
                PATH=/usr/bin:/bin
                '%s' "$@"
                status=$?
                cp -R '%s' '%s'/$$
                echo "$HELM_REGISTRY_CONFIG" >>'%s'
                exit $status
                """.formatted(
                        Programs.path("helm"), context.cacheFolder(), copies, folder.resolve("logins")));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        String token = Files.readString(folder.resolve("credentials/lab/token")).strip();

        try (var adapter = new RunningAdapter(context.setting("helm", script.toString()), folder)) {
            adapter.replace("/", helm("quay", oci()));
            adapter.expectOn("quay", "health=ready");
        }

        try (Stream<Path> files = Files.walk(copies)) {
            assertThat(files.filter(Files::isRegularFile))
                    .anyMatch(file -> file.toString().endsWith(".tgz"))
                    .noneMatch(file -> file.endsWith(HelmProcess.REGISTRY_CONFIG))
                    .allSatisfy(file -> assertThat(file)
                            .content(StandardCharsets.ISO_8859_1)
                            .doesNotContain(token, "hunter2"));
        }
        assertThat(Files.readAllLines(folder.resolve("logins")))
                .isNotEmpty()
                .allSatisfy(file -> assertThat(Path.of(file).getParent()).doesNotExist());
    }

    @Test
    void loginsThatAKilledServerLeftAreDeleted() throws Exception {
        try (var killed = new HelmProcess("helm", folder.resolve("one"), Map.of());
                var other = new HelmProcess("helm", folder.resolve("other"), Map.of())) {
            Path left = killed.write("kubeconfig", "secret");
            Path used = other.write("kubeconfig", "secret");

            HelmProcess.deleteLeftovers(folder.resolve("one"));

            assertThat(left).doesNotExist();
            assertThat(used).exists();
        }
    }

    @Test
    void helmUsesHttpRepositoriesAndKubeconfigsAndReportsDrift() throws IOException {
        Files.copy(
                kubernetes.kubeconfig(),
                Files.createDirectories(folder.resolve("credentials/file")).resolve("kubeconfig"));
        try (var adapter = new RunningAdapter(context.option("drift", "report"), folder)) {
            adapter.replace(
                    "/",
                    helm("mill", "'repository':'" + registry.httpRepository() + "'")
                            .replaceFirst("'api-server':'[^']*','credentials':'lab'", "'credentials':'file'"));
            adapter.expectOn("mill", "health=ready", "running-version=1.0.0");

            kubernetes.helm(
                    "upgrade", "web", packages.resolve("hello-1.1.0.tgz").toString(), "--namespace=mill");

            adapter.expectOn("mill", "health=drifted", "somebody else has changed it to 1.1.0");
        }
    }

    @Test
    void badInputIsShownInTheBackendsWordsWithoutSecrets() throws IOException {
        kubernetes.helm(
                "install",
                "web",
                packages.resolve("hello-1.0.0.tgz").toString(),
                "--namespace=port",
                "--create-namespace");
        try (var adapter = new RunningAdapter(context, folder)) {
            adapter.replace("/", helm("port", oci()));
            adapter.expectOn("port", "health=failed", "somebody else has installed this release");
            kubernetes.helm(
                    "upgrade",
                    "web",
                    packages.resolve("hello-1.0.0.tgz").toString(),
                    "--namespace=port",
                    "--labels=trimtab.dev/cluster=port,trimtab.dev/target=edge");
            adapter.expectOn("port", "health=ready");

            adapter.pin("port", "9.0.0");
            adapter.expectOn("port", "health=failed", "helm pull", "not found", "running-version=1.0.0");

            adapter.pin("port", "1.0.0");
            adapter.update("/deployment[name=hello]/override[release=web]/value[path=login.refuse]", "{'json':'true'}");
            adapter.expectOn("port", "health=failed", "the password (secret) is too weak");
            assertThat(adapter.reported()).doesNotContain("hunter2");

            try (var gone = new SimulatedApiServer()) {
                gone.refuseWith(503);
                adapter.replace(
                        "/chart[name=hello]/repository", "'" + gone.url().replace("http:", "oci:") + "'");
                adapter.expectOn("port", "health=failed", "helm pull", "503");
            }

            Files.writeString(folder.resolve("credentials/lab/token"), "expired");
            adapter.expect("/cluster[name=port]/state", "401", "Unauthorized");
            adapter.expectOn("port", "health=unknown");
        }
    }

    @Test
    void fluxsCrdsAcceptTheFilesOfEveryKindOfSource() throws IOException {
        kubernetes.addFluxCrds();
        var repository = LocalRepository.create(folder.resolve("sites.git"));
        var flux = new FluxStandIn(kubernetes, repository, "clusters/harbour");
        String cluster = """
                'trimtab-lifecycle:config-repo':[{'name':'sites','url':'%s'}],
                'trimtab-lifecycle:cluster':[{'name':'harbour','method':'git','config-repo':'sites','api-server':'%s','credentials':'lab'}]""".formatted(repository.folder(), kubernetes.url());
        try (var adapter = new RunningAdapter(context, folder)) {
            int commits = 0;
            for (String chart : List.of(
                    oci(),
                    "'repository':'https://charts.example.org','credentials':'charts'",
                    "'source':{'repository':'https://git.example.org/hello.git','chart-path':'chart'}")) {
                adapter.replace("/", ExampleDeployment.hello(chart + ",'crds':'upgrade'", SECRET + NULL, cluster));
                int expected = ++commits;
                await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                    assertThat(repository.messages()).hasSize(expected);
                    flux.sync();
                    assertThat(adapter.get("/cluster[name=harbour]/state")).contains("\"ready\"");
                });
            }
        }
    }

    @Test
    void fleetsCrdsAcceptTheObjects() throws IOException {
        Path crds = Path.of(System.getProperty("trimtab.corpora", "corpora"), "fleet/crds.yaml");
        assumeTrue(Files.exists(crds), "Fleet's CRDs are not at " + crds);
        kubernetes.addCrds(Files.readString(crds));
        var fleet = new FleetStandIn(kubernetes);
        fleet.addCluster("factory");
        String cluster = """
                'trimtab-lifecycle:fleet-manager':[{'name':'central','api-server':'%s','credentials':'lab'}],
                'trimtab-lifecycle:cluster':[{'name':'factory','method':'fleet','fleet-manager':'central','label':[{'name':'a','value':'b'}]}]""".formatted(kubernetes.url());
        try (var adapter = new RunningAdapter(context, folder)) {
            for (String configuration : List.of(
                    ExampleDeployment.hello(
                            "'repository':'oci://registry.example.org/charts','credentials':'charts'",
                            SECRET + NULL,
                            cluster),
                    ExampleDeployment.hello(
                            "'source':{'repository':'https://git.example.org/hello.git','chart-path':'chart','credentials':'git'}",
                            "",
                            cluster))) {
                adapter.replace(
                        "/",
                        configuration.replace(
                                "{'name':'all'}", "{'name':'all','selector':[{'label':'a','value':['b']}]}"));
                await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                    fleet.reconcileAll();
                    assertThat(kubernetes.list(FleetStandIn.HELM_OP, "", ""))
                            .allMatch(
                                    op -> op.at("/spec/helm/values/limits/cpu").isNull());
                    assertThat(adapter.get("/cluster[name=factory]/state")).contains("\"ready\"");
                });
            }
            adapter.expect("/systems/system[name=fleet-manager:central]", "status=in-sync");
            assertThat(kubernetes.list(FleetStandIn.CLUSTER_GROUP, "", "")).hasSize(1);
            assertThat(kubernetes.list(FleetStandIn.GIT_REPO, "", "")).hasSize(1);
            assertThat(kubernetes.list(FleetStandIn.HELM_OP, "", "")).isEmpty();

            fleet.setUnhealthy("factory", "1.0.0", true);
            adapter.expectOn("factory", "health=unhealthy");
        }
    }

    private static String password(String namespace) {
        String data = kubernetes
                .get(KubeKind.SECRET, namespace, "web")
                .orElseThrow()
                .at("/data/password")
                .asText();
        return new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8);
    }
}
