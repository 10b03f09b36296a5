package dev.trimtab.adapter.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.contract.DeliveryContract;
import dev.trimtab.adapter.kit.contract.OwnershipContract;
import dev.trimtab.adapter.kit.contract.Subject;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.adapter.provisioning.configrepo.ConfigRepoAdapter;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.fixtures.git.LocalRepository;
import dev.trimtab.model.Path;
import dev.trimtab.plugin.provisioning.ProvisioningPlugin;
import dev.trimtab.testing.Scale;
import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The adapter {@code config-repo} among the files of others. Each entry is a site with a cluster that OnRamp installs. */
@Tag("rare")
final class ConfigRepoOwnershipTest implements Subject {
    private static final LoadedModel MODEL = AdapterModel.load(new ProvisioningPlugin().describe());

    @SuppressWarnings("InlineFormatString") // it would lie inside another text block
    private static final String SITE = """
            {'name': 's%1$d', 'organisation': 'acme', 'block': '10.%1$d.0.0/22', 'prefix': [{'name': 'lan', 'cidr': '10.%1$d.0.0/24', 'zone': 'lan'}],
             'device': [{'name': 'n1', 'type': 'box', 'role': 'server',
                         'interface': [{'name': 'e0', 'address': [{'prefix': 'lan', 'ip': '10.%1$d.0.1%2$d'}]}]}],
             'cluster': [{'name': 'c%1$d', 'installer': 'onramp', 'version': 'v1.3%2$d.0', 'node': [{'name': 'n1', 'role': ['etcd', 'controlplane']}]}]}""";

    private static final String HOSTS = """
            # Our lab.
            [all]
            n1 ansible_host=10.9.0.2 ansible_port=2222

            [monitoring]
            m1 ansible_host=10.9.0.9
            """;
    private static final String VARS = "# Ours.\nproxy:\n  enabled: true\n";

    private final java.nio.file.Path folder;
    private LocalRepository repository;

    ConfigRepoOwnershipTest(@TempDir java.nio.file.Path folder) {
        this.folder = folder;
        this.repository = LocalRepository.create(folder.resolve("sites.git"));
    }

    private FakeContext context() {
        return new FakeContext(MODEL, folder)
                .option("repository", repository.folder().toString())
                .option("poll-seconds", "1");
    }

    @Test
    void nothingIsDestroyedByAccident() throws IOException {
        for (int seed = 0; seed < Scale.of(1, 10); seed++) {
            repository = LocalRepository.create(folder.resolve(seed + ".git"));
            OwnershipContract.check(this, context(), seed, 2);
        }
    }

    @Test
    void keepsTheRulesOfDelivery() throws Exception {
        DeliveryContract.check(this, context());
    }

    @Test
    void anInventoryOfOthersKeepsItsLinesAndIsThereAgainAfterTheDeletion() throws Exception {
        plant(2, false);
        Map<String, String> theirs = repository.files();
        try (Backend backend = start(context())) {
            apply(backend, 2);
            assertThat(repository.files().get(onramp(2) + "hosts.ini"))
                    .contains("ansible_port=2222\nn1 ansible_host=10.2.0.10", "[monitoring]\nm1", "[master_nodes]");

            apply(backend);
        }
        assertThat(repository.files()).isEqualTo(theirs);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dhcp/dnsmasq.conf", "ansible/inventory.yml", "dns/lan.s2.example.org.zone"})
    void aWholeFileOfOthersRefusesTheChangeAndStays(String file) throws Exception {
        Map<String, String> theirs = Map.of("sites/s2/" + file, "by hand\n");
        OthersClone.push(repository, theirs);
        try (Backend backend = start(context())) {
            assertThatExceptionOfType(BackendRefusedException.class)
                    .isThrownBy(() -> apply(backend, 2))
                    .withMessageContaining(file + " is a file of others");
            apply(backend);
        }
        assertThat(repository.files()).isEqualTo(theirs);
    }

    @Test
    void filesThatWereMadeSinceTheBackupStayAndAreListed() throws Exception {
        FakeContext context = context();
        Map<String, String> backup;
        try (Backend backend = start(context)) {
            apply(backend, 2);
            backup = context.storage().read("");
            apply(backend, 2, 3);
        }
        Map<String, String> files = repository.files();
        context.restore(backup);
        try (Backend backend = start(context)) {
            backend.resume(Map.of());
            apply(backend, 2);

            await().untilAsserted(() -> assertThat(backend.state(OwnershipContract.TARGET))
                    .contains("left-behind", "sites/s3/dhcp/dnsmasq.conf", onramp(3) + "hosts.ini")
                    .doesNotContain("sites/s2/"));
        }
        assertThat(repository.files()).isEqualTo(files);
    }

    private void apply(Backend backend, Integer... sites) throws BackendException {
        SortedMap<Integer, Integer> variants = new TreeMap<>();
        Stream.of(sites).forEach(site -> variants.put(site, 0));
        backend.apply(OwnershipContract.TARGET, AdapterModel.configuration(MODEL, configuration(variants)));
    }

    private static String onramp(int entry) {
        return "sites/s%d/onramp/c%d/".formatted(entry, entry);
    }

    @Override
    public Backend start(AdapterContext context) throws IOException {
        return new ConfigRepoAdapter().start(context);
    }

    @Override
    public String configuration(SortedMap<Integer, Integer> variants) {
        return """
                {'trimtab-provisioning:organisation': [{'name': 'acme', 'domain': 'example.org'}],
                 'trimtab-provisioning:device-type': [{'name': 'box', 'manufacturer': 'Maker', 'model': 'B1', 'interface': [{'name': 'e0'}]}],
                 'trimtab-provisioning:site': %s}""".formatted(variants.entrySet().stream()
                        .map(site -> SITE.formatted(site.getKey(), site.getValue()))
                        .toList())
                .replace('\'', '"');
    }

    @Override
    public void plant(int entry, boolean isMarked) {
        String notice = isMarked ? "# Written by Trimtab. Edits to this file are overwritten.\n" : "";
        OthersClone.push(
                repository,
                Map.of(
                        onramp(entry) + "hosts.ini", HOSTS,
                        onramp(entry) + "vars/main.yml", VARS,
                        "sites/s" + entry + "/netplan/other.yaml", notice + "network: {}\n"));
    }

    @Override
    public Map<String, Held> objects(int entry) {
        Map<String, Held> objects = new TreeMap<>();
        repository.files().forEach((path, text) -> {
            if (path.startsWith("sites/s" + entry + "/")) {
                objects.put(path, new Held(Path.ROOT, path.endsWith("other.yaml") ? text : theirLines(path, text)));
            }
        });
        return objects;
    }

    private static String theirLines(String path, String text) {
        return text.lines()
                .filter(line -> path.contains("/onramp/") && !line.isBlank() && !line.contains("# set by Trimtab"))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public boolean holds(int entry, int variant) {
        Map<String, String> files = repository.files();
        return files.getOrDefault(onramp(entry) + "hosts.ini", "").contains("10.%d.0.1%d".formatted(entry, variant))
                && files.getOrDefault(onramp(entry) + "vars/main.yml", "").contains("v1.3" + variant);
    }
}
