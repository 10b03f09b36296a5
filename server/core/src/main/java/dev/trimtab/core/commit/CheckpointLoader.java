package dev.trimtab.core.commit;

import dev.trimtab.core.candidate.Catalogs;
import dev.trimtab.core.candidate.WorkingTree;
import dev.trimtab.core.command.IdempotencyKey;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.Base;
import dev.trimtab.core.log.Jumps;
import dev.trimtab.core.log.checkpoint.Checkpoint;
import dev.trimtab.core.log.checkpoint.CheckpointFolder;
import dev.trimtab.core.log.checkpoint.SavedTarget;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.engine.json.Decoded;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidateTip;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;
import org.opendaylight.yangtools.yang.data.tree.api.DataValidationFailedException;

/** Shows the configurations of a checkpoint, as the replay of the whole log up to it would have left them. */
final class CheckpointLoader {
    /** Stands for whatever led to the whole tree of the target {@code system}. */
    private static final List<Edit> EVERYTHING = List.of(new Edit.Put(Path.ROOT, "{}", null));

    private final CheckpointFolder folder;
    private final Jumps jumps;
    private final Catalogs catalogs;
    private final ModelReplay models;
    private final LateTargets late;
    private final Publisher publisher;
    private final Targets present;

    CheckpointLoader(
            CheckpointFolder folder,
            Jumps jumps,
            Catalogs catalogs,
            ModelReplay models,
            LateTargets late,
            Publisher publisher,
            Targets present) {
        this.late = late;
        this.folder = folder;
        this.jumps = jumps;
        this.catalogs = catalogs;
        this.models = models;
        this.publisher = publisher;
        this.present = present;
    }

    void show(Checkpoint checkpoint) {
        List<SavedTarget> targets = new ArrayList<>(checkpoint.targets());
        targets.sort(Comparator.comparing(SavedTarget::target, LogFollower.SYSTEM_FIRST));
        SavedTarget system = targets.removeFirst();
        show(system, catalogs.models().system());
        models.follow(EVERYTHING, publisher.systemRoot());
        targets.removeIf(saved -> late.defer(saved, served -> read(saved, served)));
        checkpoint.earlier().forEach(saved -> late.recall(saved.target(), () -> recall(saved)));
        targets.forEach(saved -> show(saved, models.require(saved.model())));
        var change = new TargetChange(system.model(), system.base().revision(), EVERYTHING);
        publisher.followCatalog(new Transaction(
                checkpoint.transaction(), system.time(), "", "", IdempotencyKey.NONE, Map.of(TargetId.SYSTEM, change)));
    }

    private void recall(SavedTarget saved) {
        present.recall(read(saved, models.require(saved.model())).snapshot(saved.transaction(), saved.time()));
    }

    private void show(SavedTarget saved, ServedModel served) {
        WorkingTree tree = read(saved, served);
        publisher.show(tree, tree.snapshot(saved.transaction(), saved.time()), List.of(), 0);
    }

    private WorkingTree read(SavedTarget saved, ServedModel served) {
        Revision revision = saved.base().revision();
        if (revision.equals(Revision.NONE)) {
            return new WorkingTree(saved.target(), served, saved.base(), jumps);
        }
        var before = new Base(jumps.revisions(saved.target()).previous(revision), Base.UNKNOWN);
        var tree = new WorkingTree(saved.target(), served, before, jumps);
        try {
            DataTreeCandidateTip tip = tree.baseSnapshot().prepare(modification(saved, tree));
            tree.replay(saved.base().madeBy(), tip, true, saved.transaction(), saved.time());
            return tree;
        } catch (DataValidationFailedException e) {
            throw new IllegalStateException("the saved configuration of target " + saved.target() + " does not fit", e);
        }
    }

    private DataTreeModification modification(SavedTarget saved, WorkingTree tree) {
        LoadedModel model = tree.served().model();
        Decoded decoded;
        try {
            decoded = folder.read(saved, model);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (decoded.node() == null) {
            throw new IllegalStateException("the saved configuration of target " + saved.target()
                    + " does not fit its model: " + decoded.violations());
        }
        var draft = new TreeDraft(tree.baseSnapshot().modify());
        TreeEdits.put(draft, model, Instance.root(model), decoded.node());
        TreeEdits.annotate(draft, model, decoded.annotations());
        return draft.finish();
    }
}
