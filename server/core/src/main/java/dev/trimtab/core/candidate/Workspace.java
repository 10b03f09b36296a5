package dev.trimtab.core.candidate;

import com.google.common.collect.Maps;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Notices;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.Base;
import dev.trimtab.core.port.render.RenderState;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A candidate that is being built, as a {@link Renderer} sees it. Every target that it looks at becomes a read of the append. Not thread-safe. */
public final class Workspace {
    private final Command command;
    private final WorkingTrees trees;
    private final CatalogChanges catalog;
    private final ModelChanges models;
    private final Map<TargetId, TargetDraft> drafts;
    private final Mistakes mistakes;
    private final Map<TargetId, WorkingTree.BaseSnapshot> grounds = new HashMap<>();
    private Notices notices = Notices.NONE;

    Workspace(
            Command command,
            WorkingTree.BaseSnapshot system,
            WorkingTrees trees,
            CatalogChanges catalog,
            ModelChanges models,
            Map<TargetId, TargetDraft> drafts,
            Mistakes mistakes) {
        this.command = command;
        this.trees = trees;
        this.catalog = catalog;
        this.models = models;
        this.drafts = drafts;
        this.mistakes = mistakes;
        grounds.put(TargetId.SYSTEM, system);
        drafts.forEach((target, draft) -> {
            if (catalog.fresh(target).isEmpty()) {
                grounds.put(target, draft.baseSnapshot());
            }
        });
    }

    public Command command() {
        return command;
    }

    /** The models after the command. */
    public ModelChanges models() {
        return models;
    }

    /** A target before the command; empty if it did not exist. */
    public Optional<Renderer.Configuration> before(TargetId target) {
        return baseSnapshot(target).map(Renderer.Configuration::of);
    }

    public RenderState stateBefore(TargetId target) {
        return baseSnapshot(target)
                .map(baseSnapshot -> trees.renderStates().of(target, baseSnapshot.renderState()))
                .orElse(RenderState.NONE);
    }

    private Optional<WorkingTree.BaseSnapshot> baseSnapshot(TargetId target) {
        trees.requireLoaded(target);
        return trees.find(target).map(tree -> grounds.computeIfAbsent(target, _ -> tree.baseSnapshot()));
    }

    /** All targets as the drafts leave them now. Later changes of the drafts do not show in it. */
    public Function<TargetId, Optional<Renderer.Configuration>> after() {
        Map<TargetId, Optional<Renderer.Configuration>> changed = new HashMap<>();
        catalog.fresh()
                .forEach(tree ->
                        changed.put(tree.target(), Optional.of(Renderer.Configuration.of(tree.baseSnapshot()))));
        drafts.forEach((target, draft) -> changed.put(target, Optional.of(draft.after())));
        catalog.removed().forEach(tree -> changed.put(tree.target(), Optional.empty()));
        return target -> changed.computeIfAbsent(target, this::before);
    }

    /** A target in its earlier model with the command's operations, as if it were neither removed nor migrated. */
    public Optional<Renderer.Configuration> afterOperations(TargetId target) {
        return isDrafted(target) && catalog.fresh(target).isEmpty()
                ? Optional.of(draft(target).after())
                : before(target);
    }

    public boolean isDrafted(TargetId target) {
        return drafts.containsKey(target);
    }

    public boolean isRemoved(TargetId target) {
        return catalog.removed().stream().anyMatch(tree -> tree.target().equals(target));
    }

    /** The targets that have a draft and are not removed. */
    public List<TargetId> drafted() {
        return drafts.keySet().stream().filter(target -> !isRemoved(target)).toList();
    }

    /** Makes the target a part of the candidate, if it is none yet. */
    public TargetDraft draft(TargetId target) {
        return drafts.computeIfAbsent(target, _ -> {
            WorkingTree.BaseSnapshot baseSnapshot = catalog.fresh(target)
                    .map(WorkingTree::baseSnapshot)
                    .or(() -> baseSnapshot(target))
                    .orElseThrow(() -> Targets.notFound(target));
            return new TargetDraft(
                    baseSnapshot,
                    Optional.empty(),
                    List.of(),
                    trees.usedValues(),
                    new Tolerances(command, trees, catalog, models),
                    mistakes);
        });
    }

    /** Sets what the answer to the command tells its author. */
    public void tell(Notices all) {
        notices = all;
    }

    Notices notices() {
        return notices;
    }

    Map<TargetId, Base> reads() {
        return Maps.transformValues(grounds, WorkingTree.BaseSnapshot::base);
    }
}
