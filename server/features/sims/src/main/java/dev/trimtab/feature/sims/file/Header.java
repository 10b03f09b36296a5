package dev.trimtab.feature.sims.file;

import dev.trimtab.engine.failure.FailureException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The line that names the columns of a table. */
final class Header {

    /** How far down it is looked for. */
    static final int LINES_MAX = 20;

    static final int COLUMNS_MAX = 500;

    private static final Pattern ENCRYPTED = Pattern.compile("(e|enc|encrypted)(k|ki|opc?)|(k|ki|opc?)(enc|encrypted)");

    /** What a spreadsheet writes for a formula that has failed, such as #REF!, #NAME?, #N/A, #NV. */
    private static final Pattern FORMULA_ERROR = Pattern.compile("#([\\p{Lu}/0]+[!?]|N/?[ADV])");

    private final SimFile file;
    private final Map<Field, Integer> columns = new EnumMap<>(Field.class);
    private final int width;

    /** Tells the file of the columns that are not stored. */
    Header(List<String> names, int line, SimFile file) {
        this.file = file;
        this.width = used(names);
        if (width > COLUMNS_MAX) {
            throw Faults.unreadable("the file has more than " + COLUMNS_MAX + " columns");
        }
        for (int i = 0; i < width; i++) {
            String name = names.get(i).strip();
            Field field = Field.of(name).orElse(null);
            if (field == null) {
                file.drop(name.isEmpty() ? "column " + (i + 1) : name);
            } else if (columns.put(field, i) != null) {
                throw Faults.unreadable("line " + line + " has two columns for " + field.title());
            }
        }
        if (!columns.containsKey(Field.K)
                && names.stream()
                        .anyMatch(name -> ENCRYPTED.matcher(Field.simple(name)).matches())) {
            throw Faults.unreadable("the keys in this file are encrypted with a transport key; decrypt them first");
        }
    }

    /** How many fields a line names; 0 unless one of them tells cards apart. */
    static int score(List<String> cells) {
        Set<Field> fields = cells.stream()
                .limit(COLUMNS_MAX)
                .flatMap(cell -> Field.of(cell).stream())
                .collect(Collectors.toSet());
        return Stream.of(Field.IMSI, Field.ICCID, Field.ID).anyMatch(fields::contains) ? fields.size() : 0;
    }

    static FailureException missing() {
        return Faults.unreadable("none of the first " + LINES_MAX
                + " lines names a column IMSI or ICCID. Known are CSV and XLSX with such a"
                + " header, batches with a line var_Out, srsRAN's user_db.csv, and subscribers of Open5GS as JSON");
    }

    /** Where each stored field stands, from 0. */
    Map<Field, Integer> columns() {
        return Collections.unmodifiableMap(columns);
    }

    int width() {
        return width;
    }

    /** Takes in a row, unless it is empty or a comment. */
    void row(int line, List<String> cells) {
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
        Map<Field, String> written = new EnumMap<>(Field.class);
        columns.forEach((field, column) -> written.put(field, cells.get(column)));
        file.add(line, written);
    }

    /** A name may begin with #, and a column that is not stored may hold anything. */
    private boolean isComment(String first) {
        return first.stripLeading().startsWith("#")
                && !FORMULA_ERROR.matcher(first.strip()).matches()
                && Stream.of(Field.IMSI, Field.ICCID, Field.ID, Field.K)
                        .anyMatch(field -> Objects.equals(columns.get(field), 0));
    }

    private static int used(List<String> cells) {
        int used = cells.size();
        while (used > 0 && cells.get(used - 1).isBlank()) {
            used--;
        }
        return used;
    }
}
