package dev.trimtab.claims;

import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.Rendered;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.port.render.RenderState;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What one command does to the claims on one target.
 *
 * @param claims after the command
 * @param changed the claims that come, go or get other marks
 * @param overwritten the claims whose values the command changes or deletes by hand; it needs an override for each
 * @param transferred the nodes that go from people to services or back, by adopting and detaching, and those of people that an owned list loses
 */
public record ClaimChanges(
        Claims claims,
        List<Claim> changed,
        List<Edit> requested,
        List<Edit> deferred,
        List<Claim> overwritten,
        List<NodeKey> transferred,
        Map<String, Boolean> sharesBefore,
        Map<Path, Set<String>> ownedLists,
        Set<TargetId> referable,
        List<RecordChange> records)
        implements Rendered {

    /** Empty if the command neither changes nor overwrites a claim there. */
    public static Optional<ClaimChanges> of(Candidate.Part part) {
        return part.rendered().map(ClaimChanges.class::cast);
    }

    @Override
    public RenderState state() {
        return new ClaimState(claims, changed);
    }
}
