package dev.trimtab.feature.gitops.authority;

import dev.trimtab.claims.ClaimChanges;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.WithoutRendered;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.command.BlockedException;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.feature.gitops.files.Layout;
import dev.trimtab.model.TargetId;
import java.util.List;

/**
 * What a followed commit adopts or detaches in one target. Where Git owns the place, its files have to say the same. Otherwise the next
 * comparison would delete a detached value, or write over an adopted one.
 */
record Transfers(Candidate.Part part, ClaimChanges rendered, Claims before) {
    void requireInFiles(Authority authority) {
        Claims after = rendered.claims();
        for (NodeKey node : rendered.transferred()) {
            boolean isAdopted = after.isRenderedOnly(node);
            if (authority.isLocked(node.path())
                    && (isAdopted ? after.userOwned().contains(node) : !holdsValuesOfPeople(node))) {
                throw refusal(authority, node, isAdopted ? "to adopt it, remove it from " : "to detach it, add it to ");
            }
        }
    }

    /** Such an entry is in the files already. */
    private boolean holdsValuesOfPeople(NodeKey node) {
        Instance at = PathResolver.logged(part.tree().served().model(), node.path());
        return node.value().isEmpty()
                && part.before()
                        .read(at.id())
                        .flatMap(found -> new WithoutRendered(before).of(at, found))
                        .isPresent();
    }

    private BlockedException refusal(Authority authority, NodeKey node, String advice) {
        TargetId target = part.tree().target();
        String file = authority
                .repository()
                .orElseThrow()
                .file(target, Layout.file(part.tree().served().model().root(), node.path()));
        return new BlockedException(
                Check.OWNERSHIP,
                new Failure.FailedPrecondition(
                        "Git owns " + node.path() + " of target " + target + ": " + advice + file,
                        List.of(new Failure.FailedPrecondition.Place(target, node.path()))));
    }
}
