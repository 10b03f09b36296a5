package dev.trimtab.engine.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.engine.json.Decoded;
import dev.trimtab.engine.json.JsonReader;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.yang.LoadChecks;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Quirk;
import dev.trimtab.model.Violation;
import dev.trimtab.model.YangSource;
import dev.trimtab.testing.Needs;
import dev.trimtab.testing.VendorModel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Modules in the shapes that vendors publish. */
class VendorModelsTest {
    private static final YangSource OPENCONFIG = new YangSource(
            "openconfig-extensions.yang",
            "module openconfig-extensions { namespace urn:oc-ext; prefix oc-ext; extension regexp-posix; }",
            false);
    private static final String POSIX = "import openconfig-extensions { prefix oc; } oc:regexp-posix;";
    private static final String DEVIATED = """
            grouping g { leaf r { type string; } }
            typedef seconds { type uint8; units s; default 1; }
            list l { key k; unique "a b"; leaf k { type string; } leaf t { type seconds; }
              leaf a { type uint8; default 5; units m; must ". > 1"; } leaf b { type uint8; }
              uses g { refine r { default x; } } }""";

    @TempDir
    Path folder;

    private static ModelDescription description(String body, Quirk... quirks) {
        var module = new YangSource(
                "m.yang", "module m { yang-version 1.1; namespace urn:m; prefix l; " + body + " }", true);
        return new ModelDescription(
                new ModelId("m", "1.0.0"),
                "",
                List.of(OPENCONFIG, module),
                Map.of(),
                Set.of(),
                Set.of(),
                Set.of(quirks));
    }

    private static ServedModel served(String body, Quirk... quirks) {
        return ServedModel.of(LoadedModel.load(description(body, quirks)));
    }

    private static Decoded read(ServedModel served, String json) {
        return JsonReader.read(
                served.model(),
                Instance.root(served.model()),
                json.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
                true);
    }

    private static List<Violation> violations(ServedModel served, String json) {
        Decoded decoded = read(served, json);
        NormalizedNode root = decoded.node();
        return root == null
                ? decoded.violations()
                : served.validator().validateAll(root).violations();
    }

    private void assertYanglintSays(boolean isValid, ModelDescription model, String json) throws Exception {
        Path document = Files.writeString(folder.resolve("data.json"), json.replace('\'', '"'));
        assertThat(Yanglint.accepts(model.sources(), document, folder)).isEqualTo(isValid);
    }

    private static ModelDescription vendor(int thousands) {
        var source = new YangSource("xr.yang", VendorModel.yang("xr", thousands), true);
        return new ModelDescription(new ModelId("xr", "1.0.0"), "", List.of(source));
    }

    @Test
    void limitCountsTheNodesOfTheModelAndNotItsGroupings() {
        assertThat(LoadedModel.countNodes(vendor(2))).isEqualTo(2004);
        assertThat(LoadedModel.load(vendor(2), new LoadChecks(2004, true))
                        .root()
                        .child("configuration"))
                .isNotNull();
        assertThatThrownBy(() -> LoadedModel.load(vendor(2), new LoadChecks(2003, true)))
                .hasMessageContaining("beyond 2003 nodes")
                .hasMessageContaining("model-nodes-max");
    }

    @Test
    void groupingsThatNothingUsesHaveABoundTogether() {
        String copies = IntStream.range(0, 40)
                .mapToObj(i -> "grouping c" + i + " { uses g; }")
                .collect(Collectors.joining());
        ModelDescription model = description("grouping g { leaf a { type string; } }" + copies);

        assertThatThrownBy(() -> LoadedModel.load(model, new LoadChecks(2, true)))
                .hasMessageContaining("all groupings together");
    }

    @Test
    @Tag("thorough")
    void modelOfMoreThanAMillionNodesLoads() {
        ServedModel served = ServedModel.of(LoadedModel.load(vendor(1050)));

        assertThat(violations(served, "{'xr:configuration': {'f1049': {'g9': {'l1': 7}}}}"))
                .isEmpty();
        assertThat(violations(served, "{'xr:configuration': {'f1049': {'g9': {'l1': -7}}}}"))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "/l:c[l:name = current()/l:name]/l:type = 'A',      A, true",
        "/l:c[l:name = current()/l:name]/l:type = 'A',      B, false",
        "/l:c[l:name = current()]/l:type = 'A',             A, false",
        "not(/l:c[l:name = current()]/l:type = 'A'),        A, true",
        "/l:c[l:name = current()/l:name]/l:ic/l:x = 'y',    A, true"
    })
    void conditionOfAnAugmentMayLookUpItsOwnList(String when, String type, boolean isValid) {
        String body = """
                list c { key name; leaf name { type string; } leaf type { type string; } }
                augment /l:c { when "%s"; container ic { leaf x { type string; } } }""".formatted(when);
        String json = "{'m:c': [{'name': 'one', 'type': '" + type + "', 'ic': {'x': 'y'}}]}";

        assertThat(violations(served(body), json))
                .extracting(Violation::rule)
                .isEqualTo(isValid ? List.of() : List.of("when"));
    }

    @Test
    void manyAugmentsMayLookUpTheSameList() {
        String augments = IntStream.range(0, 20)
                .mapToObj(i -> "augment /l:c { when \"/l:c[l:name = current()]/l:type = 'A'\"; container c" + i
                        + " { leaf x { type string; } } }")
                .collect(Collectors.joining());
        ServedModel served =
                served("list c { key name; leaf name { type string; } leaf type { type string; } }" + augments);

        assertThat(violations(served, "{'m:c': [{'name': 'one', 'type': 'A'}]}"))
                .isEmpty();
    }

    @Test
    void absentNodeIsUnequalToEveryValueOnlyWithTheQuirk() {
        String body = "leaf type { type string; } leaf tagged { type boolean; }"
                + " leaf ip { type string; must \"../type != 'bridged'\"; }"
                + " leaf lag { type string; must 'not(../tagged = true() or ../tagged = false())'; }";
        ServedModel loose = served(body, Quirk.TYPED_COMPARISONS, Quirk.ABSENT_UNEQUAL);

        assertThat(violations(served(body, Quirk.TYPED_COMPARISONS), "{'m:ip': 'a', 'm:lag': 'b'}"))
                .hasSize(2);
        assertThat(violations(loose, "{'m:ip': 'a', 'm:lag': 'b'}")).isEmpty();
        assertThat(violations(loose, "{'m:ip': 'a', 'm:type': 'bridged', 'm:lag': 'b', 'm:tagged': false}"))
                .hasSize(2);
    }

    @Test
    void mustDependsOnFeaturesOnlyWithTheQuirk() {
        String body = "extension if-feature { argument name; } feature a; feature b;"
                + " leaf off { type string; must 'false()' { l:if-feature 'not (l:a or b)'; } }"
                + " leaf on { type string; must 'false()' { l:if-feature 'not a or a and b'; } }";

        assertThat(violations(served(body), "{'m:off': 'x', 'm:on': 'x'}")).hasSize(2);
        assertThat(violations(served(body, Quirk.CONDITIONAL_MUSTS), "{'m:off': 'x', 'm:on': 'x'}"))
                .extracting(one -> one.path().toString())
                .containsExactly("/on");
    }

    @Test
    void booleanLeafIsComparedByItsValueOnlyWithTheQuirk() {
        String body = "leaf on { type boolean; } leaf off { type boolean; must '. = false() or true() = ../on'; }";
        ServedModel standard = served(body);
        ServedModel typed = served(body, Quirk.TYPED_COMPARISONS);

        assertThat(standard.warnings()).singleElement().asString().contains(". = false()", "'typed-comparisons'");
        assertThat(violations(standard, "{'m:off': false}")).hasSize(1);
        assertThat(typed.warnings()).isEmpty();
        assertThat(violations(typed, "{'m:off': false}")).isEmpty();
        assertThat(violations(typed, "{'m:off': true, 'm:on': true}")).isEmpty();
        assertThat(violations(typed, "{'m:off': true, 'm:on': false}")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "^([0-9]{1,3}\\.){3}[0-9]{1,3}$ 192.0.2.53 ^192.0.2.53$",
                "^a$|^b$ b ^b$",
                "(^a$)|(^b$) a ab",
                "^[^$]+\\$$ a$ a",
                "^[[:xdigit:]]+\\/(?:x|y)$ aF/x g/x",
                "^[a-z] a ^a"
            })
    void anchorsAreAnchorsWithTheExtensionOrTheQuirk(String pattern, String valid, String invalid) {
        String leaves = "typedef t { type string { pattern '" + pattern + "'; } } leaf s { type t; }"
                + " leaf-list u { type union { type uint8; type t; } }";
        for (ServedModel served : List.of(served(POSIX + leaves), served(leaves, Quirk.ANCHORED_PATTERNS))) {
            assertThat(served.warnings()).isEmpty();
            assertThat(violations(served, "{'m:s': '%s', 'm:u': [1, '%1$s']}".formatted(valid)))
                    .isEmpty();
            assertThat(violations(served, "{'m:s': '%s', 'm:u': [1, '%1$s']}".formatted(invalid)))
                    .extracting(Violation::rule)
                    .containsExactly("pattern", "type");
        }
    }

    @Test
    @Needs("yanglint")
    void anchorsAreCharactersOtherwiseAndTheModelSaysSo() throws Exception {
        String body = "leaf s { type string { pattern '^a$'; } } leaf hash { type string { pattern '$0$.*'; } }";
        ServedModel served = served(body);

        assertThat(served.warnings())
                .singleElement()
                .asString()
                .contains("m.yang:1:", "^a$", "'anchored-patterns'")
                .doesNotContain("patterns)");
        assertThat(violations(served, "{'m:s': 'a'}"))
                .singleElement()
                .extracting(Violation::message)
                .asString()
                .contains("anchored-patterns");
        assertThat(violations(served, "{'m:s': '^a$'}")).isEmpty();
        assertYanglintSays(true, description(body), "{'m:s': '^a$'}");
    }

    @Test
    void valueThatAnEarlierReleaseStoredWithItsAnchorsIsStillRead() {
        ServedModel served = served(POSIX + "leaf s { type string { pattern '^a$'; } }");

        assertThat(read(served, "{'m:s': '^a$'}").violations()).isEmpty();
        assertThat(read(served, "{'m:s': 'b'}").violations()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            /l:l/l:a | must ". > 1"; default 5; units m; | true
            /l:l     | unique "a b";                     | true
            /l:l/l:r | default x;                        | true
            /l:l/l:a | must ". > 2";                     | false
            /l:l/l:a | default 6;                        | false
            /l:l/l:b | default 5;                        | false
            /l:l/l:b | units m;                          | false
            /l:l/l:t | units s;                          | false
            /l:l     | unique a;                         | false
            """)
    @Needs("yanglint")
    void deviationDeletesOnlyWhatIsThere(String target, String deleted, boolean isThere) throws Exception {
        List<YangSource> sources = new ArrayList<>(description(DEVIATED).sources());
        String header = "module d { yang-version 1.1; namespace urn:d; prefix d; import m { prefix l; }\n";
        sources.add(new YangSource(
                "d.yang", header + "deviation " + target + " { deviate delete { " + deleted + " } } }", true));
        ModelDescription model = description(DEVIATED).withSources(sources);

        assertThat(LoadedModel.load(model, LoadChecks.ACCEPTED).warnings()).hasSize(isThere ? 0 : 1);
        if (isThere) {
            assertThat(LoadedModel.load(model).warnings()).isEmpty();
        } else {
            assertThatThrownBy(() -> LoadedModel.load(model))
                    .hasMessageContaining("d.yang:2:")
                    .hasMessageContaining("does not have it");
        }
        assertYanglintSays(isThere, model, "{}");
    }

    @ParameterizedTest
    @CsvSource({"/m:c/x, true", "/c/x, false", "/c/m:x, false"})
    @Needs("yanglint")
    void instanceIdentifierBeginsWithItsModule(String value, boolean isValid) throws Exception {
        String body = "container c { leaf x { type string; } } leaf i { type instance-identifier; }";
        String json = "{'m:c': {'x': 'y'}, 'm:i': '" + value + "'}";

        assertThat(violations(served(body), json))
                .hasSize(isValid ? 0 : 1)
                .allMatch(one -> one.message().contains("as in /m:c/x"));
        assertYanglintSays(isValid, description(body), json);
    }
}
