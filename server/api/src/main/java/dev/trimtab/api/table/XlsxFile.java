package dev.trimtab.api.table;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import com.google.common.io.ByteStreams;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.memory.WorkingMemory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;

/** The first visible sheet of a workbook, as a table with a header. */
public final class XlsxFile {

    private static final long UNPACKED_BYTES_MAX = 256L << 20;

    /** A spreadsheet keeps 15 digits of a number. */
    private static final BigDecimal EXACT_MAX = BigDecimal.TEN.pow(15);

    private XlsxFile() {}

    public static boolean is(byte[] bytes) {
        return bytes.length > 3 && bytes[0] == 'P' && bytes[1] == 'K' && bytes[2] == 3;
    }

    public static void read(byte[] bytes, TableContent file) {
        try {
            requireSmall(bytes);
            try (var workbook = new ReadableWorkbook(new ByteArrayInputStream(bytes));
                    Stream<Row> rows = firstVisible(workbook).openStream()) {
                if (workbook.getSheets().count() > 1) {
                    file.note("Only the first visible sheet is read.");
                }
                read(rows.iterator(), file);
            }
        } catch (FailureException e) {
            throw e;
        } catch (IOException | RuntimeException _) { // the library's words may quote a cell
            throw Faults.unreadable("this is a damaged XLSX file, or an archive; unpack an archive first");
        }
    }

    private static Sheet firstVisible(ReadableWorkbook workbook) {
        return workbook.getSheets()
                .filter(sheet -> sheet.getVisibility() == SheetVisibility.VISIBLE)
                .findFirst()
                .orElseThrow(() -> Faults.unreadable("the workbook has no visible sheet"));
    }

    /** The library keeps the shared strings in memory. */
    private static void requireSmall(byte[] bytes) throws IOException {
        long left = UNPACKED_BYTES_MAX;
        try (ZipFile zip = ZipFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(bytes))
                .get()) {
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                try (InputStream in = ByteStreams.limit(zip.getInputStream(entry), left + 1)) {
                    long size = ByteStreams.exhaust(in);
                    left -= size;
                    if (left < 0) {
                        throw Faults.unreadable(
                                "the workbook has more than " + UNPACKED_BYTES_MAX + " bytes when it is unpacked");
                    }
                    WorkingMemory.current().need(size);
                }
            }
        }
    }

    private static void read(Iterator<Row> rows, TableContent file) {
        List<Row> top = ImmutableList.copyOf(Iterators.limit(rows, Header.LINES_MAX));
        Row names = top.stream()
                .filter(row -> file.score(cells(row, 0)) > 0)
                .max(Comparator.comparingInt(row -> file.score(cells(row, 0))))
                .orElseThrow(() -> Faults.unreadable("none of the first " + Header.LINES_MAX
                        + " rows of the first visible sheet names " + file.keyColumn() + "; no other sheet is read"));
        var header = new Header(cells(names, 0), names.getRowNum(), file);
        if (top.indexOf(names) > 0) {
            file.note("What stands above the header in line " + names.getRowNum() + " is not read.");
        }
        Iterators.concat(top.listIterator(top.indexOf(names) + 1), rows)
                .forEachRemaining(row -> read(row, header, file));
    }

    private static void read(Row row, Header header, TableContent file) {
        if (row.isHidden()) {
            file.note("Hidden rows are read too.");
        }
        for (var column : header.columns().entrySet()) {
            if (row.getOptionalCell(column.getKey())
                    .filter(XlsxFile::lacksResult)
                    .isPresent()) {
                file.faults()
                        .add(
                                row.getRowNum(),
                                column.getValue()
                                        + " is a formula without a result; correct and save it in a spreadsheet program");
                return;
            }
        }
        header.row(row.getRowNum(), cells(row, header.width()));
    }

    /** Libraries write formulas without computing them. */
    private static boolean lacksResult(Cell cell) {
        return cell.getType() == CellType.ERROR || (cell.getFormula() != null && cell.getValue() == null);
    }

    private static List<String> cells(Row row, int atLeast) {
        return IntStream.range(0, Math.max(atLeast, Math.min(row.getCellCount(), Header.COLUMNS_MAX + 1)))
                .mapToObj(column ->
                        row.getOptionalCell(column).map(XlsxFile::text).orElse(""))
                .toList();
    }

    /** A number that is too long to be exact gets an exponent, so that nobody takes it for what was typed. */
    private static String text(Cell cell) {
        if (!(cell.getValue() instanceof BigDecimal number)) {
            return cell.getText();
        }
        return number.abs().compareTo(EXACT_MAX) < 0 && number.scale() < 20
                ? number.stripTrailingZeros().toPlainString()
                : "1E+15";
    }
}
