package dev.trimtab.core.transaction;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.Answers;
import dev.trimtab.core.candidate.Mistakes;
import dev.trimtab.core.candidate.Previews;
import dev.trimtab.core.candidate.UnansweredException;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Notices;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Shows what commands would lead to, without the committer. Thread-safe. */
public final class PreviewService {
    private final Previews previews;
    private final RightsCheck rights;
    private final VisibleResults visible;
    private final DestructiveEffects effects;
    private final ChangeNotices notices;
    private final EffectOwners owners;
    private final EarlierCopies copies;
    private final int attemptsMax;

    PreviewService(
            Previews previews,
            RightsCheck rights,
            VisibleResults visible,
            ChangeNotices notices,
            EffectOwners owners,
            EarlierCopies copies,
            int attemptsMax) {
        this.previews = previews;
        this.rights = rights;
        this.visible = visible;
        this.effects = notices.effects();
        this.notices = notices;
        this.owners = owners;
        this.copies = copies;
        this.attemptsMax = attemptsMax;
    }

    /**
     * Previews a command, also if it is invalid or cannot be made as a whole. Works on the caller's thread, and nobody else
     * waits for it. Its records and the revisions that it expects are not looked at.
     *
     * @throws FailureException with {@code Malformed} if the command is too large
     */
    public Preview preview(Command command) {
        rights.checkBounds(command);
        Action right = rights.orProposal(command).right();
        return preview(command, mistakes -> rights.authorize(command, right, mistakes));
    }

    private Preview preview(Command command, Function<Mistakes, List<Operation>> allowedOperations) {
        Answers answers = Answers.none();
        for (int i = 0; i <= attemptsMax; i++) {
            Mistakes mistakes = Mistakes.tolerated(command);
            var allowed = new Command(command.principal(), allowedOperations.apply(mistakes), "", "", Map.of(), true);
            try {
                return visible.preview(command, allowed, previews.of(allowed, mistakes, answers));
            } catch (UnansweredException e) {
                answers = answers.with(e.questions());
            }
        }
        throw new Failure.Unavailable("the preview", Duration.ofSeconds(1)).asException();
    }

    /** The destructive effects of a valid preview, as far as a principal may know them. Asks the adapters. */
    public List<DestructiveEffect> effects(Principal principal, Preview preview) {
        return owners.seenBy(
                principal,
                Stream.concat(effects.of(preview).stream(), copies.of(principal, preview))
                        .toList(),
                preview.changes()).listed();
    }

    /** Returns the effects of somebody else's difference, which the principal has to judge and may not be allowed to make. */
    public List<DestructiveEffect> effects(Principal principal, Map<TargetId, TargetChange> changes) {
        return effects.arePossible(changes) ? effects(principal, preview(principal, changes)) : List.of();
    }

    /** The effects that the changes of a dry run have in addition, if they are to be timed or verified. Asks the devices. */
    public List<DestructiveEffect> ofPromisedUndo(
            Principal principal, Map<TargetId, TargetChange> changes, UnaryOperator<Lineage> promise) {
        return owners.seenBy(principal, effects.ofPromisedUndo(changes, promise), changes).listed();
    }

    /** Returns the effects at a target's backends of going from one configuration to another, neither of which is committed. */
    public List<DestructiveEffect> between(Principal principal, TargetSnapshot before, TargetSnapshot after) {
        EffectSource backends = effects.source();
        return backends == null
                ? List.of()
                : owners.seenBy(principal, backends.ofChange(before, after, Lineage.NONE), Map.of()).listed();
    }

    /** The notices of somebody else's difference, as a dry run would give them to the principal. */
    public Notices notices(Principal principal, Map<TargetId, TargetChange> changes) {
        return notices.arePossible(changes.keySet())
                ? notices.of(principal, preview(principal, changes))
                : Notices.NONE;
    }

    /** Somebody else's difference on the present configurations, as far as the principal may read it. */
    public Preview preview(Principal principal, Map<TargetId, TargetChange> changes) {
        var command = new Command(principal, DestructiveEffects.operations(changes));
        return preview(command, _ -> command.operations());
    }

    /** Whether a preview would still come to the same, as far as the configurations decide it. */
    public boolean isCurrent(Preview preview) {
        return previews.isCurrent(preview);
    }
}
