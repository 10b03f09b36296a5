package dev.trimtab.api.table;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** What is wrong with the rows of a file. Not thread-safe. */
public final class Faults {
    /** The line of a row that comes from no file. */
    public static final int NO_LINE = -1;

    private final int listedMax;

    private final List<Fault> listed = new ArrayList<>();
    private int count;
    private String ofSheet = "";

    private record Fault(int line, String cause) {}

    /** @param listedMax the others are only counted */
    public Faults(int listedMax) {
        this.listedMax = listedMax;
    }

    /** A file that cannot be read at all. */
    public static FailureException unreadable(String why) {
        return new Failure.Malformed(Path.ROOT, why + "; nothing was stored").asException();
    }

    /** Refuses a sheet for a file that is no workbook. */
    public static void requireNoSheet(String sheet) {
        if (!sheet.isEmpty()) {
            throw unreadable("a sheet is named, and the file is no XLSX workbook");
        }
    }

    /** Names the sheet that the lines are of. */
    void inSheet(String name) {
        ofSheet = " of the sheet '" + name + "'";
    }

    public void add(int line, String cause) {
        if (++count <= listedMax) {
            listed.add(new Fault(line, cause));
        }
    }

    public int count() {
        return count;
    }

    public boolean isEmpty() {
        return count == 0;
    }

    /** In the order of the lines. */
    public Stream<String> messages() {
        return Stream.concat(
                listed.stream()
                        .sorted(Comparator.comparingInt(Fault::line))
                        .map(fault -> (fault.line() == NO_LINE ? "" : "line " + fault.line() + ofSheet + ": ")
                                + fault.cause()),
                count > listedMax ? Stream.of((count - listedMax) + " more faults are not listed") : Stream.empty());
    }

    /** Refuses the file, with a violation at {@code list} for each fault, in the order of the lines. */
    public FailureException refusal(TargetId target, Path list) {
        return new Failure.Invalid(
                        target,
                        messages()
                                .map(message -> new Violation(list, "file", null, message, null))
                                .toList())
                .asException();
    }
}
