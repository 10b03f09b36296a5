package dev.trimtab.core.candidate;

import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.IdempotencyKey;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.Base;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeSnapshot;

/** Builds what commands would lead to on the committed trees, on the caller's thread and beside the committer. Thread-safe. */
public final class Previews {
    private final Catalogs catalogs;
    private final WorkingTrees trees;
    private final Targets targets;

    public Previews(Catalogs catalogs, WorkingTrees trees, Targets targets) {
        this.catalogs = catalogs;
        this.trees = trees;
        this.targets = targets;
    }

    /** Whether a preview of the same command would come to the same. */
    public boolean isCurrent(Preview preview) {
        return trees.areAt(preview.bases());
    }

    /**
     * Builds a preview.
     *
     * @param allowed the command, with the operations that its principal may do
     * @param mistakes tolerated ones, which have the others
     * @throws UnansweredException when it depends on what takes time to find out
     */
    public Preview of(Command allowed, Mistakes mistakes, Answers answers) {
        WorkingTrees frozen = trees.frozen();
        var pending = new PendingCommand(
                allowed, IdempotencyKey.NONE, Map.of(), answers, () -> false, new CompletableFuture<>());
        var builder = new CandidateBuilder(catalogs, frozen, pending, mistakes);
        Candidate candidate = builder.build();
        Map<TargetId, Base> bases = new HashMap<>(candidate.reads());
        Map<TargetId, Optional<TargetSnapshot>> after = new HashMap<>();
        builder.fresh().forEach(tree -> {
            bases.put(tree.target(), tree.baseSnapshot().base());
            after.put(tree.target(), Optional.of(tree.snapshot(0, Instant.EPOCH)));
        });
        candidate.parts().forEach((target, part) -> {
            bases.put(target, part.base());
            after.put(target, Optional.of(snapshot(part)));
        });
        builder.removed().forEach(tree -> after.put(tree.target(), Optional.empty()));
        return new Preview(
                bases,
                after,
                candidate.withoutIdle().changes(),
                mistakes.refused(),
                mistakes.broken(),
                candidate.notices());
    }

    private TargetSnapshot snapshot(Candidate.Part part) {
        WorkingTree tree = part.tree();
        Revision revision = part.base().revision();
        DataTreeSnapshot after = TreeEdits.after(part.modification());
        Optional<TargetSnapshot> present = targets.find(tree.target()).map(view -> view.snapshot());
        return new TargetSnapshot(
                        tree.target(),
                        tree.served(),
                        revision,
                        present.map(TargetSnapshot::transaction).orElse(0L),
                        present.map(TargetSnapshot::time).orElse(Instant.EPOCH),
                        after)
                .with(part.renderState());
    }
}
