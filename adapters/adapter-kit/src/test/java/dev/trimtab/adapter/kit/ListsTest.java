package dev.trimtab.adapter.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.Translation;
import dev.trimtab.adapter.kit.objects.Translations;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.YangSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Leaf-lists, lists with several keys and ordered lists reach a translation as they were configured. */
class ListsTest {
    private static final String YANG = """
            module firewall {
              yang-version 1.1; namespace "urn:firewall"; prefix f;
              list chain { key name; ordered-by user; leaf name { type string; }
                list rule { key name; ordered-by user; leaf name { type string; } }
                list port { key "protocol number"; leaf protocol { type string; } leaf number { type uint16; } }
                leaf-list source { type string; ordered-by user; }
              }
            }""";
    private static final String JSON = """
            {"firewall:chain": [
              {"name": "z", "rule": [{"name": "c"}, {"name": "a"}, {"name": "b"}], "source": ["y", "x"],
               "port": [{"protocol": "tcp", "number": 80}, {"protocol": "tcp", "number": 443}]},
              {"name": "a"}]}""";

    private final JsonNode configuration = configuration();
    private final List<ConfigNode> chains = ConfigNode.root(configuration).list("firewall:chain", "name");
    private final ConfigNode chain = chains.getFirst();

    private static JsonNode configuration() {
        ServedModel served = ServedModel.of(LoadedModel.load(new ModelDescription(
                new ModelId("firewall", "1.0.0"), "Firewall", List.of(new YangSource("firewall.yang", YANG, true)))));
        var tree = new TargetTree(new TargetId("edge"), served);
        return new ConfigurationWriter(served)
                .write(tree.candidate(JSON).root())
                .json();
    }

    @Test
    void anOrderedListKeepsItsOrder() {
        assertThat(chains).extracting(one -> one.key("name")).containsExactly("z", "a");
        assertThat(chain.list("rule", "name"))
                .extracting(one -> one.key("name"))
                .containsExactly("c", "a", "b");
    }

    @Test
    void aLeafListIsReadInItsOrderAndNotAsALeaf() {
        assertThat(chain.texts("source")).containsExactly("y", "x");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> chain.optionalText("source"))
                .withMessageContaining("/chain[name=z]/source");
    }

    @Test
    void aListWithTwoKeysKeepsAllEntries() {
        assertThat(chain.entries("port", "protocol", "number"))
                .extracting(port -> port.path().elements().getLast().keys())
                .containsExactlyInAnyOrder(
                        Map.of("protocol", "tcp", "number", "80"), Map.of("protocol", "tcp", "number", "443"));
    }

    @Test
    void aTranslationThatWouldLoseAnEntryIsRefused() {
        Translation byOneKey =
                (root, _, _) -> root.list("firewall:chain", "name").getFirst().list("port", "protocol");

        assertThatExceptionOfType(UntranslatableException.class)
                .isThrownBy(() -> Translations.translate(byOneKey, configuration))
                .withMessageContaining("has more keys than [protocol]");
    }

    @Test
    void whatATranslationDoesNotReadIsUnaccounted() {
        Translation sourcesOnly =
                (root, _, _) -> root.list("firewall:chain", "name").forEach(one -> one.texts("source"));

        assertThat(Translations.unaccounted(sourcesOnly, configuration))
                .extracting(Object::toString)
                .containsExactlyInAnyOrder("/chain[name=z]/rule", "/chain[name=z]/port");
    }
}
