package dev.trimtab.southbound.netconf;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.YangSource;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.netconf.data.EditPlan;
import dev.trimtab.southbound.netconf.data.EditStyle;
import dev.trimtab.southbound.netconf.data.XmlData;
import dev.trimtab.southbound.netconf.profile.Profiles;
import dev.trimtab.southbound.netconf.xml.XmlElement;
import dev.trimtab.southbound.netconf.xml.XmlReader;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The candidate of netopeer2 keeps each node of an old case that an edit does not remove. */
class OldCasesTest {
    private static final XmlData CODEC = new XmlData(LoadedModel.load(
            new ModelDescription(new ModelId("m", "1.0.0"), "", List.of(new YangSource("m.yang", """
            module m {
              yang-version 1.1; namespace urn:m; prefix m;
              container route {
                leaf name { type string; }
                choice next {
                  leaf drop { type string; }
                  case simple { leaf port { type string; } leaf address { type string; } }
                  case many { list hop { key id; leaf id { type string; } } leaf-list tag { type string; } }
                  container table { leaf id { type string; } }
                  case tunnel {
                    leaf peer { type string; }
                    leaf ttl { type uint8; default 64; }
                    container timers { leaf idle { type uint8; } }
                    choice kind { leaf gre { type string; } leaf vxlan { type string; } }
                  }
                }
              }
              container clock {
                choice zone { default offset; leaf offset { type int8; default 0; } leaf city { type string; } }
              }
            }""", true)))));

    private static EditStyle style(String profile) {
        return Profiles.choose(profile, List.of())
                .style(new EditStyle(
                        EditStyle.Removal.REMOVE, EditStyle.Hidden.IN_SHOWN_ENTRIES, EditStyle.Move.TWO_EDITS));
    }

    private static XmlElement data(String xml) throws IOException {
        return XmlReader.read("<data>" + xml + "</data>", 100).root();
    }

    /** The names in the container of the only edit, each with a minus if it is removed. */
    private static String edit(BackendChange change, String present) throws IOException {
        List<String> edits = new EditPlan(CODEC, change)
                .edits(data(present), style("netopeer2"))
                .main();
        assertThat(edits).hasSize(1);
        return data(edits.getFirst()).children().getFirst().children().stream()
                .map(node -> (node.attributes().containsValue("remove") ? "-" : "") + node.name())
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <port>1</port><address>a</address>   | /route/drop     | "x"          | -port -address drop
            <hop><id>1</id></hop><tag>t</tag>    | /route/drop     | "x"          | -hop -tag drop
            <table><id>1</id></table>            | /route/hop[id=1]| {}           | -table hop
            <drop>x</drop>                       | /route/table/id | "1"          | -drop table
            <drop>x</drop><name>n</name>         | /route          | {"port":"1"} | -drop port
            <peer>p</peer><gre>1</gre>           | /route/vxlan    | "1"          | -gre vxlan
            <gre>1</gre>                         | /route/drop     | "x"          | -ttl -timers -gre drop
            <drop>x</drop>                       | /route/gre      | "1"          | -drop gre
            <port>1</port>                       | /route/address  | "a"          | address
            """)
    void oldCaseIsRemovedInTheEditThatCreatesTheNewOne(String present, String path, String json, String expected)
            throws IOException {
        assertThat(edit(EditsTest.update(path, json), "<route>" + present + "</route>"))
                .isEqualTo(expected);
    }

    @Test
    void caseThatTheChangeDeletesIsRemoved() throws IOException {
        var change = new BackendChange(
                1,
                List.of(Path.parse("/route/address")),
                List.of(),
                EditsTest.update("/route/drop", "\"x\"").updates());

        assertThat(edit(change, "<route><address>a</address></route>")).isEqualTo("-address drop");
    }

    @Test
    void defaultCaseIsRemovedFromAContainerThatIsNotShown() throws IOException {
        assertThat(edit(EditsTest.update("/clock/city", "\"Rome\""), "")).isEqualTo("-offset city");
    }

    @Test
    void otherCasesAreReadOnlyWhereTheyMustBeRemoved() throws IOException {
        var plan = new EditPlan(CODEC, EditsTest.update("/route/table/id", "\"1\""));

        List<String> filter =
                plan.filter(style("netopeer2")).orElseThrow().xml(CODEC).orElseThrow();

        assertThat(data(filter.getFirst()).all("route").getFirst().children())
                .map(XmlElement::name)
                .containsExactlyInAnyOrder(
                        "table", "drop", "port", "address", "hop", "tag", "peer", "ttl", "timers", "gre", "vxlan");
        assertThat(plan.filter(style("netconf-generic"))).isEmpty();
        assertThat(new EditPlan(CODEC, EditsTest.update("/route/name", "\"n\"")).filter(style("netopeer2")))
                .isEmpty();
    }
}
