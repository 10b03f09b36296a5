package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.contract.DeliveryContract;
import dev.trimtab.adapter.kit.contract.OwnershipContract;
import dev.trimtab.adapter.kit.contract.Subject;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.adapter.kubernetes.KubeKind;
import dev.trimtab.fixtures.kubernetes.ChartRegistry;
import dev.trimtab.fixtures.kubernetes.Programs;
import dev.trimtab.fixtures.kubernetes.RealKubernetes;
import dev.trimtab.testing.Needs;
import dev.trimtab.testing.Scale;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The kit's contract for the adapter {@code lifecycle}, with the real Helm and API server. */
@Needs("kubernetes")
final class HelmOwnershipContractTest {
    private interface Contract {
        void check(Subject subject, FakeContext context) throws IOException;
    }

    @Test
    void destroysNothingByAccident(@TempDir Path folder) throws IOException {
        check(
                folder,
                (releases, context) ->
                        OwnershipContract.check(releases, context, Long.getLong("trimtab.seed", 1), Scale.of(1, 10)));
    }

    @Test
    void keepsTheRulesOfDelivery(@TempDir Path folder) throws IOException {
        check(folder, DeliveryContract::check);
    }

    private static void check(Path folder, Contract contract) throws IOException {
        try (var kubernetes = new RealKubernetes(folder.resolve("kubernetes"));
                var registry = new ChartRegistry(folder.resolve("registry"), List.of("1.0.0"))) {
            kubernetes.writeCredentials(folder.resolve("credentials/lab"));
            var context = RunningAdapter.context(folder)
                    .setting("helm", Programs.path("helm").toString());

            contract.check(
                    new Releases(kubernetes, registry, folder.resolve("registry/packages/hello-1.0.0.tgz")), context);
        }
    }

    /** An entry is one release, with a cluster and a namespace of its own. Its Secret stands for its data. */
    private record Releases(RealKubernetes kubernetes, ChartRegistry registry, Path chart) implements Subject {
        @Override
        public Backend start(AdapterContext context) {
            return new LifecycleAdapter().start(context);
        }

        @Override
        public String configuration(SortedMap<Integer, Integer> variants) {
            return """
                    {'trimtab-lifecycle:chart':[{'name':'hello','repository':'%s','version':[{'version':'1.0.0'}]}],
                     'trimtab-lifecycle:bundle':[{'name':'hello','release':[{'name':'web','chart':'hello','value':[{'path':'replicas','json':'0'}]}],
                       'version':[{'version':'1.0.0','release':[{'name':'web','chart-version':'1.0.0'}]}]}],
                     'trimtab-lifecycle:cluster':[%s],'trimtab-lifecycle:deployment':[%s]}""".formatted(
                            registry.httpRepository(),
                            each(
                                    variants,
                                    "{'name':'e%d','api-server':'" + kubernetes.url()
                                            + "','credentials':'lab','deployment':[{'name':'e%1$d','adopt':['web']}]}"),
                            each(variants, """
                                    {'name':'e%1$d','bundle':'hello','version':'1.0.0','cluster':'e%1$d','namespace':'e%1$d',
                                     'override':[{'release':'web','value':[{'path':'greeting','text':'v%2$d'}]}]}"""))
                    .replace('\'', '"');
        }

        private static String each(SortedMap<Integer, Integer> variants, String form) {
            return variants.entrySet().stream()
                    .map(entry -> form.formatted(entry.getKey(), entry.getValue()))
                    .collect(Collectors.joining(","));
        }

        @Override
        public boolean isRestorable() {
            return false;
        }

        @Override
        public boolean edit(int entry, int variant) {
            try {
                kubernetes.helm(
                        "upgrade",
                        "web",
                        chart.toString(),
                        "--namespace=e" + entry,
                        "--reuse-values",
                        "--set=greeting=v" + variant);
                return true;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void plant(int entry, boolean isMarked) {
            String name = "e" + entry;
            List<String> arguments = new ArrayList<>(List.of(
                    "install",
                    "web",
                    chart.toString(),
                    "--namespace=" + name,
                    "--create-namespace",
                    "--set=greeting=v0,replicas=0"));
            if (isMarked) {
                arguments.add(
                        "--labels=trimtab.dev/cluster=" + name + ",trimtab.dev/target=" + OwnershipContract.TARGET);
            }
            try {
                kubernetes.helm(arguments.toArray(String[]::new));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            ObjectNode more = KubeKind.SECRET.object(name, "web", Map.of());
            more.putObject("stringData").put("added-by-hand", "yes");
            kubernetes.apply(KubeKind.SECRET, more);
        }

        @Override
        public Map<String, Held> objects(int entry) {
            var cluster = dev.trimtab.model.Path.parse("/cluster[name=e" + entry + "]");
            return kubernetes
                    .get(KubeKind.SECRET, "e" + entry, "web")
                    .map(secret -> Map.of(
                            "e" + entry + "/" + secret.at("/metadata/uid").asText(),
                            new Held(cluster, data(secret, "added-by-hand"))))
                    .orElse(Map.of());
        }

        @Override
        public boolean holds(int entry, int variant) {
            return kubernetes
                    .get(KubeKind.SECRET, "e" + entry, "web")
                    .filter(secret -> data(secret, "greeting").equals("v" + variant))
                    .isPresent();
        }

        private static String data(JsonNode secret, String key) {
            return new String(
                    Base64.getDecoder().decode(secret.path("data").path(key).asText()), StandardCharsets.UTF_8);
        }
    }
}
