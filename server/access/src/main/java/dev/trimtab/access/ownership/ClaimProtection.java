package dev.trimtab.access.ownership;

import dev.trimtab.claims.Claim;
import dev.trimtab.claims.ClaimChanges;
import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.claims.Claims;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.Renderer;
import dev.trimtab.core.candidate.UnreadableWrites;
import dev.trimtab.core.command.ServiceOwnsException;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.CanonicalPaths;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Refuses to change or delete a service's value by hand, unless it is overridden. */
record ClaimProtection(ClaimIndex claims, Authorizer authorizer) {
    private static final int PLACES_MAX = 100;

    /** A claim that is in the way, and the place that the writer is told. */
    private record Hit(TargetId target, Path path, Claim claim) {}

    Verdict protect(Write write, Overrides overrides) {
        Renderer renderer = claims.transactions().renderStates().renderer().orElse(null);
        List<Hit> hits = new ArrayList<>();
        for (TargetId target : write.named()) {
            if (renderer != null && renderer.concerns(write.system(), target)) {
                hits(write, target, overrides).limit(PLACES_MAX).forEach(hits::add);
            }
        }
        return hits.isEmpty() ? Verdict.ALLOW : refuse(write, hits);
    }

    /** At a place that the writer cannot read, a right guess gets the same answer as a wrong one. */
    private Stream<Hit> hits(Write write, TargetId target, Overrides overrides) {
        Optional<Candidate.Part> part = Optional.ofNullable(write.parts().get(target));
        Optional<ClaimChanges> rendered = part.flatMap(ClaimChanges::of);
        List<Claim> overwritten = rendered.map(ClaimChanges::overwritten).orElse(List.of());
        List<Path> guesses = write.model(target)
                .map(model -> UnreadableWrites.of(authorizer, write.candidate().pending(), target, model))
                .orElse(List.of());
        if (overwritten.isEmpty() && guesses.isEmpty()) {
            return Stream.empty();
        }
        Claims before = part.map(Candidate.Part::before)
                .or(() -> write.targets().find(target).map(TargetView::snapshot))
                .map(claims::of)
                .orElse(Claims.NONE);
        Claims after = rendered.map(ClaimChanges::claims).orElse(before);
        List<Overrides.Entry> open = overrides.allowingWrites(target);
        Predicate<Claim> isProtected =
                claim -> Overrides.covering(open, claim.node().path()).isEmpty();
        List<Hit> guessed = guesses.stream()
                .map(path -> CanonicalPaths.of(write.model(target).orElseThrow(), path, null))
                .flatMap(path -> after.within(path)
                        .filter(claim -> before.winner(claim.node()) != null)
                        .filter(isProtected)
                        .limit(1)
                        .map(claim -> new Hit(target, path, claim)))
                .toList();
        PolicyDecision reader = authorizer.decide(write.command().principal(), Action.READ, target);
        return guessed.isEmpty()
                ? overwritten.stream()
                        .filter(isProtected)
                        .map(claim ->
                                new Hit(target, readable(reader, claim.node().path()), claim))
                : guessed.stream();
    }

    /** The nearest node at or above a path that the reader may know. */
    private static Path readable(PolicyDecision reader, Path path) {
        return path.isRoot() || reader.access(path) != PolicyDecision.Access.NONE
                ? path
                : readable(reader, path.parent());
    }

    private Verdict refuse(Write write, List<Hit> hits) {
        Hit first = hits.getFirst();
        // The server's own refusals are shown in a target's state, whose readers may not know the instance.
        String owner = write.source().is(Trait.PUBLIC_ERRORS)
                ? "a service instance"
                : first.claim().by().instance().describe(write.command().principal(), authorizer);
        return new Verdict.Deny(new ServiceOwnsException(new Failure.FailedPrecondition(
                owner + " owns "
                        + (first.path().equals(first.claim().node().path()) ? "" : "values in ") + first.path()
                        + " of target " + first.target()
                        + ": change the instance, or have an administrator override it for a time",
                hits.stream()
                        .map(hit -> new Failure.FailedPrecondition.Place(hit.target(), hit.path()))
                        .distinct()
                        .toList())));
    }
}
