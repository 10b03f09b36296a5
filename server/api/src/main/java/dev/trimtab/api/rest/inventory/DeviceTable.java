package dev.trimtab.api.rest.inventory;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import dev.trimtab.api.table.CsvFile;
import dev.trimtab.api.table.Faults;
import dev.trimtab.api.table.Header;
import dev.trimtab.api.table.TableContent;
import dev.trimtab.api.table.Texts;
import dev.trimtab.api.table.XlsxFile;
import dev.trimtab.engine.memory.WorkingMemory;
import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.engine.type.LeafType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The devices of one file, with each value checked against its type. Not thread-safe. */
final class DeviceTable implements TableContent {
    private static final int DEVICES_MAX = 20_000;
    private static final int FAULTS_MAX = 1000;
    /** What one value takes of the heap on its way to the commit. */
    private static final long VALUE_BYTES = 600;

    private static final int QUOTED_MAX = 100;
    private static final Pattern PREFIX_LENGTH = Pattern.compile("^([0-9a-fA-F.:]+)/\\d{1,3}$");

    final List<Device> devices = new ArrayList<>();
    /** The heading of each field that is read. */
    final Map<String, String> headings = new LinkedHashMap<>();

    final List<String> ignored = new ArrayList<>();
    final Set<String> notes = new LinkedHashSet<>();
    int skipped;

    private final TargetFields fields;
    private final Options options;
    private final Faults faults = new Faults(FAULTS_MAX);
    private final Map<String, Integer> lines = new HashMap<>();
    private long valueCount;

    /** @param columns fields by headings, beside those that are known */
    record Options(String sheet, Map<String, String> columns, boolean mapsNames, boolean skipsWithoutAddress) {}

    /** A row without faults. */
    record Device(int line, String name, Map<String, JsonNode> values) {}

    DeviceTable(TargetFields fields, Options options) {
        this.fields = fields;
        this.options = options;
    }

    void read(byte[] bytes) {
        if (XlsxFile.is(bytes)) {
            XlsxFile.read(bytes, options.sheet(), this);
        } else {
            Faults.requireNoSheet(options.sheet());
            CsvFile.read(Texts.decode(bytes), this);
        }
        if (devices.isEmpty() && faults.isEmpty()) {
            throw Faults.unreadable("the file has no devices" + (skipped > 0 ? " with an address" : ""));
        }
    }

    private Optional<TargetFields.Meaning> meaning(String heading) {
        return options.columns().entrySet().stream()
                .filter(given -> given.getKey().equalsIgnoreCase(heading.strip()))
                .map(given -> new TargetFields.Meaning(given.getValue(), -1))
                .findFirst()
                .or(() -> fields.meaning(heading.strip()))
                .filter(one -> one.field().equals(TargetFields.TAGS)
                        || fields.leaf(one.field()).isPresent());
    }

    @Override
    public int score(List<String> names) {
        Set<String> known = names.stream()
                .limit(Header.COLUMNS_MAX)
                .flatMap(name -> meaning(name).stream())
                .map(TargetFields.Meaning::field)
                .collect(Collectors.toSet());
        return known.contains(TargetFields.NAME) ? known.size() : 0;
    }

    @Override
    public String keyColumn() {
        return "a column Name";
    }

    @Override
    public String formats() {
        return "If it has another heading, map that column to 'name'";
    }

    @Override
    public Columns columns(List<String> names, int line) {
        for (String given : options.columns().keySet()) {
            if (names.stream().noneMatch(given::equalsIgnoreCase)) {
                throw Faults.unreadable("line " + line + " has no column '" + given + "'");
            }
        }
        Map<String, Integer> positions = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            TargetFields.Meaning meaning = meaning(names.get(i)).orElse(null);
            if (meaning != null) {
                positions.merge(meaning.field(), i, (first, second) -> better(names, first, second));
            }
        }
        Map<Integer, String> titles = new TreeMap<>();
        positions.forEach((field, position) -> {
            titles.put(position, "column " + names.get(position));
            headings.put(field, names.get(position));
        });
        IntStream.range(0, names.size())
                .filter(i -> !titles.containsKey(i))
                .forEach(i -> ignored.add(
                        names.get(i).isEmpty() ? "column " + (i + 1) : Ascii.truncate(names.get(i), QUOTED_MAX, "…")));
        return new Columns(
                titles,
                Objects.equals(positions.get(TargetFields.NAME), 0),
                (cells, number) -> row(
                        number,
                        Maps.transformValues(
                                positions, position -> trimmed(cells.get(Objects.requireNonNull(position))))));
    }

    private static String trimmed(String cell) {
        return CharMatcher.whitespace().trimFrom(cell);
    }

    private int better(List<String> names, int first, int second) {
        int order = meaning(names.get(first)).orElseThrow().rank()
                - meaning(names.get(second)).orElseThrow().rank();
        if (order == 0) {
            throw Faults.unreadable(
                    "the columns '" + names.get(first) + "' and '" + names.get(second) + "' mean the same");
        }
        return order < 0 ? first : second;
    }

    private void row(int line, Map<String, String> cells) {
        if (lines.size() + skipped == DEVICES_MAX) {
            throw Faults.unreadable("the file has more than " + DEVICES_MAX + " devices; add them in parts");
        }
        boolean lacksAddress = "".equals(cells.get(TargetFields.ADDRESS))
                && cells.getOrDefault("adapter", "").isEmpty();
        if (lacksAddress && options.skipsWithoutAddress()) {
            skipped++;
            note("line " + line + ": " + quoted(cells.getOrDefault(TargetFields.NAME, ""))
                    + " has no address, and is skipped");
            return;
        }
        int before = faults.count();
        if (lacksAddress) {
            fault(line, TargetFields.ADDRESS, "it is empty; skip-without-address leaves such rows out");
        }
        String name = name(line, cells.getOrDefault(TargetFields.NAME, ""));
        Map<String, JsonNode> values = new LinkedHashMap<>();
        cells.forEach((field, text) -> {
            if (!text.isEmpty() && !field.equals(TargetFields.NAME)) {
                cell(line, field, text, values);
            }
        });
        valueCount += values.size() + 1;
        WorkingMemory.current().need(valueCount * VALUE_BYTES);
        if (faults.count() == before) {
            devices.add(new Device(line, name, values));
        }
    }

    private String name(int line, String written) {
        LeafType type = fields.leaf(TargetFields.NAME).orElseThrow().type();
        String name = type.takes(written) ? written : TargetFields.slug(written);
        Integer earlier = lines.putIfAbsent(name, line);
        if (!type.takes(name)) {
            fault(
                    line,
                    TargetFields.NAME,
                    written.isEmpty()
                            ? "it is empty"
                            : quoted(written) + " gives no name of 1 to 63 small letters, digits, dots and hyphens");
        } else if (earlier != null) {
            fault(line, TargetFields.NAME, "line " + earlier + " has the name " + name + " too");
        } else if (!name.equals(written) && !options.mapsNames()) {
            fault(line, TargetFields.NAME, quoted(written) + " is no valid name; map-names makes it " + name);
        } else if (!name.equals(written)) {
            note("line " + line + ": " + quoted(written) + " is named " + name);
        }
        return name;
    }

    private void cell(int line, String field, String text, Map<String, JsonNode> values) {
        if (field.equals(TargetFields.TAGS)) {
            Splitter.on(',').trimResults().omitEmptyStrings().split(text).forEach(tag -> tag(line, tag, values));
            return;
        }
        try {
            values.put(
                    field,
                    fields.value(
                            field,
                            field.equals(TargetFields.ADDRESS)
                                    ? PREFIX_LENGTH.matcher(text).replaceFirst("$1")
                                    : text));
        } catch (InvalidValueException e) {
            fault(line, field, e.message());
        }
    }

    private void tag(int line, String tag, Map<String, JsonNode> values) {
        String label = "tag." + TargetFields.slug(tag);
        if (TargetFields.slug(tag).isEmpty()
                || fields.leaf(TargetFields.LABEL + label).isEmpty()) {
            fault(line, TargetFields.TAGS, quoted(tag) + " gives no name of a label");
        } else {
            values.put(TargetFields.LABEL + label, TextNode.valueOf("true"));
            note("the tag " + quoted(tag) + " is the label " + label);
        }
    }

    private static String quoted(String text) {
        return "'" + Ascii.truncate(text, QUOTED_MAX, "…") + "'";
    }

    /** Names the column of the field, if the file has one. */
    void fault(int line, String field, String cause) {
        faults.add(line, (headings.containsKey(field) ? "column " + headings.get(field) : field) + ": " + cause);
    }

    @Override
    public void note(String text) {
        notes.add(text);
    }

    @Override
    public Faults faults() {
        return faults;
    }
}
