package dev.trimtab.api.rest.data;

import dev.trimtab.contract.fleet.RowsDto;
import dev.trimtab.contract.table.RowsTable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.List;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/** Streams the answer to a question as a workbook. Every cell is text, so the port 1/1 does not become a date. */
final class RowsXlsx {
    static final String TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    private static final String TEXT_FORMAT = "@";
    private static final int COLUMN_WIDTH = 36;
    private static final int ROWS_PER_FLUSH = 1000;

    private RowsXlsx() {}

    /** Rows that do not fit into one sheet continue in the next. */
    static void write(RowsTable table, Iterator<RowsDto> pages, OutputStream out) throws IOException {
        var book = new Workbook(out, "Trimtab", null);
        Worksheet sheet = newSheet(book, table.headings());
        int row = 1;
        while (pages.hasNext()) {
            for (List<String> cells : table.cells(pages.next())) {
                if (row == Worksheet.MAX_ROWS) {
                    sheet.finish();
                    sheet = newSheet(book, table.headings());
                    row = 1;
                }
                fill(sheet, row++, cells);
                if (row % ROWS_PER_FLUSH == 0) {
                    sheet.flush();
                }
            }
        }
        book.finish();
    }

    private static Worksheet newSheet(Workbook book, List<String> headings) {
        Worksheet sheet = book.newWorksheet("Rows");
        for (int column = 0; column < headings.size(); column++) {
            sheet.width(column, COLUMN_WIDTH);
        }
        fill(sheet, 0, headings);
        return sheet;
    }

    private static void fill(Worksheet sheet, int row, List<String> cells) {
        for (int column = 0; column < cells.size(); column++) {
            sheet.inlineString(row, column, cells.get(column));
            sheet.style(row, column).format(TEXT_FORMAT).set();
        }
    }
}
