package dev.trimtab.core.candidate;

import dev.trimtab.core.port.render.LazyRenderState;
import dev.trimtab.core.port.render.RenderState;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.TargetId;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The renderer's states of all targets. They are not stored: after a start or a replay the renderer derives them again. Thread-safe. */
public final class RenderStates {
    private final WorkingTrees trees;
    private final Supplier<Optional<Renderer>> renderer;

    RenderStates(WorkingTrees trees, Supplier<Optional<Renderer>> renderer) {
        this.renderer = renderer;
        this.trees = trees;
    }

    public Optional<Renderer> renderer() {
        return renderer.get();
    }

    /**
     * The state of a configuration. If that of an earlier revision is not known, the present one.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Unavailable} while a model that the renderer needs is being loaded
     */
    public RenderState of(TargetSnapshot snapshot) {
        return of(snapshot.target(), snapshot.renderState());
    }

    RenderState of(TargetId target, LazyRenderState state) {
        return state.ifKnown()
                .or(() -> renderer()
                        .filter(by -> by.concerns(
                                trees.require(TargetId.SYSTEM).committed().root(), target))
                        .map(by -> present(by, target)))
                .orElse(RenderState.NONE);
    }

    private synchronized RenderState present(Renderer by, TargetId target) {
        return known(trees, target).orElseGet(() -> {
            WorkingTrees frozen = trees.frozenBetweenTransactions();
            Map<TargetId, RenderState> all = by.renderAll(wanted -> {
                frozen.requireLoaded(wanted);
                return frozen.find(wanted).map(tree -> Renderer.Configuration.of(tree.committed()));
            });
            for (WorkingTree tree : frozen.all()) {
                tree.committed().renderState().setIfAbsent(all.getOrDefault(tree.target(), RenderState.NONE));
            }
            return known(frozen, target).orElse(RenderState.NONE);
        });
    }

    private static Optional<RenderState> known(WorkingTrees trees, TargetId target) {
        return trees.find(target).flatMap(tree -> tree.committed().renderState().ifKnown());
    }
}
