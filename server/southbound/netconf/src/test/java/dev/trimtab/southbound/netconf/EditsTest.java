package dev.trimtab.southbound.netconf;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.YangSource;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.netconf.data.DataNode;
import dev.trimtab.southbound.netconf.data.EditPlan;
import dev.trimtab.southbound.netconf.data.EditStyle;
import dev.trimtab.southbound.netconf.data.JsonData;
import dev.trimtab.southbound.netconf.data.XmlData;
import dev.trimtab.southbound.netconf.profile.Profiles;
import dev.trimtab.southbound.netconf.xml.XmlDecoder;
import dev.trimtab.southbound.netconf.xml.XmlElement;
import dev.trimtab.southbound.netconf.xml.XmlReader;
import dev.trimtab.southbound.netconf.xml.XmlText;
import dev.trimtab.southbound.observe.PresentTree;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EditsTest {
    private static final LoadedModel MODEL = LoadedModel.load(
            new ModelDescription(new ModelId("m", "1.0.0"), "", List.of(new YangSource("m.yang", """
            module m {
              yang-version 1.1; namespace urn:m; prefix own;
              import ietf-inet-types { prefix inet; }
              import ietf-yang-types { prefix yang; }
              leaf select { type yang:xpath1.0; }
              choice zone { leaf city { type string; } container offset { leaf hours { type int8; } } }
              list address { key ip; leaf ip { type inet:ipv6-address; } leaf length { type uint8; } }
              identity kind; identity red { base kind; }
              leaf name { type string; }
              leaf link { type instance-identifier; }
              anydata extra;
              list filter { key "choice-ident choice-value"; leaf choice-ident { type enumeration { enum upto; } } leaf choice-value { type string; } }
              list rule { key id; ordered-by user; leaf id { type string; } }
              leaf-list hop { type string; ordered-by user; }
              list port {
                key id;
                leaf speed { type uint8; }
                leaf id { type identityref { base kind; } }
                action reset { input { leaf why { type string; } } output { leaf count { type uint8; } } }
              }
            }""", true))));
    static final XmlData CODEC = new XmlData(MODEL);
    private static final EditStyle STYLE =
            new EditStyle(EditStyle.Removal.REMOVE, EditStyle.Hidden.EVERYWHERE, EditStyle.Move.TWO_EDITS);
    private static final String PORT = "<port xmlns=\"urn:m\"><id xmlns:m=\"urn:m\">m:red</id>";

    static BackendChange update(String path, String json) {
        return new BackendChange(
                1, List.of(), List.of(), List.of(new BackendChange.Update(Path.parse(path), json.getBytes(UTF_8))));
    }

    private static XmlElement data(String xml) throws IOException {
        return XmlReader.read("<data>" + xml + "</data>", 100).root();
    }

    private static List<String> edits(BackendChange change, String present) throws IOException {
        return new EditPlan(CODEC, change).edits(data(present), STYLE).main();
    }

    @Test
    void insertWritesOnlyTheEntriesThatAreNewOrMoved() throws IOException {
        var change = new BackendChange(
                1,
                List.of(Path.parse("/rule[id=a]"), Path.parse("/rule[id=x]"), Path.parse("/rule[id=moved]")),
                List.of(),
                update("/", "{\"m:rule\":[{\"id\":\"new\"},{\"id\":\"moved\"},{\"id\":\"a\"},{\"id\":\"x\"}]}")
                        .updates());
        String rule = "<rule xmlns='urn:m'><id>%s</id></rule>";

        List<String> edits = new EditPlan(CODEC, change)
                .edits(
                        data(rule.formatted("a") + rule.formatted("x") + rule.formatted("moved")),
                        new EditStyle(EditStyle.Removal.REMOVE, EditStyle.Hidden.EVERYWHERE, EditStyle.Move.INSERT))
                .main();

        List<XmlElement> written = data(String.join("", edits)).children();
        assertThat(written).map(entry -> entry.textAt("id")).containsExactly("new", "moved");
        assertThat(edits.getFirst())
                .containsSubsequence(
                        "insert=\"before\"", "[list:id=", "new", "insert=\"before\"", "[list:id=", "moved");
    }

    @Test
    void netconfdGetsNoReorderOfATopLevelLeafList() throws IOException {
        EditStyle style = Profiles.choose("netconfd", List.of()).style(STYLE);
        XmlElement present = data("<hop>a</hop><hop>b</hop>");

        assertThatThrownBy(() -> new EditPlan(CODEC, update("/hop", "[\"b\",\"a\"]")).edits(present, style))
                .hasMessageContainingAll("/hop", "cannot reorder");
        assertThat(new EditPlan(CODEC, update("/hop", "[\"a\",\"b\",\"c\"]"))
                        .edits(present, style)
                        .main())
                .containsExactly("<hop xmlns=\"urn:m\">c</hop>");
    }

    @Test
    void keyKeepsTheSpellingOfTheDevice() throws IOException {
        BackendChange change = update("/address[ip=2001:db8::1]/length", "48");
        String entry = "<address xmlns=\"urn:m\"><ip>2001:DB8:0::1</ip><length>%d</length></address>";

        assertThat(new EditPlan(CODEC, change).filter(STYLE)).isPresent();
        assertThat(edits(change, entry.formatted(64))).containsExactly(entry.formatted(48));
    }

    @Test
    void onlyWhatDiffersIsSentWithItsKeysFirst() throws IOException {
        assertThat(edits(
                        update("/", "{\"m:name\":\"a\",\"m:port\":[{\"speed\":2,\"id\":\"m:red\"}]}"),
                        "<name xmlns='urn:m'>a</name>" + PORT + "<speed>1</speed></port>"))
                .containsExactly(PORT + "<speed>2</speed></port>");
    }

    @Test
    void deleteCreatesNoParentAndReachesAHiddenLeaf() throws IOException {
        var delete = new BackendChange(1, List.of(Path.parse("/port[id=red]/speed")), List.of(), List.of());

        assertThat(edits(delete, "")).isEmpty();
        assertThat(edits(delete, PORT + "</port>"))
                .containsExactly(PORT + "<speed xmlns:nc=\"" + XmlText.NETCONF + "\" nc:operation=\"remove\"/></port>");
    }

    @Test
    void leafOfAnEntryThatIsNotShownIsRemovedInAnEditOfItsOwn() throws IOException {
        var delete = new BackendChange(1, List.of(Path.parse("/port[id=red]/speed")), List.of(), List.of());
        var plan = new EditPlan(CODEC, delete);

        assertThat(plan.edits(
                                data(""),
                                new EditStyle(
                                        EditStyle.Removal.REMOVE,
                                        EditStyle.Hidden.EVERYWHERE,
                                        EditStyle.Move.TWO_EDITS))
                        .unseen())
                .containsExactly(PORT + "<speed xmlns:nc=\"" + XmlText.NETCONF + "\" nc:operation=\"remove\"/></port>");
        assertThat(plan.edits(
                                data(""),
                                new EditStyle(
                                        EditStyle.Removal.REMOVE,
                                        EditStyle.Hidden.IN_SHOWN_ENTRIES,
                                        EditStyle.Move.TWO_EDITS))
                        .isEmpty())
                .isTrue();
    }

    @Test
    void unreadableValuesAreNamedAndLeftOut() throws IOException {
        DataNode tree = CODEC.read(data(XmlDecoder.decode(("<hop>a</hop><hop>&#1;</hop><name>fine</name>"
                        + "<address><ip>::1</ip><length>&#1;</length></address><address><ip>&#1;</ip></address>")
                .getBytes(UTF_8))));

        assertThat(tree.unreadable().keySet())
                .map(Path::toString)
                .containsExactly("/hop", "/address[ip=::1]/length", "/address");
        assertThat(JsonData.at(tree, Path.ROOT).orElseThrow())
                .asString(UTF_8)
                .isEqualTo("{\"m:address\":[{\"m:ip\":\"::1\"}],\"m:name\":\"fine\"}");
    }

    @Test
    void deactivatedNodesAreNamedAndNeverMoved() throws IOException {
        String xml =
                "<name xmlns:j='urn:j' j:changed-seconds='1'>r1</name><rule inactive='inactive'><id>a</id></rule><rule><id>b</id></rule><hop>x</hop><hop odd='1'>y</hop>";

        PresentTree present = PresentTree.of(MODEL, NetconfBackend.readings(CODEC.read(data(xml)), Path.ROOT), null);

        assertThat(present.foreign())
                .map(one -> one.path() + " " + one.rule())
                .containsExactly("/rule[id=a] attribute", "/hop attribute");
        var move = new BackendChange(
                1,
                List.of(Path.parse("/rule[id=a]")),
                List.of(),
                update("/rule[id=a]", "{}").updates());
        assertThatThrownBy(() -> edits(move, xml)).hasMessageContaining("attributes");
    }

    @Test
    void oneElementOfJunosGivesTwoKeys() throws IOException {
        assertThat(JsonData.at(CODEC.read(data("<filter><odd/><upto>/24</upto></filter>")), Path.parse("/filter"))
                        .orElseThrow())
                .asString(UTF_8)
                .isEqualTo("[{\"m:choice-ident\":\"upto\",\"m:choice-value\":\"/24\",\"odd\":{}}]");
    }

    @Test
    void undeclaredPrefixesUnfitValuesAndUnknownNodesAreRead() throws IOException {
        DataNode tree = CODEC.read(data(
                "<port xmlns='urn:m'><id> own:red </id><speed>fast</speed><speed xmlns='urn:other'>1</speed></port>"));

        assertThat(JsonData.at(tree, Path.parse("/port[id=red]")).orElseThrow())
                .asString(UTF_8)
                .isEqualTo("{\"m:id\":\"m:red\",\"m:speed\":\"fast\",\"urn:other:speed\":{}}");
    }

    @Test
    void instanceIdentifierHasPrefixesEverywhere() throws IOException {
        BackendChange change = update("/link", "\"/m:port[id='red']/speed\"");

        assertThat(edits(change, ""))
                .containsExactly("<link xmlns=\"urn:m\" xmlns:m=\"urn:m\">/m:port[m:id='m:red']/m:speed</link>");
        assertThat(edits(change, "<link xmlns='urn:m' xmlns:x='urn:m'>/x:port[x:id='x:red']/x:speed</link>"))
                .isEmpty();
    }

    @Test
    void whatXmlCannotSayIsRefused() {
        assertThatThrownBy(() -> edits(update("/name", "\"\\u0001\""), ""))
                .hasMessageContaining("/name cannot be sent");
        assertThatThrownBy(() -> edits(update("/extra", "{\"a\":1}"), "")).hasMessageContaining("anydata");
    }

    @Test
    void actionIsCalledOnItsEntry() throws IOException {
        SchemaAction reset =
                SchemaAction.at(CODEC.root(), Path.parse("/port/reset")).orElseThrow();

        assertThat(CODEC.call(
                        reset,
                        Path.parse("/port[id=red]"),
                        JsonNodeFactory.instance.objectNode().put("why", "<\r")))
                .isEqualTo("<action xmlns=\"" + XmlText.YANG + "\">" + PORT
                        + "<reset><why>&lt;&#13;</why></reset></port></action>");
        assertThat(CODEC.output(reset, data("<count xmlns='urn:m'>3</count>"))).isEqualTo("{\"m:count\":3}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            own;  /own:port/own:speed;     own; /own:port/own:speed
            x;    /x:port[x:id='x:red'];   x;   /x:port[x:id='x:red']
            inet; /inet:name;              inet; /inet:name
            x;    //x:id[. = 'x:text'];    m;   //m:id[. = 'x:text']
            x;    count(/child::x:*) = $n; m;   count(/child::m:*) = $n
            """)
    void xpathIsWrittenBackWithItsNamespaces(String prefix, String text, String storedPrefix, String stored)
            throws IOException {
        String xml = "<select xmlns=\"urn:m\" xmlns:%s=\"urn:m\">%s</select>";
        String present = xml.formatted(prefix, text);
        String json = new String(
                JsonData.at(CODEC.read(data(present)), Path.parse("/select")).orElseThrow(), UTF_8);

        assertThat(edits(update("/select", json), "")).containsExactly(xml.formatted(storedPrefix, stored));
        assertThat(edits(update("/select", '"' + text + '"'), present))
                .as("as earlier releases stored it")
                .isEmpty();
        assertThat(edits(update("/select", "\"/m:hop\""), present)).hasSize(1);
    }

    @Test
    void xpathInTheFormOfJsonGetsAllItsPrefixes() throws IOException {
        assertThat(edits(update("/select", "\"/m:rule[id='a/b']/id\""), ""))
                .containsExactly("<select xmlns=\"urn:m\" xmlns:m=\"urn:m\">/m:rule[m:id='a/b']/m:id</select>");
    }

    @Test
    void xpathIntoAnUnknownModuleIsUnreadable() throws IOException {
        assertThat(CODEC.read(data("<select xmlns:own='urn:other'>/own:name</select>"))
                        .unreadable()
                        .get(Path.parse("/select")))
                .contains("urn:other");
    }

    @ParameterizedTest
    @CsvSource({"/offset", "/offset/hours"})
    void onlyTheNewCaseIsSent(String deleted) throws IOException {
        var change = new BackendChange(
                1,
                List.of(Path.parse(deleted)),
                List.of(),
                update("/city", "\"Rome\"").updates());

        assertThat(edits(change, "<offset><hours>1</hours></offset>"))
                .containsExactly("<city xmlns=\"urn:m\">Rome</city>");
    }

    @Test
    void emptyContainerDisplacesNoCase() throws IOException {
        var change = new BackendChange(
                1,
                List.of(Path.parse("/city")),
                List.of(),
                update("/offset", "{}").updates());

        assertThat(edits(change, "<city>Rome</city>"))
                .singleElement()
                .asString()
                .contains("remove")
                .doesNotContain("offset");
    }
}
