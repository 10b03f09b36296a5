package dev.trimtab.adapter.git;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.eclipse.jgit.diff.DiffFormatter;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;
import org.jspecify.annotations.Nullable;

/**
 * What a commit does to one file.
 *
 * @param before null if the file is created
 * @param after null if it is deleted
 * @param isShared whether others edit it too; a diff then has no context lines, which could be their secrets
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record FileChange(String path, byte @Nullable [] before, byte @Nullable [] after, boolean isShared) {
    boolean isEmpty() {
        return Arrays.equals(before, after);
    }

    /** As a unified diff. */
    String diff() throws IOException {
        var old = new RawText(before == null ? new byte[0] : before);
        var now = new RawText(after == null ? new byte[0] : after);
        var hunks = new ByteArrayOutputStream();
        try (var formatter = new DiffFormatter(hunks)) {
            formatter.setContext(isShared ? 0 : 3);
            formatter.format(new HistogramDiff().diff(RawTextComparator.DEFAULT, old, now), old, now);
        }
        return "--- " + (before == null ? "/dev/null" : "a/" + path) + "\n+++ "
                + (after == null ? "/dev/null" : "b/" + path) + "\n" + hunks.toString(StandardCharsets.UTF_8);
    }
}
