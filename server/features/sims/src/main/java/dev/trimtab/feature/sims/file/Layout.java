package dev.trimtab.feature.sims.file;

import dev.trimtab.api.table.Faults;
import dev.trimtab.api.table.Header;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The sheet and the meanings of columns that somebody has chosen, and what the file offers to choose from. Not thread-safe. */
public final class Layout {
    private static final String IGNORE = "ignore";
    private static final int NAME_CHARS_MAX = 100;
    private static final Pattern NO_LETTER = Pattern.compile("[^\\p{L}\\p{N}]");
    private static final Pattern LIKE_A_VALUE = Pattern.compile("[0-9]{4}|[0-9a-f]{8}");

    private static final Pattern LIKE_A_ROW = Pattern.compile("[0-9a-f]{12}");

    private final String sheet;
    private final Map<String, Optional<Field>> chosen = new LinkedHashMap<>();
    private final List<Column> columns = new ArrayList<>();
    private List<String> sheets = List.of();

    /** The field is null for a column that is not stored. */
    public record Column(String heading, @Nullable Field field) {}

    /**
     * A choice.
     *
     * @param sheet empty for the first one that has a header
     * @param meanings by headings: a field by any of its names, or {@code ignore}
     */
    public Layout(String sheet, Map<String, String> meanings) {
        this.sheet = sheet;
        meanings.forEach((heading, meaning) -> {
            Optional<Field> field = Field.of(meaning);
            if (field.isEmpty() && !meaning.equals(IGNORE)) {
                throw Faults.unreadable(
                        "a column can mean " + Field.titles() + " or " + IGNORE + ", and not '" + meaning + "'");
            }
            if (key(heading).isEmpty()
                    || (field.isPresent() && LIKE_A_ROW.matcher(key(heading)).find())) {
                throw Faults.unreadable("a column is named by its heading; give the file a line of headings first");
            }
            chosen.put(key(heading), field);
        });
    }

    String sheet() {
        return sheet;
    }

    boolean hasMeanings() {
        return !chosen.isEmpty();
    }

    /** The meaning of each column. A chosen column takes the place of one with the field's own name. */
    List<Column> meanings(List<String> names) {
        boolean isOfMagma = names.stream().map(Layout::key).toList().containsAll(List.of("authkey", "authopc"));
        return names.stream()
                .limit(Header.COLUMNS_MAX)
                .map(name -> {
                    Optional<Field> usual =
                            isOfMagma && key(name).equals("service") ? Optional.of(Field.STATUS) : Field.of(name);
                    Optional<Field> field =
                            chosen.getOrDefault(key(name), chosen.containsValue(usual) ? Optional.empty() : usual);
                    return new Column(name, field.orElse(null));
                })
                .toList();
    }

    /** Takes the header, and refuses a chosen heading that it lacks. */
    List<Column> header(List<String> names, int line) {
        columns.clear();
        offer(names);
        List<String> keys = names.stream().map(Layout::key).toList();
        chosen.keySet().stream().filter(key -> !keys.contains(key)).findFirst().ifPresent(key -> {
            throw Faults.unreadable("line " + line + " has no column '" + key + "'");
        });
        return meanings(names);
    }

    /** Keeps the line with the most headings. A cell that may be a number or a key is none, and is never shown. */
    void offer(List<String> names) {
        List<Column> found = meanings(names).stream()
                .filter(column -> !key(column.heading()).isEmpty()
                        && !isValue(column.heading())
                        && column.heading().length() <= NAME_CHARS_MAX)
                .toList();
        if (found.size() > columns.size()) {
            columns.clear();
            columns.addAll(found);
        }
    }

    void offerSheets(List<String> names) {
        sheets = names;
    }

    public List<String> sheets() {
        return sheets;
    }

    public List<Column> columns() {
        return List.copyOf(columns);
    }

    private static boolean isValue(String heading) {
        return LIKE_A_VALUE.matcher(key(heading)).find();
    }

    private static String key(String heading) {
        return NO_LETTER.matcher(heading.toLowerCase(Locale.ROOT)).replaceAll("");
    }
}
