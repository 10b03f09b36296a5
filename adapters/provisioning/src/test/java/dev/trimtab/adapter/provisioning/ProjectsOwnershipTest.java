package dev.trimtab.adapter.provisioning;

import static dev.trimtab.adapter.kit.contract.OwnershipContract.TARGET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.contract.DeliveryContract;
import dev.trimtab.adapter.kit.contract.OwnershipContract;
import dev.trimtab.adapter.kit.contract.Subject;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.adapter.kubernetes.KubeKind;
import dev.trimtab.adapter.provisioning.projects.KubernetesAdapter;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.fixtures.kubernetes.RealKubernetes;
import dev.trimtab.model.Path;
import dev.trimtab.plugin.provisioning.ProvisioningPlugin;
import dev.trimtab.testing.Needs;
import dev.trimtab.testing.Scale;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The adapter {@code kubernetes} on a real API server that others use too. Each entry is a project. */
@Needs("kubernetes")
final class ProjectsOwnershipTest implements Subject {
    private static final LoadedModel MODEL = AdapterModel.load(new ProvisioningPlugin().describe());
    private static final KubeKind QUOTA = KubeKind.namespaced("v1", "ResourceQuota");
    private static final KubeKind ACCOUNT = KubeKind.namespaced("v1", "ServiceAccount");
    private static final KubeKind NOTES = KubeKind.namespaced("v1", "ConfigMap");
    private static final String CREATED_BY = "trimtab.dev/created-by";

    private static RealKubernetes kubernetes;

    private final java.nio.file.Path folder;
    /** The namespaces of each run have names of their own. */
    private String prefix = "";

    ProjectsOwnershipTest(@TempDir java.nio.file.Path folder) {
        this.folder = folder;
    }

    @BeforeAll
    static void startKubernetes(@TempDir java.nio.file.Path programs) throws IOException {
        kubernetes = new RealKubernetes(programs.resolve("kubernetes"));
    }

    @AfterAll
    static void stopKubernetes() {
        Optional.ofNullable(kubernetes).ifPresent(RealKubernetes::close);
    }

    private FakeContext context() throws IOException {
        kubernetes.writeCredentials(folder.resolve("credentials/lab"));
        return new FakeContext(MODEL, folder).option("poll-seconds", "1");
    }

    @Test
    void nothingIsDestroyedByAccident() throws IOException {
        for (int seed = 0; seed < Scale.of(1, 4); seed++) {
            prefix = "run" + seed + "-";
            OwnershipContract.check(this, context(), seed, Scale.of(1, 2));
        }
    }

    @Test
    void keepsTheRulesOfDelivery() throws Exception {
        prefix = "rules";
        DeliveryContract.check(this, context());
    }

    @Test
    void onlyWhatIsReallyDeletedIsNamedAndLabelledObjectsOfOthersAreListed() throws Exception {
        prefix = "a";
        plant(0, false);
        plant(1, true);
        String json = configuration(new TreeMap<>(Map.of(0, 0, 2, 0)));
        Configuration both = AdapterModel.configuration(MODEL, json);
        try (Backend backend = start(context())) {
            backend.resume(Map.of());
            backend.apply(TARGET, both);
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(backend.state(TARGET))
                            .contains("in-sync", "Namespace 'a1'", "ResourceQuota 'a1/trimtab'")
                            .doesNotContain("'a0", "'a2"));

            assertThat(effects(backend, both, "{}"))
                    .containsExactly(
                            "delete service account 'a0/deployer' on the cluster one, which ends its tokens for good",
                            "delete namespace 'a2' on the cluster one, with everything in it: workloads, secrets and volume claims");
            assertThat(effects(backend, both, json.replace("\"one\"", "\"renamed\"")))
                    .isEmpty();
        }
    }

    private static List<String> effects(Backend backend, Configuration before, String after) {
        return backend
                .effectAnalyzer()
                .orElseThrow()
                .effects(TARGET, before, AdapterModel.configuration(MODEL, after), false)
                .stream()
                .map(DestructiveEffect::text)
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    @Override
    public Backend start(AdapterContext context) throws IOException {
        return new KubernetesAdapter().start(context);
    }

    @Override
    public String configuration(SortedMap<Integer, Integer> variants) {
        variants.keySet().forEach(this::awaitTermination);
        return """
                {'trimtab-provisioning:organisation': [{'name': 'acme', 'domain': 'example.org'}],
                 'trimtab-provisioning:site': [{'name': 'lab', 'organisation': 'acme',
                   'cluster': [{'name': 'one', 'api-server': {'url': '%s', 'credentials': 'lab'}, 'project': %s}]}]}""".formatted(
                        kubernetes.url(),
                        variants.entrySet().stream()
                                .map(project -> """
                                        {'name': '%s', 'label': [{'name': 'variant', 'value': 'v%d'}], 'quota': {'pods': 1%d},
                                         'service-account': [{'name': 'deployer'}]}""".formatted(
                                                prefix + project.getKey(), project.getValue(), project.getValue()))
                                .toList())
                .replace('\'', '"');
    }

    /** Nothing can be made in a namespace while it is being deleted. */
    private void awaitTermination(int entry) {
        await().atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .until(() -> kubernetes
                        .get(KubeKind.NAMESPACE, "", prefix + entry)
                        .filter(found -> found.path("metadata").has("deletionTimestamp"))
                        .isEmpty());
    }

    /** With the mark, it is what an earlier life of the target left. Without, its owners share it. */
    @Override
    public void plant(int entry, boolean isMarked) {
        String name = prefix + entry;
        ObjectNode namespace = KubeKind.NAMESPACE.object("", name, Map.of("variant", "v0", "owner", "ops"));
        namespace
                .withObject("/metadata/annotations")
                .put(isMarked ? CREATED_BY : "trimtab.dev/shared-with", TARGET.toString());
        kubernetes.create(namespace);
        kubernetes.create(NOTES.object(name, "notes", Map.of("owner", "ops")));
        if (isMarked) {
            ObjectNode quota = QUOTA.object(name, "trimtab", Map.of("owner", "ops"));
            quota.withObject("/metadata/annotations").put(CREATED_BY, TARGET.toString());
            quota.withObject("/spec/hard").put("pods", "10");
            kubernetes.create(quota);
        }
    }

    @Override
    public Map<String, Held> objects(int entry) {
        String name = prefix + entry;
        Path project = Path.parse("/site[name=lab]/cluster[name=one]/project[name=" + name + "]");
        return kubernetes
                .get(KubeKind.NAMESPACE, "", name)
                .filter(found -> !found.path("metadata").has("deletionTimestamp"))
                .stream()
                .flatMap(namespace -> Stream.concat(
                        Stream.of(namespace),
                        Stream.of(
                                        kubernetes.get(NOTES, name, "notes"),
                                        kubernetes.get(ACCOUNT, name, "deployer"),
                                        kubernetes.get(QUOTA, name, "trimtab"))
                                .flatMap(Optional::stream)))
                .collect(Collectors.toMap(
                        object -> object.path("kind").asText() + " "
                                + object.at("/metadata/uid").asText(),
                        object -> new Held(
                                project, object.at("/metadata/labels/owner").asText())));
    }

    @Override
    public boolean holds(int entry, int variant) {
        String name = prefix + entry;
        return kubernetes
                        .get(KubeKind.NAMESPACE, "", name)
                        .filter(found ->
                                found.at("/metadata/labels/variant").asText().equals("v" + variant))
                        .isPresent()
                && kubernetes
                        .get(QUOTA, name, "trimtab")
                        .filter(found -> found.at("/spec/hard/pods").asText().equals("1" + variant))
                        .isPresent();
    }
}
