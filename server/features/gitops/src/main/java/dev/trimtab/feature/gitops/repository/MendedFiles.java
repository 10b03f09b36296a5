package dev.trimtab.feature.gitops.repository;

import dev.trimtab.adapter.git.Remote;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.feature.gitops.files.FileException;
import dev.trimtab.feature.gitops.files.FileText;
import dev.trimtab.feature.gitops.files.SealingKeys;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The files of a commit, with the faulty ones as later commits have them. Not thread-safe. */
final class MendedFiles {
    private final Remote remote;
    private final SealingKeys keys;
    private final Checkout original;
    private final List<String> later;
    private final Map<String, FileText> files;
    /** For each replaced file, how many of the later commits have been looked at. */
    private final Map<String, Integer> passed = new HashMap<>();
    /** Files that were deleted, or changed again, without ever being readable. */
    private final Set<String> neverRead = new HashSet<>();

    /** @param later the commits that may mend a file, the oldest first */
    MendedFiles(Remote remote, SealingKeys keys, String commit, List<String> later) throws BackendException {
        this.remote = remote;
        this.keys = keys;
        this.later = later;
        original = new Checkout(remote, keys, commit);
        files = new HashMap<>(original.all());
    }

    Checkout checkout() {
        return original.with(files);
    }

    /** Takes the next version of each file that has a fault; false if none has another. */
    boolean mend(List<FileException.Fault> faults) throws BackendException {
        boolean isChanged = false;
        for (String path :
                faults.stream().map(FileException.Fault::file).distinct().toList()) {
            isChanged |= advance(path);
        }
        return isChanged;
    }

    /** Whether the way from other files to these leaves out a version that may have had a guard. */
    boolean skipsVersionSince(Checkout before) {
        return neverRead.stream().anyMatch(path -> !isSame(before.all().get(path), files.get(path)));
    }

    private boolean advance(String path) throws BackendException {
        for (int i = passed.getOrDefault(path, 0); i < later.size(); i++) {
            Map<String, FileText> next = at(i);
            FileText file = next.get(path);
            if (isSame(file, files.get(path))) {
                continue;
            }
            if (passed.put(path, i + 1) != null || file == null) {
                neverRead.add(path);
            }
            files.compute(path, (_, _) -> file);
            if (file == null) {
                // It may have been renamed, and its entry must not be missing meanwhile.
                Map<String, FileText> added = new HashMap<>(next);
                added.keySet().removeAll(at(i - 1).keySet());
                added.forEach(files::putIfAbsent);
            }
            return true;
        }
        return false;
    }

    private Map<String, FileText> at(int index) throws BackendException {
        return (index < 0 ? original : new Checkout(remote, keys, later.get(index))).all();
    }

    private static boolean isSame(@Nullable FileText one, @Nullable FileText other) {
        return Objects.equals(one == null ? null : one.id(), other == null ? null : other.id());
    }
}
