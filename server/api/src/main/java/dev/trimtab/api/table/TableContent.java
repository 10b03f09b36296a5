package dev.trimtab.api.table;

import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;

/** Knows what the columns of one kind of table mean, and takes its rows. */
public interface TableContent {
    /** How many columns of a line it knows; 0 if the line cannot be the header. */
    int score(List<String> names);

    /** What a header must name, such as {@code a column IMSI}. */
    String keyColumn();

    /** A sentence about the files that it takes. */
    String formats();

    /** Takes the names of the header. */
    Columns columns(List<String> names, int line);

    /** Takes the names of a workbook's visible sheets. */
    default void sheets(List<String> names) {}

    /** Takes each line that could be the header, where none is known to be. It may as well be a row of secrets. */
    default void unknownHeader(List<String> names) {}

    void note(String text);

    Faults faults();

    /**
     * What a header means.
     *
     * @param titles of the columns that are read, by their positions from 0
     * @param hasComments whether a row that begins with # is a comment
     * @param rows takes the cells of a row, one for each column at least, and its line
     */
    record Columns(Map<Integer, String> titles, boolean hasComments, ObjIntConsumer<List<String>> rows) {}
}
