package dev.trimtab.feature.sims.file;

import com.google.common.base.Splitter;
import dev.trimtab.api.table.Faults;
import dev.trimtab.api.table.Header;
import dev.trimtab.api.table.Texts;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The output file of a card maker: a head, the line {@code var_Out: ICCID/IMSI/KI}, and a line with blanks for each card. */
final class BatchFile {

    private static final Pattern VARIABLES =
            Pattern.compile("^[ \\t]*var_out[ \\t]*:(.*)", Pattern.CASE_INSENSITIVE | Pattern.MULTILINE);
    private static final Pattern QUANTITY =
            Pattern.compile("\\s*quantity\\s*:\\s*([0-9]{1,9})\\s*", Pattern.CASE_INSENSITIVE);
    private static final Pattern TRANSPORT_KEY =
            Pattern.compile("\\s*transport[ _]?key\\s*:\\s*0*[1-9][0-9]*\\s*", Pattern.CASE_INSENSITIVE);

    private BatchFile() {}

    static boolean is(String text) {
        return VARIABLES.matcher(text).find();
    }

    static void read(String text, SimFile file) {
        Header header = null;
        int announced = -1;
        int announcedAt = 0;
        int rows = 0;
        int number = 0;
        for (Iterator<String> lines = text.lines().iterator(); lines.hasNext(); ) {
            String line = lines.next();
            number++;
            Matcher variables = VARIABLES.matcher(line);
            Matcher quantity = QUANTITY.matcher(line);
            if (variables.matches()) {
                header = header(variables.group(1), number, file);
            } else if (quantity.matches()) {
                announced = Math.max(announced, 0) + Integer.parseInt(quantity.group(1));
                announcedAt = number;
            } else if (line.regionMatches(true, 0, "*HEADER", 0, 7) || line.regionMatches(true, 0, "* HEADER", 0, 8)) {
                header = null; // the next batch
            } else if (TRANSPORT_KEY.matcher(line).matches()) {
                file.note(
                        "The head names a transport key. If the keys in the file are encrypted with it, no card will attach.");
            } else if (header != null
                    && !Texts.isSkipped(line)
                    && !line.stripLeading().startsWith("*")) {
                header.row(number, Texts.words(line));
                rows++;
            }
        }
        if (announced >= 0 && announced != rows) {
            file.faults().add(announcedAt, "the quantity is " + announced + ", and the file has " + rows + " cards");
        }
    }

    private static Header header(String variables, int line, SimFile file) {
        List<String> names =
                Splitter.on('/').trimResults().limit(Header.COLUMNS_MAX + 1).splitToList(variables);
        if (new CardTable(file, new Layout("", Map.of())).score(names) == 0) {
            throw Faults.unreadable("var_Out in line " + line + " names neither IMSI nor ICCID");
        }
        return new Header(names, line, new CardTable(file, new Layout("", Map.of())));
    }
}
