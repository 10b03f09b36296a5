package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.objects.Translations;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.plugin.aether.v2_1.Aether21Plugin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every leaf of the Aether model is sent, not sent for a reason, or refused. */
class AccountingTest {
    private static final LoadedModel MODEL = LoadedModel.load(new Aether21Plugin().describe());
    private static final SdCoreTranslation TRANSLATION = new SdCoreTranslation();
    private static final String SITE = "/onf-site:site/0";

    private final JsonNode enterprise = new ObjectMapper()
            .readTree(Path.of("src/test/resources/enterprise.json").toFile());

    AccountingTest() throws IOException {}

    static Stream<String> leaves() {
        return MODEL.root().children().stream().flatMap(node -> leaves(node, "/" + node.qualifiedName()));
    }

    /** As JSON pointers into the first entry of each list. */
    private static Stream<String> leaves(SchemaNode node, String pointer) {
        if (!node.config()) {
            return Stream.empty();
        }
        if (node.children().isEmpty()) {
            return Stream.of(pointer);
        }
        String inside = node.kind() == SchemaNode.Kind.LIST ? pointer + "/0/" : pointer + "/";
        return node.children().stream().flatMap(child -> leaves(child, inside + member(node, child)));
    }

    /** As in RFC 7951: with its module where that is not the parent's. */
    private static String member(SchemaNode parent, SchemaNode child) {
        String module = parent.qualifiedName().replaceFirst(":.*", ":");
        return child.qualifiedName().startsWith(module) ? child.name() : child.qualifiedName();
    }

    /** Does not trust what the translation reads: a leaf without a remark has to make a difference to the objects. */
    @ParameterizedTest
    @MethodSource("leaves")
    void aLeafIsSentOrExplainedOrRefused(String pointer) throws Exception {
        JsonPointer leaf = JsonPointer.compile(pointer);
        String name = leaf.last().getMatchingProperty();
        String schema = pointer.replaceAll("/0|[a-z0-9-]+:", "");
        enterprise
                .withObject(SITE + "/device-group/0")
                .set("traffic-class", enterprise.at("/onf-traffic-class:traffic-class/0/traffic-class-id"));
        List<WantedObject> before = Translations.translate(TRANSLATION, enterprise);
        ObjectNode parent = enterprise.withObject(leaf.head());
        parent.set(name, other(parent.path(name)));

        assertThat(Translations.unaccounted(TRANSLATION, enterprise)).isEmpty();
        List<Remark> remarks = Translations.remarks(TRANSLATION, enterprise);
        boolean isRefused = remarks.stream().anyMatch(remark -> remark.status() == Remark.Status.REFUSED);
        boolean isExplained = remarks.stream()
                .anyMatch(remark -> isAbout(remark, schema) && remark.reason().endsWith("."));
        if (schema.equals("/site/upf/ue-pool")) { // it is there for the accounting
            assertThat(remarks).anyMatch(remark -> remark.path().toString().endsWith("/subnet"));
        } else if (!isRefused && !isExplained) {
            assertThat(Translations.translate(TRANSLATION, enterprise)).isNotEqualTo(before);
        }
    }

    /** What is said of an unused entry says nothing of the same leaf in the entries that are used. */
    private static boolean isAbout(Remark remark, String schema) {
        String path = remark.path().toString();
        boolean isOfUnusedEntry = remark.status() == Remark.Status.NOT_NEEDED && path.endsWith("]");
        boolean isKey = schema.endsWith("-id");
        return (isKey || !isOfUnusedEntry) && (schema + "/").startsWith(path.replaceAll("\\[[^]]*]", "") + "/");
    }

    private static JsonNode other(JsonNode value) {
        if (value.isBoolean()) {
            return BooleanNode.valueOf(!value.asBoolean());
        }
        return new TextNode(
                switch (value.asText()) {
                    case "TCP" -> "UDP";
                    case "UDP" -> "TCP";
                    case "5g" -> "4g";
                    case "4g" -> "5g";
                    case String text when text.matches("[0-9a-fA-F]*") -> "17";
                    case String text -> text + "x";
                });
    }

    @Test
    void aSiteWithoutACoreIsNotSent() {
        enterprise.withObject(SITE).remove("connectivity-service");

        assertThat(notSent()).containsExactly("/site[site-id=berlin]");
    }

    @Test
    void aSliceWithoutACoreOfItsGenerationIsNotSent() {
        enterprise.withObject(SITE + "/connectivity-service").remove("core-5g");

        assertThat(notSent())
                .contains(
                        "/site[site-id=berlin]/slice[slice-id=video]",
                        "/site[site-id=berlin]/device-group[device-group-id=cameras]");
        assertThat(Translations.unaccounted(TRANSLATION, enterprise)).isEmpty();
    }

    @Test
    void aSiteWithoutSlicesNeedsNothing() {
        enterprise.withObject(SITE).remove("slice");

        assertThat(Translations.remarks(TRANSLATION, enterprise))
                .filteredOn(remark -> remark.status() != Remark.Status.NOT_NEEDED)
                .extracting(remark -> remark.path().toString())
                .as("only the disabled cell, which goes on transmitting")
                .containsExactly("/site[site-id=berlin]/small-cell[small-cell-id=yard]/enable");
    }

    @Test
    void priorityRulesAndRadioSharesAreNotSent() {
        enterprise
                .withObject(SITE + "/slice/0")
                .putObject("xapp")
                .put("rrm-min", 10)
                .put("rrm-max", 0);
        enterprise
                .withObject(SITE + "/slice/0")
                .putArray("priority-traffic-rule")
                .addObject()
                .put("priority-traffic-rule-id", "first");

        assertThat(notSent())
                .filteredOn(path -> path.contains("slice-id=video]") && !path.contains("/filter"))
                .containsExactlyInAnyOrder(
                        "/site[site-id=berlin]/slice[slice-id=video]/xapp/rrm-min",
                        "/site[site-id=berlin]/slice[slice-id=video]/priority-traffic-rule[priority-traffic-rule-id=first]");
    }

    @Test
    void aLeafThatTheTranslationDoesNotKnowIsFound() {
        enterprise.withObject(SITE + "/ip-domain/0").put("new-leaf", 1);
        enterprise.withObject("/onf-application:application/0").put("new-leaf", 1);

        assertThat(Translations.unaccounted(TRANSLATION, enterprise))
                .hasSize(2)
                .allMatch(path -> path.toString().endsWith("]/new-leaf"));
    }

    private List<String> notSent() {
        return Translations.remarks(TRANSLATION, enterprise).stream()
                .filter(remark -> remark.status() == Remark.Status.NOT_SENT)
                .map(remark -> remark.path().toString())
                .toList();
    }
}
