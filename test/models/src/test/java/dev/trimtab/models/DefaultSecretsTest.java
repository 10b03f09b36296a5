package dev.trimtab.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.target.ModelSettings;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.MarkedSecrets;
import dev.trimtab.engine.schema.SecretPaths;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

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
