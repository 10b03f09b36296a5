package dev.trimtab.feature.gitops.files;

import java.util.List;
import java.util.function.UnaryOperator;

/** A file that cannot be used, with the line and the reason. */
public final class FileException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient List<Fault> faults;
    private final boolean isAboutReference;

    /**
     * One thing that is wrong.
     *
     * @param file with the folder of its target
     * @param line 0 if it is about no line
     */
    public record Fault(String file, int line, String reason) {
        @Override
        public String toString() {
            return file + (line > 0 ? ", line " + line : "") + ": " + reason;
        }
    }

    public FileException(List<Fault> faults) {
        this(faults, false);
    }

    private FileException(List<Fault> faults, boolean isAboutReference) {
        super(faults.getFirst() + (faults.size() > 1 ? "; and " + (faults.size() - 1) + " more" : ""));
        this.faults = List.copyOf(faults);
        this.isAboutReference = isAboutReference;
    }

    public FileException(String file, int line, String reason) {
        this(List.of(new Fault(file, line, reason)));
    }

    /** A file that a leaf refers to cannot be read. */
    static FileException ofReference(String file, int line, String reason) {
        return new FileException(List.of(new Fault(file, line, reason)), true);
    }

    /** Whether a reference is wrong. Writing the file anew would not repair that, but drop the reference. */
    public boolean isAboutReference() {
        return isAboutReference;
    }

    public List<Fault> faults() {
        return faults;
    }

    FileException map(UnaryOperator<Fault> change) {
        return new FileException(faults.stream().map(change).toList(), isAboutReference);
    }
}
