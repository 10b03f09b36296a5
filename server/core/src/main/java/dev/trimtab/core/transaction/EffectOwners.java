package dev.trimtab.core.transaction;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.BlockedException;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.ConsentRequiredException;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.DestructiveEffect.Kind;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides who may accept a destructive effect. The author of a change accepts those that they may read. Any other needs the standing consent
 * of its owner, and a take-over also needs a right. Thread-safe. Source: ADR 239.
 */
record EffectOwners(
        DestructiveEffects effects, Targets targets, Authorizer authorizer, SystemSection<Map<String, Consent>> users) {
    private static final String HIDDEN = "has an effect of the kind %s at a place that you may not read";

    /**
     * Effects as the author of their change is told them.
     *
     * @param listed those that the author may read, and one of the kind {@code unknown} for each hidden kind that nobody has accepted
     * @param accepted says which hidden effects their owner has accepted
     * @param denial why no consent of the author would do
     */
    record Seen(List<DestructiveEffect> listed, List<String> accepted, Optional<FailureException> denial) {}

    Consent standing(Principal principal) {
        return users.in(targets).getOrDefault(principal.subject(), Consent.NONE);
    }

    /** The hidden effects that an administrator has accepted for a user, or for each target that the user's change is made at. */
    Consent ofOwners(Principal author, Map<TargetId, TargetChange> changes) {
        TargetSnapshot system = targets.require(TargetId.SYSTEM).snapshot();
        var catalog = new TargetCatalog(system.served());
        return changes.entrySet().stream()
                .filter(one -> !one.getValue().isOnlyRendered())
                .map(one -> Consent.parse(catalog.hiddenEffects(one.getKey(), system.root())))
                .reduce(Consent::within)
                .orElse(Consent.NONE)
                .and(standing(author));
    }

    /** Whether an author may read all that some edits change, and so could have been asked about their effects. */
    boolean reads(Principal author, TargetId target, List<Edit> edits) {
        return edits.stream().map(Edit::path).allMatch(effects.readable(author, target));
    }

    boolean mayTakeOver(Principal author, TargetId target, List<Path> places) {
        PolicyDecision right = authorizer.decide(author, Action.TAKE_OVER, target);
        return places.stream().allMatch(right::allows);
    }

    /** @param changes of the same command; one of its own targets stands in for a target that the author does not know */
    Seen seenBy(Principal author, List<DestructiveEffect> all, Map<TargetId, TargetChange> changes) {
        Map<TargetId, Predicate<Path>> readable = new HashMap<>();
        Set<DestructiveEffect> listed = new LinkedHashSet<>();
        Set<String> accepted = new LinkedHashSet<>();
        List<FailureException> denials = new ArrayList<>();
        Consent owners = all.isEmpty() ? Consent.NONE : ofOwners(author, changes);
        for (DestructiveEffect effect : all) {
            boolean isReadable = readable.computeIfAbsent(effect.target(), target -> effects.readable(author, target))
                    .test(effect.path());
            String hidden = HIDDEN.formatted(effect.kind());
            if (needsRight(effect) && !mayTakeOver(author, effect.target(), List.of(effect.path()))) {
                denials.add(new Failure.Denied("nothing is changed, because the change "
                                + (isReadable ? effect.text() : hidden) + ". That needs the right take-over, which "
                                + author.subject() + " lacks. Choose another name, or ask an administrator")
                        .asException());
            }
            if (isReadable) {
                listed.add(effect);
            } else if (!owners.allows(effect.kind())) {
                TargetId known = effects.known(author, effect.target(), changes);
                if (listed.add(new DestructiveEffect(
                        known, "", "", Kind.UNKNOWN, Path.ROOT, hidden + ", so its owner has to accept that"))) {
                    denials.add(unaccepted(effect, changes, known));
                }
            } else if (effect.kind() != Kind.UNKNOWN && effect.kind() != Kind.TAKE_OVER) {
                accepted.add("the change " + hidden + ". Its owner has accepted that");
            }
        }
        return new Seen(
                List.copyOf(listed), List.copyOf(accepted), denials.stream().findFirst());
    }

    private boolean needsRight(DestructiveEffect effect) {
        EffectSource backends = effects.source();
        return effect.kind() == Kind.TAKE_OVER
                && (backends == null || !backends.decidesTakeOvers(effect.target(), effect.backend()));
    }

    private static FailureException unaccepted(
            DestructiveEffect effect, Map<TargetId, TargetChange> changes, TargetId known) {
        TargetId own = changes.entrySet().stream()
                .filter(one -> !one.getValue().isOnlyRendered() && !one.getKey().equals(TargetId.SYSTEM))
                .map(Map.Entry::getKey)
                .sorted()
                .findFirst()
                .orElse(null);
        return new BlockedException(
                Check.EFFECTS,
                new Failure.FailedPrecondition("nothing is changed, because the change of " + (own == null ? known : own)
                        + " " + HIDDEN.formatted(effect.kind()) + ". Ask an administrator to make the change"
                        + (own == null
                                ? ""
                                : ", or to accept such effects: trimtab set -t system '" + TargetCatalog.entry(own)
                                        + "/" + TargetCatalog.HIDDEN_EFFECTS + "' --add " + effect.kind())));
    }

    /** Refuses effects that their author may not accept, and then those that the author has not accepted. */
    void require(Principal author, Consent given, List<DestructiveEffect> all, Map<TargetId, TargetChange> changes) {
        Seen seen = seenBy(author, all, changes);
        if (seen.denial().isPresent()) {
            throw seen.denial().get();
        }
        List<DestructiveEffect> lacking = given.and(standing(author)).lackingFor(seen.listed());
        if (!lacking.isEmpty()) {
            throw new ConsentRequiredException(lacking, given);
        }
    }
}
