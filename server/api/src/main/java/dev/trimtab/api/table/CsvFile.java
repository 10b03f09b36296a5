package dev.trimtab.api.table;

import com.google.common.base.CharMatcher;
import com.google.common.base.Throwables;
import com.google.common.collect.Lists;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A table with a header. Its separator is the sign that makes the most sense of that line. */
public final class CsvFile {

    private static final char BLANK = ' ';
    private static final int HEADER_CHARS_MAX = 20_000;
    private static final CharMatcher SEPARATORS = CharMatcher.anyOf(",;\t|:/~^!*+=& ");

    private CsvFile() {}

    /** Where the header is, and how it is split. */
    private record Layout(int line, char separator, List<String> names) {}

    public static void read(String text, TableContent file) {
        Layout layout = layout(text, file);
        var header = new Header(layout.names(), layout.line(), file);
        Iterable<String> below = () -> text.lines().skip(layout.line()).iterator();
        if (text.lines().limit(layout.line() - 1L).anyMatch(line -> !Texts.isSkipped(line))) {
            file.note("What stands above the header in line " + layout.line() + " is not read.");
        }
        if (layout.separator() == BLANK) {
            int number = layout.line();
            for (String line : below) {
                header.row(++number, Texts.isSkipped(line) ? List.of() : Texts.words(line));
            }
        } else {
            rows(text.substring(endOfLine(text, layout.line())), layout, header, file);
        }
    }

    private static void rows(String text, Layout layout, Header header, TableContent file) {
        int line = layout.line();
        try (CsvReader<CsvRecord> rows = reader(text, layout.separator())) {
            for (CsvRecord row : rows) {
                line = layout.line() + (int) row.getStartingLineNumber();
                boolean isComment = row.getFieldCount() < header.width()
                        && Texts.isSkipped(row.getField(0))
                        && !row.getField(0).isBlank();
                header.row(line, isComment ? List.of() : row.getFields());
            }
        } catch (CsvParseException | IOException e) {
            boolean isTooLarge =
                    String.valueOf(Throwables.getRootCause(e).getMessage()).contains("surpassed the maximum");
            file.faults()
                    .add(
                            line + 1,
                            isTooLarge
                                    ? "a row in or below this line has too many values or characters"
                                    : "a quotation mark in or below this line is not closed, or stands inside a value");
        }
    }

    private static Layout layout(String text, TableContent file) {
        Layout best = new Layout(0, BLANK, List.of());
        int bestScore = 0;
        int number = 0;
        int counted = 0;
        for (Iterator<String> lines = text.lines().iterator(); lines.hasNext() && counted < Header.LINES_MAX; ) {
            String line = lines.next();
            number++;
            counted += Texts.isSkipped(line) && number < 10 * Header.LINES_MAX ? 0 : 1;
            for (char separator : separators(line)) {
                List<String> names = split(line, separator);
                int score = file.score(names);
                if (score > bestScore) {
                    best = new Layout(number, separator, names);
                    bestScore = score;
                }
            }
        }
        if (bestScore == 0) {
            text.lines()
                    .limit(Header.LINES_MAX)
                    .forEach(line -> separators(line).stream()
                            .filter(separator -> separator != BLANK)
                            .forEach(separator -> file.unknownHeader(split(line, separator))));
            throw Faults.unreadable("none of the first " + Header.LINES_MAX + " lines names " + file.keyColumn() + ". "
                    + file.formats());
        }
        return best;
    }

    /** The comma comes first and the blank last, since a name may have blanks. */
    private static List<Character> separators(String line) {
        if (line.length() > HEADER_CHARS_MAX) {
            return List.of();
        }
        Set<Character> found = new LinkedHashSet<>(Lists.charactersOf(SEPARATORS.retainFrom(line)));
        boolean hasBlank = found.remove(BLANK);
        List<Character> all = new ArrayList<>(found);
        all.add(',');
        if (hasBlank && found.stream().noneMatch(sign -> ",;|".indexOf(sign) >= 0)) {
            all.add(BLANK);
        }
        return all;
    }

    private static List<String> split(String line, char separator) {
        if (separator == BLANK) {
            return Texts.words(CharMatcher.is('#').trimLeadingFrom(line));
        }
        try (CsvReader<CsvRecord> rows = reader(line, separator)) {
            return rows.stream().findFirst().map(CsvRecord::getFields).orElse(List.of());
        } catch (CsvParseException | IOException _) {
            return List.of();
        }
    }

    public static CsvReader<CsvRecord> reader(String text, char separator) {
        return CsvReader.builder()
                .fieldSeparator(separator)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .allowUnclosedQuote(false)
                .trimWhitespacesAroundQuotes(separator != '\t')
                .ofCsvRecord(text);
    }

    private static int endOfLine(String text, int line) {
        Matcher end = Pattern.compile("\\r\\n|\\r|\\n|\\z").matcher(text);
        int at = 0;
        for (int i = 0; i < line && end.find(); i++) {
            at = end.end();
        }
        return at;
    }
}
