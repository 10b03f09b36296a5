package dev.trimtab.api.table;

import com.google.common.io.ByteStreams;
import dev.trimtab.engine.memory.WorkingMemory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;

/**
 * Opens a workbook within a bound on its size. The library knows only the transitional format, so two things of the strict one (ISO/IEC
 * 29500) are rewritten: the namespace of relationships, and cells with ISO dates, which become texts. It also cannot
 * tell an empty text from a missing result, so the latter is left out.
 */
final class XlsxArchive {
    private static final long UNPACKED_BYTES_MAX = 256L << 20;
    private static final int CHUNK_BYTES = 1 << 16;
    private static final String STRICT = "http://purl.oclc.org/ooxml/officeDocument/relationships";
    private static final String TRANSITIONAL = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private static final Pattern DATE_CELL = Pattern.compile("(<(?:\\w{1,20}:)?c\\s[^<>]{0,200}?\\bt=[\"'])d(?=[\"'])");

    /** The empty result of a formula in a cell without a type, or of a number: nobody has computed it. */
    private static final Pattern NO_RESULT = Pattern.compile(
            "(<c(?![^<>]{0,200}\\bt=\"str\")[^<>]{0,200}><f[^<>]{0,200}>[^<]{0,9000}(?:</f>)?)<v(?: ?/>|></v>)");

    private XlsxArchive() {}

    static ReadableWorkbook open(byte[] bytes) throws IOException {
        var copy = new ByteArrayOutputStream();
        long left = UNPACKED_BYTES_MAX;
        boolean hasStyles = false;
        try (ZipFile zip = ZipFile.builder()
                        .setSeekableByteChannel(new SeekableInMemoryByteChannel(bytes))
                        .get();
                var out = new ZipOutputStream(copy)) {
            if (zip.getEntry("mimetype") != null || zip.getEntry("xl/workbook.bin") != null) {
                throw Faults.unreadable("this is an ODS or XLSB file; save it as XLSX or CSV");
            }
            out.setLevel(Deflater.BEST_SPEED);
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                hasStyles |= entry.getName().endsWith("/styles.xml");
                out.putNextEntry(new ZipEntry(entry.getName()));
                try (InputStream in = ByteStreams.limit(zip.getInputStream(entry), left + 1)) {
                    long size = rewrite(in, out);
                    left -= size;
                    if (left < 0) {
                        throw Faults.unreadable(
                                "the workbook has more than " + UNPACKED_BYTES_MAX + " bytes when it is unpacked");
                    }
                    WorkingMemory.current().need(size); // the library keeps the shared strings in memory
                }
            }
        }
        return new ReadableWorkbook(new ByteArrayInputStream(copy.toByteArray()), new ReadingOptions(hasStyles, false));
    }

    /** Copies in chunks that end before a cell or another tag, and returns the number of bytes read. */
    private static long rewrite(InputStream in, OutputStream out) throws IOException {
        long size = 0;
        String rest = "";
        boolean isLast = false;
        while (!isLast) {
            byte[] chunk = in.readNBytes(CHUNK_BYTES);
            size += chunk.length;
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
        return size;
    }
}
