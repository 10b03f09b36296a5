package dev.trimtab.api.table;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Packs and reads workbooks with any XML in them. */
final class Workbooks {
    private static final String TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.";

    private Workbooks() {}

    /** The rows stand below the header {@code name}, which is the shared string 0. The format is that of style 0. */
    static Map<String, String> parts(String rows, String strings, String format) {
        Map<String, String> parts = new TreeMap<>();
        parts.put("[Content_Types].xml", """
                <Types><Override PartName="/xl/strings.xml" ContentType="%1$ssharedStrings+xml"/>
                <Override PartName="/xl/styles.xml" ContentType="%1$sstyles+xml"/></Types>""".formatted(TYPE));
        parts.put("xl/workbook.xml", """
                <workbook xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships">
                <sheets><sheet name="one" r:id="1"/></sheets></workbook>""");
        parts.put("xl/_rels/workbook.xml.rels", "<Relationship Id='1' Target='sheet.xml'/>");
        parts.put("xl/sheet.xml", "<sheetData><row r='1'><c t='s'><v>0</v></c></row>" + rows + "</sheetData>");
        parts.put("xl/strings.xml", "<sst><si><t>name</t></si>" + strings + "</sst>");
        parts.put(
                "xl/styles.xml",
                "<s><numFmt numFmtId='99' formatCode='" + format + "'/><cellXfs><xf numFmtId='99'/></cellXfs></s>");
        return parts;
    }

    static byte[] pack(Map<String, String> parts) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.setLevel(Deflater.BEST_SPEED);
            for (var part : parts.entrySet()) {
                var entry = new ZipEntry(part.getKey());
                entry.setTime(0);
                zip.putNextEntry(entry);
                zip.write(part.getValue().getBytes(ISO_8859_1));
            }
        }
        return bytes.toByteArray();
    }

    /** The values of the first column. */
    static List<String> read(byte[] workbook) {
        var content = new Names(new ArrayList<>(), new Faults(10));
        XlsxFile.read(workbook, "", content);
        return content.values();
    }

    private record Names(List<String> values, Faults faults) implements TableContent {
        @Override
        public int score(List<String> names) {
            return names.contains("name") ? 1 : 0;
        }

        @Override
        public String keyColumn() {
            return "a column name";
        }

        @Override
        public String formats() {
            return "";
        }

        @Override
        public Columns columns(List<String> names, int line) {
            return new Columns(Map.of(0, "name"), true, (cells, _) -> values.add(cells.getFirst()));
        }

        @Override
        public void note(String text) {}
    }
}
