package dev.trimtab.access.ownership;

import dev.trimtab.claims.Claim;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.claims.WithoutRendered;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The instances that claim the leaves of a target, as one reader may see them. Not thread-safe. */
final class ServiceShares {
    private final VisibleTarget target;
    private final Claims claims;
    private final Predicate<RenderInput> mayRead;
    private final Map<RenderInput, Boolean> readable = new HashMap<>();

    ServiceShares(VisibleTarget target, Claims claims, Predicate<RenderInput> mayRead) {
        this.target = target;
        this.claims = claims;
        this.mayRead = mayRead;
    }

    /** Whether services own anything that the reader sees. */
    boolean exist() {
        return claims.within(Path.ROOT)
                .anyMatch(claim -> target.visibility().visible(claim.node().path()));
    }

    /** The deciding one first. A key has the owners of its entry. Hidden instances count as one. */
    Stream<Share> of(Path leaf, SchemaNode schema) {
        if (claims.isEmpty()) {
            return Stream.empty();
        }
        Stream<Claim> winners =
                schema.isKey() ? Stream.ofNullable(claims.winner(NodeKey.of(leaf.parent()))) : claims.within(leaf);
        boolean isMasked = (schema.isSecret()
                        || claims.within(leaf)
                                .flatMap(winner -> claims.on(winner.node()))
                                .anyMatch(claim -> HeldSecrets.is(
                                        schema, leaf, claim.node().value().orElse(claim.value()))))
                && !target.visibility().reveals(leaf);
        return winners.flatMap(winner -> claims.on(winner.node())
                        .map(claim -> share(
                                claim,
                                isMasked ? "" : claim.node().value().orElse(""),
                                !isMasked && !claim.value().equals(winner.value()))))
                .distinct();
    }

    /** Whether people have a share in a claimed leaf, or in one of its values. */
    boolean isShared(Path leaf, SchemaNode schema) {
        Instance at = PathResolver.logged(target.model(), schema.isKey() ? leaf.parent() : leaf);
        return target.view()
                .snapshot()
                .read(at.id())
                .flatMap(node -> new WithoutRendered(claims).of(at, node))
                .isPresent();
    }

    private Share share(Claim claim, String member, boolean isOverruled) {
        Claim.Claimant by = claim.by();
        RenderInput instance = by.instance();
        String prefix = member.isEmpty() ? "" : member + ": ";
        if (!readable.computeIfAbsent(instance, mayRead::test)) {
            return new Share(Owner.SERVICE, prefix + "a service instance that you may not see").with("member", member);
        }
        boolean isAdopted = by.adopts() && !isOverruled && claims.userOwned().contains(claim.node());
        String why =
                prefix + instance + ", rule " + by.rule() + (by.priority() == 0 ? "" : ", priority " + by.priority())
                        + (isOverruled ? ", overruled" : "") + (isAdopted ? ", adopted" : "");
        return new Share(Owner.SERVICE, why)
                .with("name", instance.service())
                .with("target", instance.target().value())
                .with("instance", instance.entry())
                .with("rule", by.rule())
                .with("priority", by.priority())
                .with("member", member)
                .with("overruled", isOverruled)
                .with("adopted", isAdopted);
    }
}
