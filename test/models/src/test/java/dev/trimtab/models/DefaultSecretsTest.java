package dev.trimtab.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.target.ModelSettings;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.MarkedSecrets;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SecretPaths;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.model.ModelPlugin;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The default marks in the published models. */
class DefaultSecretsTest {

    private static List<String> marked(LoadedModel model) {
        return model.secretsOf(ModelSettings.defaultSecrets("")).beyond(MarkedSecrets.NONE);
    }

    @Test
    void openConfigHasThemInConfigAndState() {
        assertThat(marked(ModelCatalog.openconfig("openconfig-keychain")))
                .containsExactly(
                        "/keychains/keychain/keys/key/config/secret-key",
                        "/keychains/keychain/keys/key/state/secret-key");
    }

    @Test
    void ietfSystemHasAPasswordBesideWhatItMarksItself() {
        assertThat(marked(ModelCatalog.ietf("ietf-system"))).containsExactly("/system/authentication/user/password");
    }

    /** Wider than the recogniser, and written apart from it. */
    private static final Pattern SUSPICIOUS = Pattern.compile(
            "(?i)pass(?!ive)(?<!bypass)|pwd|secret|token|psk|key|credential|communit|cipher|hash|^cak$");

    /** What the suspicious names that stay readable end with. Each refers to a secret, describes one, or is public. */
    private static final Pattern HARMLESS = Pattern.compile("(?i).*("
            + String.join(
                    "|",
                    "[-/](name|id|version|time|key-?chain|algo)",
                    "(ssh|public|revoked|glome)-keys?",
                    "/(md5-hash|key-[gs]|key-pmapName|[\\w-]+-(ids|list|addr)-key|counter/key)",
                    "(bgp|rib|routing-policy|network-instance).*communit.*")
            + ")");

    private static Stream<SchemaNode> textLeaves(LoadedModel model) {
        return SecretPaths.find(model.root(), "...").stream().filter(node -> node.isKey() || node.canHoldSecret());
    }

    private static boolean isText(SchemaNode leaf) {
        return leaf.canHoldSecret() || leaf.type().base() == LeafType.Base.STRING;
    }

    @ParameterizedTest
    @CsvSource({
        "devices/sr-linux/yang, srl_nokia-(?!tools).*, /system/tls/server-profile/key",
        "devices/eos/yang, (arista|openconfig)-.*, /tacacs/config/secret-key",
        "openconfig, openconfig-.*, /ssid/config/wpa2-psk"
    })
    @Tag("corpora")
    void everySuspiciousLeafOfAVendorIsSecretOrKnownToBeHarmless(String folder, String modules, String example) {
        LoadedModel model = ModelCatalog.whole(folder, modules);
        model.mark(ModelSettings.defaultSecrets(""));

        assertThat(marked(model))
                .anyMatch(path -> path.replaceAll("[\\w-]+:", "").endsWith(example));
        assertThat(textLeaves(model)
                        .filter(leaf ->
                                isText(leaf) && SUSPICIOUS.matcher(leaf.name()).find())
                        .filter(leaf -> !leaf.isSecret() && !leaf.isMarked())
                        .map(leaf -> leaf.toString().replaceAll("[\\w-]+:", ""))
                        .filter(HARMLESS.asMatchPredicate().negate()))
                .isEmpty();
    }

    /** An included model has no settings, so its YANG has to mark its secrets. */
    @Test
    void includedModelsLeaveNoSecretUnmarked() {
        assertThat(Stream.concat(
                                Stream.of(ModelCatalog.system()),
                                ServiceLoader.load(ModelPlugin.class).stream()
                                        .map(plugin ->
                                                LoadedModel.load(plugin.get().describe())))
                        .flatMap(model -> marked(model).stream()))
                .as("but for the names of stored credentials, public keys, and the list of a model's marks")
                .filteredOn(path -> !path.matches(".*(credentials|/follow/signing-key|/state/secret)"))
                .isEmpty();
    }

    @Test
    void keyAndItsCopiesAreMarkedTogetherAndMaskedInTexts() {
        LoadedModel model = ModelCatalog.openconfig("openconfig-keychain");
        for (String path : List.of("/keychains/keychain/name", "/keychains/*/state/name")) {
            model.mark(new SecretPaths(SecretPaths.Defaults.NOTHING, List.of(), Set.of(path), Set.of()));
            assertThat(model.root().marks().beyond(MarkedSecrets.NONE))
                    .containsExactly(
                            "/keychains/keychain/config/name",
                            "/keychains/keychain/name",
                            "/keychains/keychain/state/name");
        }
        assertThat(
                        SecretKeys.masked(
                                model.root(),
                                "/k:keychains/k:keychain[k:name='a/b']/x, /other/keychain[name=c], /keychains/keychain[name=cu\\]t"))
                .isEqualTo(
                        "/k:keychains/k:keychain[name=(secret)]/x, /other/keychain[name=c], /keychains/keychain[name=(secret)]");
    }
}
