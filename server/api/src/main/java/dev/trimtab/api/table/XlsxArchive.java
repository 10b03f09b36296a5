package dev.trimtab.api.table;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ZipMethod;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;

/**
 * Opens a workbook within a budget. The library knows only the transitional format, so two things of the strict one (ISO/IEC
 * 29500) are rewritten: the namespace of relationships, and cells with ISO dates, which become texts. It also cannot
 * tell an empty text from a missing result, so the latter is left out.
 */
final class XlsxArchive {
    private static final int DIRECTORY_BYTES_MAX = 1 << 20;

    /** How often the packed copy is in memory: buffers grow by doubling, here and in the library. */
    private static final int COPIES = 5;

    /** Pictures and the data of add-ins are never read. */
    private static final Pattern READ_PART = Pattern.compile("(?i)(?!customXml/).{0,100}\\.(xml|rels)");

    private static final int CHUNK_BYTES = 1 << 16;
    private static final String STRICT = "http://purl.oclc.org/ooxml/officeDocument/relationships";
    private static final String TRANSITIONAL = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private static final Pattern DATE_CELL = Pattern.compile("(<(?:\\w{1,20}:)?c\\s[^<>]{0,200}?\\bt=[\"'])d(?=[\"'])");

    /** The empty result of a formula in a cell without a type, or of a number: nobody has computed it. */
    private static final Pattern NO_RESULT = Pattern.compile(
            "(<c(?![^<>]{0,200}\\bt=\"str\")[^<>]{0,200}+><f[^<>]{0,200}+>[^<]{0,9000}+(?:</f>)?)<v(?: ?/>|></v>)");

    private XlsxArchive() {}

    static ReadableWorkbook open(byte[] bytes, XlsxBudget budget) throws IOException {
        XlsxBudget.require(directoryBytes(bytes) <= DIRECTORY_BYTES_MAX, "too many parts");
        byte[] copy = rewritten(bytes, budget);
        var bounds = new XlsxBounds(budget);
        boolean hasStyles = false;
        try (ZipFile zip = zip(copy)) {
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                hasStyles |= entry.getName().endsWith("/styles.xml");
                if (entry.getSize() > 0) {
                    try (InputStream in = zip.getInputStream(entry)) {
                        bounds.check(in);
                    }
                }
            }
        }
        bounds.finish();
        return new ReadableWorkbook(new ByteArrayInputStream(copy), new ReadingOptions(hasStyles, false));
    }

    /** Of all that looks like a header of the central directory, which is read whole. Source: APPNOTE.TXT, section 4.3.12. */
    private static long directoryBytes(byte[] bytes) {
        ByteBuffer zip = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        return IntStream.rangeClosed(0, bytes.length - ZipEntry.CENHDR)
                .filter(at -> zip.getInt(at) == ZipEntry.CENSIG)
                .mapToLong(at -> (long) ZipEntry.CENHDR
                        + zip.getChar(at + ZipEntry.CENNAM)
                        + zip.getChar(at + ZipEntry.CENEXT)
                        + zip.getChar(at + ZipEntry.CENCOM))
                .sum();
    }

    private static ZipFile zip(byte[] bytes) throws IOException {
        return ZipFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(bytes))
                .setIgnoreLocalFileHeader(true)
                .get();
    }

    /** Parts that are not read stay, empty: the library would take missing shared strings for empty cells. */
    private static byte[] rewritten(byte[] bytes, XlsxBudget budget) throws IOException {
        var copy = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] packed, int offset, int length) {
                budget.keep((long) COPIES * length);
                super.write(packed, offset, length);
            }
        };
        try (ZipFile zip = zip(bytes);
                var out = new ZipOutputStream(copy)) {
            if (zip.getEntry("mimetype") != null || zip.getEntry("xl/workbook.bin") != null) {
                throw Faults.unreadable("this is an ODS or XLSB file; save it as XLSX or CSV");
            }
            out.setLevel(Deflater.BEST_SPEED);
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                out.putNextEntry(new ZipEntry(entry.getName()));
                if (READ_PART.matcher(entry.getName()).matches()) {
                    XlsxBudget.require(
                            entry.getMethod() <= ZipMethod.ENHANCED_DEFLATED.getCode(),
                            "a compression other than Deflate");
                    try (InputStream in = zip.getInputStream(entry)) {
                        rewrite(in, out, budget);
                    }
                }
            }
        }
        return copy.toByteArray();
    }

    /** Copies in chunks that end before a cell or another tag. */
    private static void rewrite(InputStream in, OutputStream out, XlsxBudget budget) throws IOException {
        String rest = "";
        boolean isLast = false;
        while (!isLast) {
            byte[] chunk = in.readNBytes(CHUNK_BYTES);
            budget.unpack(chunk.length);
            isLast = chunk.length < CHUNK_BYTES;
            String text = rest + new String(chunk, StandardCharsets.ISO_8859_1);
            int tag = text.contains("<c ") ? text.lastIndexOf("<c ") : text.lastIndexOf('<');
            int end = isLast || tag <= 0 ? text.length() : tag;
            String part = text.substring(0, end).replace(STRICT, TRANSITIONAL);
            out.write(NO_RESULT
                    .matcher(DATE_CELL.matcher(part).replaceAll("$1str"))
                    .replaceAll("$1")
                    .getBytes(StandardCharsets.ISO_8859_1));
            rest = text.substring(end);
        }
    }
}
