package dev.trimtab.feature.sims.file;

import com.google.common.base.Splitter;
import dev.trimtab.api.table.Texts;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The {@code user_db.csv} of srsRAN's core: Name, Auth, IMSI, Key, OP_Type, OP/OPc, AMF, SQN, QCI and IP_alloc, without a header. */
final class SrsranFile {

    private static final int COLUMNS = 10;
    private static final Pattern ROW = Pattern.compile("[^,]*,\\s*(mil|xor)\\s*,.*", Pattern.CASE_INSENSITIVE);

    private SrsranFile() {}

    static boolean is(String text) {
        return text.lines().filter(line -> !Texts.isSkipped(line)).limit(1).anyMatch(ROW.asMatchPredicate());
    }

    static void read(String text, SimFile file) {
        file.drop("QCI");
        file.drop("IP_alloc");
        int number = 0;
        for (Iterator<String> lines = text.lines().iterator(); lines.hasNext(); ) {
            String line = lines.next();
            number++;
            if (!Texts.isSkipped(line)) {
                row(number, Splitter.on(',').trimResults().limit(COLUMNS + 1).splitToList(line), file);
            }
        }
    }

    private static void row(int line, List<String> cells, SimFile file) {
        if (cells.size() != COLUMNS) {
            file.faults().add(line, "it does not have the " + COLUMNS + " values of user_db.csv");
        } else if (!cells.get(1).equalsIgnoreCase("mil")) {
            file.faults().add(line, "its algorithm is not mil; only Milenage is supported");
        } else if (!cells.get(4).equalsIgnoreCase("op") && !cells.get(4).equalsIgnoreCase("opc")) {
            file.faults().add(line, "OP_Type is neither op nor opc");
        } else {
            Map<Field, String> written = new EnumMap<>(Field.class);
            written.put(Field.NAME, cells.get(0));
            written.put(Field.IMSI, cells.get(2));
            written.put(Field.K, cells.get(3));
            written.put(cells.get(4).equalsIgnoreCase("op") ? Field.OP : Field.OPC, cells.get(5));
            written.put(Field.AMF, cells.get(6));
            written.put(Field.SQN, cells.get(7));
            file.add(line, written);
        }
    }
}
