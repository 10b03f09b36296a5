package dev.trimtab.core.command;

import com.google.common.base.Splitter;
import dev.trimtab.model.Revision;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a change of one target came about, as far as its delivery depends on that. It is stored with the transaction. Source: ADR 130.
 *
 * @param undone the revision that an undo takes back; {@link Revision#NONE} if it names none, as a Git revert
 * @param importedFrom the backend that the values were read from, also for the undo of that; empty if unknown, and null for other changes
 * @param isTimed whether it was made as a confirmed commit
 * @param keepsDrift whether it is an undo that nobody has previewed. It leaves a value that somebody has set at the device since
 */
public record Lineage(
        boolean isUndo, Revision undone, @Nullable String importedFrom, boolean isTimed, boolean keepsDrift) {
    public static final Lineage NONE = new Lineage(false, Revision.NONE, null, false, false);
    public static final Lineage UNDO = new Lineage(true, Revision.NONE, null, false, false);

    public static Lineage importFrom(String backend) {
        return new Lineage(false, Revision.NONE, backend, false, false);
    }

    static Lineage undoOf(TargetChange change) {
        return new Lineage(true, change.revision(), change.lineage().importedFrom(), false, false);
    }

    /** Releases before 0.6.0 stored none. Their default comments tell it. */
    public static Lineage ofComment(String comment) {
        if (comment.equals("imported from the backend") || comment.equals("taken over from the backend")) {
            return importFrom("");
        }
        return comment.startsWith("rollback of transaction ") ? UNDO : NONE;
    }

    /** Whether it is an import from a backend, or the undo of one. Earlier releases did not store the backend. */
    public boolean isImportAt(String backend) {
        return importedFrom != null && (importedFrom.isEmpty() || importedFrom.equals(backend));
    }

    public Lineage keepingDrift() {
        return new Lineage(isUndo, undone, importedFrom, isTimed, true);
    }

    Lineage timed() {
        return new Lineage(isUndo, undone, importedFrom, true, keepsDrift);
    }

    /** The stored form. */
    public String text() {
        return ((isUndo ? " undo=" + undone.value() : "")
                        + (importedFrom == null ? "" : " import=" + importedFrom)
                        + (isTimed ? " timed=true" : "")
                        + (keepsDrift ? " keeps-drift=true" : ""))
                .strip();
    }

    public static Lineage parse(String text) {
        Map<String, String> words =
                Splitter.on(' ').omitEmptyStrings().withKeyValueSeparator('=').split(text);
        return new Lineage(
                words.containsKey("undo"),
                new Revision(Long.parseLong(words.getOrDefault("undo", "0"))),
                words.get("import"),
                words.containsKey("timed"),
                words.containsKey("keeps-drift"));
    }
}
