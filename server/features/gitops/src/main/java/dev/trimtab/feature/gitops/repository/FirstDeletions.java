package dev.trimtab.feature.gitops.repository;

import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.gitops.files.TargetFiles;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.List;

/** Names what the first sync of a target would delete. No commit has removed it: the files may just be older than the configuration. */
final class FirstDeletions {
    private static final int NAMED_MAX = 20;

    private FirstDeletions() {}

    static List<DestructiveEffect> of(TargetId target, TargetChange change, TargetFiles files) {
        List<Path> deleted = change.ownEdits().stream()
                .filter(Edit.Delete.class::isInstance)
                .map(Edit::path)
                .filter(change.rendered().negate())
                .toList();
        List<DestructiveEffect> effects = new ArrayList<>();
        deleted.stream()
                .limit(NAMED_MAX)
                .map(files::masked)
                .forEach(path -> effects.add(effect(target, path, "deletes " + path + ", which the files lack")));
        if (deleted.size() > NAMED_MAX) {
            effects.add(effect(target, Path.ROOT, "deletes " + (deleted.size() - NAMED_MAX) + " more nodes"));
        }
        return effects;
    }

    private static DestructiveEffect effect(TargetId target, Path path, String text) {
        return new DestructiveEffect(target, "", "", DestructiveEffect.Kind.DELETE, path, text);
    }
}
