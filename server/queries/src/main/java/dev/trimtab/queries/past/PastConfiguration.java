package dev.trimtab.queries.past;

import dev.trimtab.core.command.Migrated;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.json.Decoded;
import dev.trimtab.engine.json.JsonReader;
import dev.trimtab.engine.memory.WorkingMemory;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.tree.TreeSize;
import dev.trimtab.engine.validation.ServedModel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeSnapshot;

/**
 * A configuration on the way back: the present one with some of its changes undone. Immutable.
 *
 * @param ownBytes about what it does not share with the present one
 */
record PastConfiguration(ServedModel served, DataTreeSnapshot tree, long ownBytes) {
    PastConfiguration(ServedModel served, DataTreeSnapshot tree) {
        this(served, tree, 0);
    }

    /**
     * The configuration before a change that led to this one.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code FailedPrecondition} if its model is no longer served
     */
    PastConfiguration before(TargetChange change, Models models) {
        return change.migrated()
                .map(migrated -> before(migrated, models.require(migrated.from())))
                .orElseGet(() -> in(models.require(change.model())).without(change));
    }

    private static PastConfiguration before(Migrated migrated, ServedModel served) {
        long bytes = TreeSize.ofJson(migrated.config());
        WorkingMemory.current().need(WorkingMemory.COPIES * bytes);
        LoadedModel model = served.model();
        Instance root = Instance.root(model);
        byte[] config = migrated.config().getBytes(StandardCharsets.UTF_8);
        Decoded decoded = JsonReader.readAnnotated(model, root, config, true);
        var draft = new TreeDraft(model.newTree().takeSnapshot().newModification());
        TreeEdits.put(draft, model, root, Objects.requireNonNull(decoded.node(), "a stored configuration"));
        TreeEdits.annotate(draft, model, decoded.annotations());
        return new PastConfiguration(served, TreeEdits.after(draft.finish()), bytes);
    }

    /** A target without configuration gets another model without a migration. */
    private PastConfiguration in(ServedModel model) {
        return served.model().id().equals(model.model().id())
                ? this
                : new PastConfiguration(model, model.model().newTree().takeSnapshot());
    }

    /** The configuration after a change in the same model. */
    PastConfiguration with(TargetChange change) {
        return new PastConfiguration(served, TreeEdits.applied(tree, served.model(), change.edits()));
    }

    private PastConfiguration without(TargetChange change) {
        List<Edit> back = TreeEdits.reverse(change.edits());
        long bytes = Math.max(
                0, ownBytes + back.stream().mapToLong(PastConfiguration::growth).sum());
        WorkingMemory.current().need(bytes);
        return new PastConfiguration(served, TreeEdits.applied(tree, served.model(), back), bytes);
    }

    private static long growth(Edit edit) {
        return switch (edit) {
            case Edit.Put(var _, String json, String before) ->
                TreeSize.ofJson(json) - (before == null ? 0 : TreeSize.ofJson(before));
            case Edit.Delete(var _, String before) -> -TreeSize.ofJson(before);
        };
    }
}
