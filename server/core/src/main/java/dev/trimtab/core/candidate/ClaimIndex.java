package dev.trimtab.core.candidate;

import dev.trimtab.core.port.render.Claims;
import dev.trimtab.core.port.render.LazyClaims;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.TargetId;
import java.util.Map;
import java.util.Optional;

/** The claims on all targets. They are not stored: after a start or a replay they are rendered from the instances. Thread-safe. */
public final class ClaimIndex {
    private final WorkingTrees trees;
    private volatile Optional<Renderer> renderer = Optional.empty();

    ClaimIndex(WorkingTrees trees) {
        this.trees = trees;
    }

    /** Every later command is rendered with it. */
    public void renderWith(Renderer by) {
        renderer = Optional.of(by);
    }

    public Optional<Renderer> renderer() {
        return renderer;
    }

    /**
     * The claims on a configuration. If {@link TargetSnapshot#claims} of an earlier revision are not known, the present ones.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Unavailable} while a model that services need is being loaded
     */
    public Claims of(TargetSnapshot snapshot) {
        return of(snapshot.target(), snapshot.claims());
    }

    Claims of(TargetId target, LazyClaims claims) {
        return claims.ifKnown()
                .or(() -> renderer.filter(by -> by.concerns(
                                trees.require(TargetId.SYSTEM).committed().root(), target))
                        .map(by -> present(by, target)))
                .orElse(Claims.NONE);
    }

    private synchronized Claims present(Renderer by, TargetId target) {
        return known(trees, target).orElseGet(() -> {
            WorkingTrees frozen = trees.frozenBetweenTransactions();
            Map<TargetId, Claims> all = by.renderAll(wanted -> {
                frozen.requireLoaded(wanted);
                return frozen.find(wanted).map(tree -> Renderer.Configuration.of(tree.committed()));
            });
            for (WorkingTree tree : frozen.all()) {
                tree.committed().claims().setIfAbsent(all.getOrDefault(tree.target(), Claims.NONE));
            }
            return known(frozen, target).orElse(Claims.NONE);
        });
    }

    private static Optional<Claims> known(WorkingTrees trees, TargetId target) {
        return trees.find(target).flatMap(tree -> tree.committed().claims().ifKnown());
    }
}
