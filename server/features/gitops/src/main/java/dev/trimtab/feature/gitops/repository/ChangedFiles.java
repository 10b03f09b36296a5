package dev.trimtab.feature.gitops.repository;

import dev.trimtab.core.command.TargetChange;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.gitops.files.Layout;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The files that edits touch, by their tops. Not thread-safe. */
final class ChangedFiles {
    private final Map<TargetId, Set<Path>> tops = new TreeMap<>();
    private final Set<TargetId> whole = new TreeSet<>();

    void add(TargetId target, TargetChange change, SchemaNode root) {
        if (change.requested().isPresent()) {
            add(target); // adopting and detaching change files without an edit
            return;
        }
        for (Edit edit : change.edits()) {
            Path path = Annotations.governed(edit.path());
            Path top = Layout.top(root, path);
            if (change.migrated().isPresent() || (top.isRoot() && Layout.spansFiles(root, path))) {
                add(target);
            } else {
                add(target, Set.of(top));
            }
        }
    }

    void add(TargetId target, Set<Path> more) {
        tops.computeIfAbsent(target, _ -> new HashSet<>()).addAll(more);
    }

    /** All files of a target. */
    void add(TargetId target) {
        whole.add(target);
        add(target, Set.of());
    }

    Set<TargetId> targets() {
        return tops.keySet();
    }

    boolean isWhole(TargetId target) {
        return whole.contains(target);
    }

    Set<Path> tops(TargetId target) {
        return tops.getOrDefault(target, Set.of());
    }
}
