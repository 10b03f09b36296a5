package dev.trimtab.feature.sims.file;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What is wrong with the rows of a file. Not thread-safe. */
public final class Faults {

    private static final int LISTED_MAX = 100;

    private final List<String> listed = new ArrayList<>();
    private int count;

    /** A file that cannot be read at all. */
    static FailureException unreadable(String why) {
        return new Failure.Malformed(Path.ROOT, why + "; nothing was stored").asException();
    }

    public void add(int line, String cause) {
        if (++count <= LISTED_MAX) {
            listed.add("line " + line + ": " + cause);
        }
    }

    public boolean isEmpty() {
        return count == 0;
    }

    /** Refuses the file, with a violation at {@code list} for each fault. */
    public FailureException refusal(TargetId target, Path list) {
        Stream<String> more =
                count > LISTED_MAX ? Stream.of((count - LISTED_MAX) + " more faults are not listed") : Stream.empty();
        return new Failure.Invalid(
                        target,
                        Stream.concat(listed.stream(), more)
                                .map(message -> new Violation(list, "file", null, message, null))
                                .toList())
                .asException();
    }
}
