package dev.trimtab.api.table;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The line that names the columns of a table. */
public final class Header {

    /** How far down it is looked for. */
    static final int LINES_MAX = 20;

    public static final int COLUMNS_MAX = 500;

    /** That of Excel. */
    private static final int CELL_CHARACTERS_MAX = 32_767;

    /** What a spreadsheet writes for a formula that has failed, such as #REF!, #NAME?, #N/A, #NV. */
    private static final Pattern FORMULA_ERROR = Pattern.compile("#([\\p{Lu}/0]+[!?]|N/?[ADV])");

    private final TableContent file;
    private final TableContent.Columns columns;
    private final int width;

    public Header(List<String> names, int line, TableContent file) {
        this.file = file;
        this.width = used(names);
        if (width > COLUMNS_MAX) {
            throw Faults.unreadable("the file has more than " + COLUMNS_MAX + " columns");
        }
        columns = file.columns(names.stream().limit(width).map(String::strip).toList(), line);
    }

    /** The titles of the columns that are read, by their positions. */
    Map<Integer, String> columns() {
        return columns.titles();
    }

    int width() {
        return width;
    }

    /** Takes in a row, unless it is empty or a comment. */
    public void row(int line, List<String> cells) {
        int used = used(cells);
        if (used == 0) {
            return;
        }
        if (isComment(cells.getFirst())) {
            file.note("Rows that begin with # are skipped as comments.");
            return;
        }
        if (cells.size() < width || used > width) {
            file.faults()
                    .add(
                            line,
                            "it has " + (used > width ? used : cells.size()) + " values, and the header names "
                                    + width);
            return;
        }
        for (var column : columns().entrySet()) {
            if (cells.get(column.getKey()).length() > CELL_CHARACTERS_MAX) {
                file.faults().add(line, column.getValue() + " has more than " + CELL_CHARACTERS_MAX + " characters");
                return;
            }
        }
        columns.rows().accept(cells, line);
    }

    /** A name may begin with #, and a column that is not stored may hold anything. */
    private boolean isComment(String first) {
        return first.stripLeading().startsWith("#")
                && !FORMULA_ERROR.matcher(first.strip()).matches()
                && columns.hasComments();
    }

    private static int used(List<String> cells) {
        int used = cells.size();
        while (used > 0 && cells.get(used - 1).isBlank()) {
            used--;
        }
        return used;
    }
}
