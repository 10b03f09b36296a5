package dev.trimtab.plugin.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.model.ChangedNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.ProposedChange;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules that the plugin adds to the YANG. */
final class LifecyclePluginTest {
    private static final String LAB = "/cluster[name=lab]";
    private static final String APP = "/deployment[name=app]";

    private final Map<String, String> stored = new HashMap<>(Map.of(
            "/chart[name=app]",
            "{'name':'app','repository':'oci://r','version':[{'version':'1.9.0'},{'version':'1.10.0-rc.1'},"
                    + "{'version':'1.10.0'},{'version':'2.0.0','needs':['cni/v1']}]}",
            "/bundle[name=app]",
            bundle("1.10.0"),
            "/cluster-group[name=edge]",
            "{'name':'edge','selector':[{'label':'tier','value':['edge','far']}]}",
            APP,
            deployment("1.10.0", ""),
            LAB,
            cluster(""),
            "/cluster[name=port]",
            "{'name':'port','label':[{'name':'tier','value':'far'}]}",
            "/cluster[name=core]",
            "{'name':'core'}"));

    private static String bundle(String chartOfPresentVersion) {
        String version = "{'version':'%s','release':[{'name':'web','chart-version':'%s'}]}";
        return "{'name':'app','release':[{'name':'web','chart':'app'}],'version':["
                + String.join(
                        ",",
                        version.formatted("1.9.0", "1.9.0"),
                        version.formatted("1.10.0-rc.1", "1.10.0-rc.1"),
                        version.formatted("1.10.0", chartOfPresentVersion),
                        version.formatted("1.11.0", "1.10.0"),
                        version.formatted("2.0.0", "2.0.0"))
                + "]}";
    }

    private static String deployment(String version, String more) {
        return "{'name':'app','bundle':'app','version':'" + version + "','group':'edge','namespace':'a'" + more + "}";
    }

    private static String cluster(String more) {
        return "{'name':'lab','label':[{'name':'tier','value':'edge'}]" + more + "}";
    }

    private static String runs(String version) {
        return ",'deployment':[{'name':'app','version':'" + version + "'}]";
    }

    private static String hold(String expires) {
        return ",'hold':[{'name':'busy','author':'ops','reason':'Harvest.','expires':'" + expires
                + "T00:00:00+00:00'}]";
    }

    @Test
    void versionGoesBackwardsOnlyIfThatIsSaidOrUndoes() {
        assertThat(change(LAB, cluster(runs("1.11.0")))).isEmpty();
        assertThat(change(LAB, cluster(runs("1.9.0"))))
                .containsExactly(
                        "downgrade: On the cluster 'lab', the deployment 'app' would go back from 1.10.0 to 1.9.0."
                                + " If that is meant, set downgrade-to to 1.9.0 beside the version.");
        assertThat(change(APP, deployment("1.10.0-rc.1", "")))
                .singleElement()
                .asString()
                .contains("'lab' and 1 more");
        assertThat(change(APP, deployment("1.9.0", ",'downgrade-to':'1.9.0'"))).isEmpty();
        assertThat(change(APP, deployment("1.9.0", ",'downgrade-to':'1.10.0-rc.1'")))
                .hasSize(1);
        assertThat(change(APP, deployment("1.9.0", ""), true)).isEmpty();
    }

    @Test
    void removingAClustersOwnVersionOrLoweringAChartIsADowngradeToo() {
        assertThat(change("/bundle[name=app]", bundle("1.9.0")))
                .singleElement()
                .asString()
                .contains("the chart 'app'");

        stored.put(LAB, cluster(runs("1.11.0")));

        assertThat(change(LAB, cluster(""))).singleElement().asString().contains("from 1.11.0 to 1.10.0");
    }

    @Test
    void neededApiComesFromTheClusterOrFromAReleaseOnIt() {
        assertThat(change(LAB, cluster(runs("2.0.0"))))
                .singleElement()
                .asString()
                .contains("needs the API 'cni/v1'");
        assertThat(change(LAB, cluster(runs("2.0.0") + ",'provides':['cni/v1']")))
                .isEmpty();

        stored.put(
                "/chart[name=cni]",
                "{'name':'cni','repository':'oci://r','version':[{'version':'1.0.0','provides':['cni/v1']}]}");
        stored.put(
                "/bundle[name=cni]",
                "{'name':'cni','release':[{'name':'cni','chart':'cni'}],"
                        + "'version':[{'version':'1.0.0','release':[{'name':'cni','chart-version':'1.0.0'}]}]}");
        stored.put(
                "/deployment[name=cni]",
                "{'name':'cni','bundle':'cni','version':'1.0.0','cluster':'lab','namespace':'a'}");
        assertThat(change(LAB, cluster(runs("2.0.0")))).isEmpty();

        stored.put(LAB, cluster(runs("2.0.0")));
        assertThat(change("/deployment[name=cni]", null))
                .singleElement()
                .asString()
                .startsWith("api-not-provided");
    }

    @Test
    void newNeedDoesNotRestOnCrdsThatAnUpgradeLeavesAsTheyAre() {
        String chart =
                "{'name':'cni','repository':'oci://r',%s'version':[{'version':'1.0.0'},{'version':'2.0.0','provides':['cni/v1']}]}";
        String version = "{'version':'%1$s','release':[{'name':'cni','chart-version':'%1$s'}]}";
        String both = ",'deployment':[{'name':'app','version':'2.0.0'},{'name':'cni','version':'2.0.0'}]";
        String deployment = "{'name':'cni','bundle':'cni','version':'%s','group':'edge','namespace':'a'}";
        stored.put("/chart[name=cni]", chart.formatted(""));
        stored.put(
                "/bundle[name=cni]",
                "{'name':'cni','release':[{'name':'cni','chart':'cni'}],'version':[" + version.formatted("1.0.0") + ","
                        + version.formatted("2.0.0") + "]}");
        stored.put("/deployment[name=cni]", deployment.formatted("1.0.0"));

        assertThat(change(LAB, cluster(both)))
                .singleElement()
                .asString()
                .startsWith("crds-not-upgraded")
                .contains("'cni/v1'", "the chart 'cni'");
        assertThat(change(LAB, cluster(both), true)).as("an undo").isEmpty();
        assertThat(change("/cluster[name=core]", cluster(both).replace("lab", "core")))
                .as("a first install")
                .isEmpty();

        stored.put("/deployment[name=cni]", deployment.formatted("2.0.0"));
        assertThat(change(LAB, cluster(runs("2.0.0")))).as("after the upgrade").hasSize(1);
        assertThat(change(LAB, cluster(runs("2.0.0") + ",'provides':['cni/v1']")))
                .isEmpty();
        for (String crds : List.of("upgrade", "none")) {
            stored.put("/chart[name=cni]", chart.formatted("'crds':'" + crds + "',"));
            assertThat(change(LAB, cluster(runs("2.0.0")))).as(crds).isEmpty();
        }

        stored.put("/chart[name=cni]", chart.formatted(""));
        stored.put(LAB, cluster(runs("2.0.0")));
        assertThat(change(LAB, cluster(runs("2.0.0") + ",'description':'d'")))
                .as("a stored need")
                .isEmpty();
    }

    @Test
    void releaseIsDeployedOnceInANamespaceOfACluster() {
        String second = "{'name':'two','bundle':'app','version':'1.9.0','cluster':'%s','namespace':'%s'}";

        assertThat(change("/deployment[name=two]", second.formatted("lab", "a")))
                .containsExactly("duplicate-release: On the cluster 'lab', the deployments 'app' and 'two' both install"
                        + " the release 'web' in the namespace 'a'.");
        assertThat(change("/deployment[name=two]", second.formatted("lab", "b")))
                .isEmpty();
        assertThat(change("/deployment[name=two]", second.formatted("core", "a")))
                .isEmpty();

        stored.put("/deployment[name=two]", second.formatted("core", "a"));
        assertThat(change("/cluster[name=core]", "{'name':'core','label':[{'name':'tier','value':'edge'}]}"))
                .hasSize(1);
    }

    @Test
    void holdKeepsTheVersionUntilItExpires() {
        assertThat(change(LAB, cluster(runs("1.11.0") + hold("2999-01-01"))))
                .singleElement()
                .asString()
                .startsWith("held")
                .contains("by ops", "Harvest.");
        assertThat(change(APP, deployment("1.11.0", hold("2999-01-01")))).hasSize(1);
        assertThat(change(LAB, cluster(runs("1.11.0") + hold("2001-01-01")))).isEmpty();
        assertThat(change(LAB, cluster(hold("2999-01-01")))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
  a.b-c/d        | true
  a[0].b         | false
  a,b            | false
  a=b            | false
  a\\\\[0]      | true
  a\\\\\\\\[0] | false
  """)
    void pathMeansWhatItMeansToHelmOrIsRefused(String path, boolean isValid) {
        String entry =
                deployment("1.10.0", ",'override':[{'release':'web','value':[{'path':'" + path + "','text':'x'}]}]");

        assertThat(change(APP, entry))
                .hasSize(isValid ? 0 : 1)
                .allMatch(one -> one.startsWith("value-path-unsupported"));
        assertThat(change(APP, entry, true)).isEmpty();
    }

    @Test
    void valuesFileThatHelmCannotReadIsRefusedWithItsLine() {
        String bomb = IntStream.range(1, 30)
                .mapToObj(i -> "k%d: &k%1$d [*k%d, *k%2$d]".formatted(i, i - 1))
                .collect(Collectors.joining("\\n", "k0: &k0 x\\n", ""));
        Map.of(
                        "a: 1\\n b: 2",
                        "line 2",
                        "- a",
                        "values are a map",
                        "a: .inf",
                        "cannot take",
                        "a: *b",
                        "no anchor",
                        "a: " + "[".repeat(200),
                        "levels deep",
                        bomb,
                        "aliases written out")
                .forEach((file, words) -> assertThat(change(
                                APP,
                                deployment("1.10.0", ",'override':[{'release':'web','values-yaml':'" + file + "'}]")))
                        .singleElement()
                        .asString()
                        .startsWith("values-not-yaml")
                        .contains(words));
        assertThat(change(APP, deployment("1.10.0", ",'override':[{'release':'web','values-yaml':'# nothing'}]")))
                .isEmpty();
    }

    private static String withValuesFile(String file) {
        return deployment("1.10.0", ",'override':[{'release':'web','values-yaml':'" + file + "'}]");
    }

    @Test
    void newPasswordInAValuesFileIsRefusedWithItsPathAlone() {
        Map.of(
                        "db: {adminPassword: hunter2}", "db.adminPassword",
                        "users: [{password: 271828}]", "users.password",
                        "env: [{name: DB_PASSWORD, value: hunter2}]", "env.DB_PASSWORD",
                        "apiToken: hunter2", "apiToken",
                        "s3: {secretAccessKey: hunter2}", "s3.secretAccessKey",
                        "smtp: {pass: hunter2}", "smtp.pass",
                        "url: postgres://app:hunter2@db/app", "url",
                        "subscribers: [{key: 5122250214c33e723a5dd523fc145fc0, opc: hunter2}]",
                                "subscribers.key, subscribers.opc",
                        "tls: {key: -----BEGIN PRIVATE KEY----- hunter2hunter2hunter2}", "tls.key")
                .forEach((file, path) -> assertThat(change(APP, withValuesFile(file)))
                        .singleElement()
                        .asString()
                        .startsWith("password-in-values")
                        .contains(" at " + path + " in ")
                        .doesNotContain("hunter2", "271828"));
        assertThat(
                        change(
                                APP,
                                withValuesFile(
                                        "{password: null, usePassword: true, passwordKey: pw, existingSecret: {password: pw}, dbPassword: $(PW), secretKeyPassword: admin-password, tolerations: [{key: edge}]}")))
                .isEmpty();
    }

    private static String withValue(String path, String leaf, String value) {
        return deployment(
                "1.10.0",
                ",'override':[{'release':'web','value':[{'path':'%s','%s':'%s'}]}]".formatted(path, leaf, value));
    }

    @Test
    void newSecretInASingleValueIsRefusedUnlessItIsGivenAsOne() {
        for (String entry : List.of(
                withValue("db.password", "text", "hunter2"),
                withValue("db.url", "text", "mysql://app:hunter2@db"),
                withValue("db", "json", "{\\'password\\':\\'hunter2\\'}"))) {
            assertThat(change(APP, entry))
                    .singleElement()
                    .asString()
                    .contains("password-in-values", "with the leaf secret")
                    .doesNotContain("hunter2");
        }
        assertThat(change(APP, withValue("db.password", "secret", "hunter2"))).isEmpty();
        assertThat(change(APP, withValue("db.existingSecret", "text", "db"))).isEmpty();
    }

    @Test
    void storedPasswordInAValuesFileMayStayAndAnUndoMayBringItBack() {
        assertThat(change(APP, withValuesFile("password: hunter2"), true)).isEmpty();

        stored.put(APP, withValuesFile("password: hunter2"));

        assertThat(change(APP, withValuesFile("{password: hunter2, replicas: 2}")))
                .isEmpty();
        assertThat(change(APP, withValuesFile("password: another"))).hasSize(1);
    }

    @Test
    void fleetCannotUpgradeCrds() {
        stored.put(LAB, cluster(",'method':'fleet'"));

        assertThat(change("/chart[name=app]", "{'name':'app','repository':'oci://example.org','crds':'upgrade'}"))
                .singleElement()
                .asString()
                .startsWith("crds-not-upgraded");
    }

    @Test
    void leavesThatCannotBeUsedAreRefused() {
        assertThat(change(
                        APP,
                        deployment("1.10.0", ",'override':[{'release':'web','value':[{'path':'a','json':'1 2'}]}]")))
                .singleElement()
                .asString()
                .startsWith("value-not-json");
        assertThat(change(LAB, cluster(hold("2999-02-30"))))
                .singleElement()
                .asString()
                .startsWith("expiry-invalid");
        assertThat(change("/rollout-policy[name=p]", "{'name':'p','window':[{'time-zone':'Mars/Olympus'}]}"))
                .singleElement()
                .asString()
                .startsWith("time-zone-unknown");
        assertThat(change("/chart[name=app]", "{'name':'app','source':{'chart-path':'chart'}}"))
                .singleElement()
                .asString()
                .startsWith("chart-repository-required");
    }

    private List<String> change(String path, @Nullable String after) {
        return change(path, after, false);
    }

    /** Gives the plugin the context that it asks for, and no more. */
    private List<String> change(String path, @Nullable String after, boolean isUndo) {
        var plugin = new LifecyclePlugin();
        Set<Path> wanted = plugin.contextPaths().getOrDefault(list(path), Set.of());
        Map<Path, String> context = new HashMap<>();
        stored.forEach((other, entry) -> {
            if (!other.equals(path) && wanted.contains(list(other))) {
                context.put(Path.parse(other), entry.replace('\'', '"'));
            }
        });
        var changed = new ChangedNode(Path.parse(path), json(stored.get(path)), json(after));
        return plugin.validate(new TargetId("edge"), new ProposedChange(List.of(changed), context, isUndo)).stream()
                .map((Violation violation) -> violation.rule() + ": " + violation.message())
                .toList();
    }

    private static Path list(String entry) {
        return Path.parse(entry.substring(0, entry.indexOf('[')));
    }

    private static @Nullable String json(@Nullable String text) {
        return text == null ? null : text.replace('\'', '"');
    }
}
