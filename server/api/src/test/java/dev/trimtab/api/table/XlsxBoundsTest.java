package dev.trimtab.api.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.api.memory.OpenRequest;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.engine.memory.WorkingMemory;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("rare")
class XlsxBoundsTest {
    private static final String LONGEST = "x".repeat(32_767);
    private static final String FIRST_STRING = "<row><c t='s'><v>1</v></c></row>";

    private static void assertRefused(String rows, String strings, String reason) {
        assertThatThrownBy(() -> Workbooks.read(Workbooks.pack(Workbooks.parts(rows, strings, ""))))
                .hasMessageContaining(reason);
    }

    @Test
    void longestCellAndWidestRowOfExcelAreReadBesidePartsThatAreNoXml() throws IOException {
        var parts = Workbooks.parts(FIRST_STRING + "<row><c r='XFD3'/></row>", "<si><t>" + LONGEST + "</t></si>", "");
        parts.putAll(Map.of(
                "xl/media/image1.png", "PNG", "xl/drawings/drawing1.vml", "<xml><br></xml>", "docProps/app.xml", ""));

        assertThat(Workbooks.read(Workbooks.pack(parts))).containsExactly(LONGEST);
    }

    @Test
    void longTextIsRefusedInEveryForm() {
        String huge = "x".repeat(3 << 20);

        assertRefused("<row><c t='inlineStr'><is><t>" + huge + "</t></is></c></row>", "", "a cell, a row or a tag");
        assertRefused("<row a='" + huge + "'/>", "", "a cell, a row or a tag");
        assertRefused(
                FIRST_STRING,
                "<si>" + ("<t><![CDATA[" + LONGEST + "]]></t>").repeat(99) + "</si>",
                "a cell, a row or a tag");
        assertRefused(FIRST_STRING.repeat(3000), "<si><t>" + LONGEST + "</t></si>", "characters in all");
    }

    @Test
    void smallXmlThatTheLibraryWouldExpandIsRefused() {
        assertRefused("<row><c r='AAAAA2'/></row>", "", "columns");
        assertRefused("<row><c t='s'><v>2000000</v></c></row>", "", "shared string");
        assertRefused("<row><c t='s'><c><v>2000000</v></c></c></row>", "", "damaged");
        assertRefused(
                "<row><c><f t='shared' si='0' ref='A2:A3'>" + LONGEST + "</f></c>"
                        + "<c><f t='shared' si='0'/></c>".repeat(200) + "</row>",
                "",
                "formulas");
        assertRefused("<row><c><f t='array' ref='A2:A3'>1</f></c></row>".repeat(70_000), "", "formulas");
        assertRefused("<a>".repeat(200) + "</a>".repeat(200), "", "levels");
        assertRefused(
                IntStream.range(0, 30_000).mapToObj(i -> "<a" + i + "/>").collect(Collectors.joining()), "", "names");
    }

    @Test
    void archiveWithAHugeDirectoryIsRefused() {
        var parts = Workbooks.parts("", "", "");
        IntStream.range(0, 5000).forEach(i -> parts.put("x".repeat(200) + i, ""));

        assertThatThrownBy(() -> Workbooks.read(Workbooks.pack(parts))).hasMessageContaining("too many parts");
    }

    @Test
    void refusalForMemoryBlamesTheWorkbook() throws IOException {
        byte[] workbook = Workbooks.pack(Workbooks.parts(FIRST_STRING, "<si/>".repeat(100_000), ""));
        try (var request = new OpenRequest(new RequestMemory(4 << 20, _ -> true), "reader", 0)) {
            assertThatThrownBy(() -> request.charging(() -> Workbooks.read(workbook)))
                    .hasMessageContaining("the workbook is so large that it needs more memory than the server has");
        }
    }

    @Test
    void requestPaysForEachStringAndEachUseOfIt() throws IOException {
        byte[] workbook = Workbooks.pack(Workbooks.parts(
                FIRST_STRING.repeat(100), "<si><t>" + LONGEST + "</t></si>" + "<si/>".repeat(100_000), ""));
        var needed = new LongAccumulator(Math::max, 0);
        WorkingMemory memory = needed::accumulate;

        assertThat(memory.charging(() -> Workbooks.read(workbook))).hasSize(100);
        assertThat(needed.get()).isBetween(15_000_000L, 40_000_000L);
    }
}
