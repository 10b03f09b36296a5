package dev.trimtab.adapter.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.adapter.kubernetes.KubeKind;
import dev.trimtab.fixtures.git.LocalRepository;
import dev.trimtab.fixtures.kubernetes.ExampleDeployment;
import dev.trimtab.fixtures.kubernetes.FluxStandIn;
import dev.trimtab.fixtures.kubernetes.SimulatedApiServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The method {@code git} with a local repository and a stand-in for Flux. The cluster {@code blind} has no credentials. */
final class GitDeploymentTest {
    private static final String FILE = "clusters/%s/trimtab/edge/apps.web.yaml";

    private final SimulatedApiServer harbour = new SimulatedApiServer();

    @TempDir
    private Path folder;

    private FakeContext context;
    private LocalRepository repository;
    private FluxStandIn flux;
    private RunningAdapter adapter;

    @BeforeEach
    void deploy() throws IOException {
        repository = LocalRepository.create(folder.resolve("sites.git"));
        flux = new FluxStandIn(harbour.store(), repository, "clusters/harbour");
        context = RunningAdapter.context(folder);
        start("hunter2");
        adapter.expectOn("harbour", "health=progressing", "has not applied the commit");
        awaitCommits(1);
        flux.sync();
        adapter.expectOn("harbour", "health=ready", "running-version=1.0.0");
    }

    private void start(String secret) throws IOException {
        adapter = new RunningAdapter(context, folder);
        adapter.replace(
                "/",
                ExampleDeployment.hello(
                        "'repository':'oci://registry.example.org/charts'",
                        "{'path':'greeting','text':'no: #1'},{'path':'login.password','secret':'" + secret + "'}",
                        """
                'trimtab-lifecycle:config-repo':[{'name':'sites','url':'%s'}],
                'trimtab-lifecycle:cluster':[{'name':'blind','method':'git','config-repo':'sites'},
                  {'name':'harbour','method':'git','config-repo':'sites','api-server':'%s'}]""".formatted(repository.folder(), harbour.url())));
    }

    @AfterEach
    void stop() {
        adapter.close();
        harbour.close();
    }

    @Test
    void gitGetsOnlyAReferenceToSecrets() {
        assertThat(repository.files()).containsOnlyKeys(FILE.formatted("blind"), FILE.formatted("harbour"));
        assertThat(repository.files().toString()).contains("valuesFrom").doesNotContain("hunter2", "password");
        assertThat(harbour.store().list(KubeKind.SECRET, FluxStandIn.NAMESPACE, ""))
                .hasSize(1);
        assertThat(harbour.store()
                        .list(FluxStandIn.HELM_RELEASE, "", "")
                        .getFirst()
                        .at("/spec/values/greeting")
                        .asText())
                .isEqualTo("no: #1");
        adapter.expectOn("blind", "health=unknown", "without credentials", "secret values are not sent");
        assertThat(adapter.get("/trimtab-adapter:accounting")).contains("Secret values are not sent");
    }

    @Test
    void eachTransactionIsOneCommitAndStaleHealthDoesNotCount() {
        adapter.update("/deployment[name=hello]", "{'version':'1.1.0'}");
        adapter.update("/deployment[name=hello]", "{'description':'Changes no file.'}");
        adapter.pin("blind", "2.0.0");

        await().until(() -> repository.files().toString().contains("2.0.0"));
        assertThat(repository.messages()).hasSize(3);
        adapter.expectOn("harbour", "health=progressing", "running-version=1.0.0", "has not fetched 1.1.0");
        flux.fail("1.1.0");
        flux.sync();
        adapter.expectOn("harbour", "health=failed", "UpgradeFailed", "running-version=1.0.0");
    }

    @Test
    void chartFromGitIsKnownByItsCommitAndNotByTheVersionInItsFolder() {
        adapter.update(
                "/chart[name=hello]",
                "{'source':{'repository':'https://git.example.org/hello','tag-prefix':'v','chart-path':'chart'}}");
        adapter.delete("/chart[name=hello]/repository");
        awaitCommits(2);
        flux.sync();

        adapter.expectOn("harbour", "health=ready", "running-version=1.0.0");

        adapter.pin("harbour", FluxStandIn.IN_CHART_YAML);
        awaitCommits(3);
        adapter.expectOn("harbour", "health=progressing");

        flux.fail(FluxStandIn.IN_CHART_YAML);
        flux.sync();
        adapter.expectOn("harbour", "health=failed", "UpgradeFailed");

        flux.mend(FluxStandIn.IN_CHART_YAML);
        flux.sync();
        adapter.expectOn("harbour", "health=ready", "running-version=" + FluxStandIn.IN_CHART_YAML);
    }

    @Test
    void releaseOfAStrangerGetsNoFileUntilItIsAdopted() throws IOException {
        var gzip = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(gzip)) {
            out.write("""
                    {"chart": {"metadata": {"name": "theirs", "version": "7.0.0"}}, "config": {},
                     "info": {"status": "deployed"}}""".getBytes(StandardCharsets.UTF_8));
        }
        ObjectNode secret = KubeKind.SECRET.object(
                "taken",
                "sh.helm.release.v1.web.v1",
                Map.of("owner", "helm", "name", "web", "status", "deployed", "version", "1"));
        secret.putObject("data")
                .put("release", Values.base64(Base64.getEncoder().encodeToString(gzip.toByteArray())));
        secret.withObjectProperty("metadata").put("creationTimestamp", "2027-01-01T00:00:00Z");
        harbour.store().apply(KubeKind.SECRET, secret);

        adapter.update("/deployment[name=hello]", "{'namespace':'taken'}");

        adapter.expectOn("harbour", "somebody else has installed this release: theirs 7.0.0");
        assertThat(repository.files().keySet())
                .filteredOn(file -> file.endsWith("taken.web.yaml"))
                .singleElement()
                .asString()
                .contains("blind");

        adapter.update("/cluster[name=harbour]/deployment[name=hello]", "{'adopt':['web']}");

        await().untilAsserted(() -> assertThat(repository.files().keySet())
                .filteredOn(file -> file.endsWith("taken.web.yaml"))
                .hasSize(2));
    }

    @Test
    void failedUpgradeIsTriedAgain() {
        flux.fail("1.1.0");
        adapter.pin("harbour", "1.1.0");
        awaitCommits(2);
        flux.sync();
        adapter.expectOn("harbour", "health=failed");

        flux.mend("1.1.0");
        flux.sync();

        adapter.expectOn("harbour", "health=ready", "running-version=1.1.0");
    }

    @Test
    void wrongRepositoryWithTheSameVersionFails() {
        flux.removeSource("/typo");

        adapter.update("/chart[name=hello]", "{'repository':'oci://registry.example.org/typo'}");

        awaitCommits(2);
        adapter.expectOn("harbour", "health=progressing", "has not fetched");
        flux.sync();
        adapter.expectOn("harbour", "health=failed", "failed to fetch: not found");
    }

    @Test
    void errorBeforeHelmIsShownAlthoughTheGenerationStaysBehind() {
        flux.removeSource("/typo");

        adapter.update("/chart[name=hello]", "{'repository':'https://registry.example.org/typo'}");

        awaitCommits(2);
        flux.sync();
        adapter.expectOn("harbour", "health=failed", "not found", "running-version=1.0.0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
  login.password | {'secret':'hunter3'} | has not read the secret values
  limits         | {'json':'null'}      | has not applied the commit
  """)
    void secretOrNullIsNotReadyBeforeFluxHasIt(String path, String value, String words) {
        adapter.update("/bundle[name=hello]/release[name=web]/value[path=" + path + "]", value);

        adapter.expectOn("harbour", "health=progressing", words);
        await().untilAsserted(() -> {
            flux.sync();
            assertThat(adapter.get("/cluster[name=harbour]/state")).contains("\"ready\"");
        });
    }

    @Test
    void statusFromBeforeANewSecretDoesNotCountAfterARestart() throws IOException {
        adapter.update("/bundle[name=hello]/release[name=web]/value[path=login.password]", "{'secret':'hunter3'}");
        adapter.expectOn("harbour", "has not read the secret values");
        adapter.close();

        start("hunter3");

        adapter.expect("/cluster[name=harbour]/state", "connection=online");
        assertThat(adapter.reported()).doesNotContain("\"ready\"");
        adapter.expectOn("harbour", "has not read the secret values");
        flux.sync();
        adapter.expectOn("harbour", "health=ready");
    }

    @Test
    void refusedPushIsShownAndLosesNothing() throws IOException {
        Path lock = Files.createFile(repository.folder().resolve("refs/heads/main.lock"));
        adapter.pin("harbour", "1.1.0");
        adapter.pin("blind", "2.0.0");
        adapter.expect("/cluster[name=harbour]/state", "sites.git");
        adapter.expect("/cluster[name=blind]/state", "sites.git");

        Files.delete(lock);

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(repository.files().toString()).contains("1.1.0", "2.0.0"));
        flux.sync();
        adapter.expectOn("harbour", "health=ready", "running-version=1.1.0");
    }

    @Test
    void repositoryThatIsNotAllowedIsNotUsed() {
        context.forbid(folder.resolve("other.git").toString());

        adapter.update("/config-repo[name=sites]", "{'url':'" + folder.resolve("other.git") + "'}");

        adapter.expect("/systems/system[name=config-repo:sites]", "status=refused", "not listed");
    }

    @Test
    void unreachableClusterIsUnknownAndStillGetsItsCommit() {
        harbour.close();

        adapter.pin("harbour", "1.1.0");

        awaitCommits(2);
        adapter.expect("/cluster[name=harbour]/state", "connection=offline", "cannot be reached");
        adapter.expectOn("harbour", "health=unknown", "running-version=1.0.0");
    }

    @Test
    void removedClustersArePrunedAndLeaveOnlyTheirFolders() {
        adapter.replace("/", "{}");

        await().untilAsserted(
                        () -> assertThat(context.storage().read("lifecycle/")).isEmpty());
        flux.sync();
        assertThat(harbour.store().list(FluxStandIn.HELM_RELEASE, "", "")).isEmpty();
        assertThat(repository.files().keySet()).allMatch(path -> path.endsWith("/trimtab/edge/README.md"));
        assertThat(repository.messages()).hasSize(2);
        assertThat(harbour.store().list(KubeKind.SECRET, "", "")).isEmpty();
        await().untilAsserted(() -> assertThat(adapter.leaves()).isEmpty());
    }

    private void awaitCommits(int count) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(repository.messages()).hasSize(count));
    }
}
