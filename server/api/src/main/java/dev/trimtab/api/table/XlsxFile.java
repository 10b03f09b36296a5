package dev.trimtab.api.table;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.memory.WorkingMemory;
import java.io.IOException;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;

/** One sheet of a workbook, as a table with a header. */
public final class XlsxFile {

    private static final int SHEETS_MAX = 100;

    private final XlsxBudget budget = new XlsxBudget();

    private XlsxFile() {}

    public static boolean is(byte[] bytes) {
        return bytes.length > 3 && bytes[0] == 'P' && bytes[1] == 'K' && bytes[2] == 3;
    }

    /** Reads the sheet with the wanted name, or for an empty one the first visible sheet that has a header. */
    public static void read(byte[] bytes, String wanted, TableContent file) {
        var reader = new XlsxFile();
        ScopedValue.where(WorkingMemory.OF_REQUEST, reader.budget).run(() -> reader.readSheet(bytes, wanted, file));
    }

    private void readSheet(byte[] bytes, String wanted, TableContent file) {
        try (ReadableWorkbook workbook = XlsxArchive.open(bytes, budget)) {
            List<Sheet> visible = workbook.getSheets()
                    .filter(sheet -> sheet.getVisibility() == SheetVisibility.VISIBLE)
                    .limit(SHEETS_MAX)
                    .toList();
            List<String> names = visible.stream().map(Sheet::getName).toList();
            file.sheets(names);
            List<Sheet> tried = visible.stream()
                    .filter(sheet -> wanted.isEmpty() || sheet.getName().equalsIgnoreCase(wanted))
                    .toList();
            if (tried.isEmpty()) {
                throw Faults.unreadable("the workbook has no visible sheet"
                        + (wanted.isEmpty() ? "" : " '" + wanted + "'; it has " + names));
            }
            for (Sheet sheet : tried) {
                try (Stream<Row> rows = sheet.openStream()) {
                    if (readRows(rows.iterator(), file)) {
                        if (workbook.getSheets().count() > 1) {
                            file.note("Only the sheet '" + sheet.getName() + "' is read.");
                            file.faults().inSheet(sheet.getName());
                        }
                        return;
                    }
                }
            }
            throw Faults.unreadable("none of the first " + Header.LINES_MAX + " rows of "
                    + (wanted.isEmpty() ? "a visible sheet" : "that sheet") + " names " + file.keyColumn() + ". "
                    + file.formats());
        } catch (FailureException e) {
            throw e;
        } catch (IOException | RuntimeException _) { // the library's words may quote a cell
            throw Faults.unreadable("this is a damaged XLSX file, or an archive; unpack an archive first");
        }
    }

    /** False if the sheet has no header. */
    private boolean readRows(Iterator<Row> rows, TableContent file) {
        List<Row> top = ImmutableList.copyOf(Iterators.limit(rows, Header.LINES_MAX));
        Row names = top.stream()
                .filter(row -> file.score(cells(row, 0)) > 0)
                .max(Comparator.comparingInt(row -> file.score(cells(row, 0))))
                .orElse(null);
        if (names == null) {
            top.forEach(row -> file.unknownHeader(cells(row, 0)));
            return false;
        }
        var header = new Header(cells(names, 0), names.getRowNum(), file);
        if (top.indexOf(names) > 0) {
            file.note("What stands above the header in line " + names.getRowNum() + " is not read.");
        }
        Iterators.concat(top.listIterator(top.indexOf(names) + 1), rows)
                .forEachRemaining(row -> readRow(row, header, file));
        return true;
    }

    private void readRow(Row row, Header header, TableContent file) {
        if (row.isHidden()) {
            file.note("Hidden rows are read too.");
        }
        for (var column : header.columns().entrySet()) {
            if (row.getOptionalCell(column.getKey())
                    .filter(XlsxCells::lacksResult)
                    .isPresent()) {
                file.faults()
                        .add(
                                row.getRowNum(),
                                column.getValue()
                                        + " is a formula without a result; correct and save it in a spreadsheet program");
                return;
            }
        }
        List<String> cells = cells(row, header.width());
        budget.work(10L * cells.size());
        budget.keep(WorkingMemory.COPIES
                * header.columns().keySet().stream()
                        .mapToLong(column -> cells.get(column).length())
                        .sum());
        header.row(row.getRowNum(), cells);
    }

    private List<String> cells(Row row, int atLeast) {
        return IntStream.range(0, Math.max(atLeast, Math.min(row.getCellCount(), Header.COLUMNS_MAX + 1)))
                .mapToObj(column -> row.getOptionalCell(column)
                        .map(XlsxCells::text)
                        .map(budget::shown)
                        .orElse(""))
                .toList();
    }
}
