package dev.trimtab.core.transaction;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.Examination;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.NamedObjects;
import dev.trimtab.core.log.Base;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Refuses one command unless it allows its destructive effects. A builder asks {@link #admit}. If the candidate may have effects, the command's
 * own thread calls {@link #examine}, which may wait for adapters, and the command is built again. Source: ADR 168.
 */
final class ConsentCheck implements Examination {
    private final DestructiveEffects effects;
    private final EffectOwners owners;
    private final Command command;
    private final Map<TargetId, List<DestructiveEffect>> removals;
    private volatile @Nullable Found found;

    /** The effects of a candidate, with the configurations that it was built on. */
    private record Found(Map<TargetId, Base> bases, ImmutableListMultimap<TargetId, DestructiveEffect> effects) {
        boolean isOf(TargetId target, Candidate.Part part) {
            return part.baseSnapshot().base().equals(bases.get(target));
        }

        List<DestructiveEffect> at(TargetId target) {
            return effects.get(target);
        }

        boolean isUnknownAt(TargetId target) {
            return at(target).stream().anyMatch(one -> one.kind() == DestructiveEffect.Kind.UNKNOWN);
        }
    }

    ConsentCheck(EffectOwners owners, Command command) {
        this.effects = owners.effects();
        this.owners = owners;
        this.command = command;
        this.removals = effects.ofPossibleRemovals(command);
    }

    @Override
    public Optional<Map<TargetId, Lineage>> admit(Candidate candidate, Source source) {
        Found known = found;
        Map<TargetId, Lineage> lineages = new HashMap<>();
        for (Map.Entry<TargetId, Candidate.Part> entry : candidate.parts().entrySet()) {
            TargetId target = entry.getKey();
            Candidate.Part part = entry.getValue();
            boolean isDelivered = !target.equals(TargetId.SYSTEM) && effects.hasBackends(target);
            boolean isSuspension = effects.onlySuspends(command, part);
            if (!source.mustPass(Check.EFFECTS) || isSuspension) {
                Lineage own = command.lineageAt(target);
                if (isDelivered && own.importedFrom() == null) {
                    // A colleague's edit of the card does not keep its suspension from a device.
                    Consent consent = command.terms()
                            .consent()
                            .and(isSuspension ? Consent.of(DestructiveEffect.Kind.OVERWRITE) : Consent.NONE);
                    lineages.put(target, own.with(consent, false).with(Lineage.Mark.EXEMPT, true));
                }
                continue;
            }
            boolean isExamined = known != null && known.isOf(target, part);
            boolean needsBackends = effects.arePossibleAtBackends(command, part);
            if ((known == null && needsBackends) || (!isExamined && lacksConsentOfFeatures(part))) {
                return Optional.empty();
            }
            // Asking again after each concurrent commit could go on for ever, so delivery asks instead.
            boolean isOpen = (isDelivered && part.migrated().isPresent())
                    || (needsBackends
                            ? !isExamined || (known != null && known.isUnknownAt(target))
                            : effects.hasUnknownBackend(target));
            if (!target.equals(TargetId.SYSTEM)
                    && (isOpen || needsBackends || !command.terms().consent().isNone())) {
                lineages.put(
                        target,
                        bound(
                                candidate,
                                part,
                                known != null && isExamined && !isOpen ? known.at(target) : List.of(),
                                isOpen));
            }
        }
        return Optional.of(lineages);
    }

    private boolean lacksConsentOfFeatures(Candidate.Part part) {
        List<DestructiveEffect> own = effects.ofFeatures(command, part);
        return !command.terms().consent().lackingFor(own).isEmpty()
                || (!own.isEmpty()
                        && !owners.reads(command.principal(), part.tree().target(), part.edits()));
    }

    /** Returns the lineage of a part, with the consent that counts there. It is bound to the objects of the part's effects. */
    private Lineage bound(Candidate candidate, Candidate.Part part, List<DestructiveEffect> own, boolean isOpen) {
        TargetId target = part.tree().target();
        Consent consent = command.terms().consent();
        if (!own.isEmpty()) {
            consent = consent.and(Consent.to(own)); // each has been accepted, by the author or by its owner
        } else if ((isOpen || !consent.isNone()) && !owners.reads(command.principal(), target, part.edits())) {
            consent = owners.ofOwners(
                    command.principal(), Maps.transformValues(candidate.parts(), Candidate.Part::change));
        }
        boolean isEntitled = consent.allows(DestructiveEffect.Kind.TAKE_OVER)
                && owners.mayTakeOver(
                        command.principal(),
                        target,
                        part.edits().stream().map(Edit::path).toList());
        return command.lineageAt(target)
                .with(consent, isOpen)
                .with(Lineage.Mark.ENTITLED, isEntitled)
                .naming(own.isEmpty() ? NamedObjects.NONE : NamedObjects.of(consent, own));
    }

    /** Refuses the parts of a candidate if they have an effect that nobody has allowed. */
    void examine(Map<TargetId, Candidate.Part> parts) {
        List<DestructiveEffect> all = effects.of(command, parts, removals);
        owners.require(
                command.principal(),
                command.terms().consent(),
                all.stream()
                        .filter(one -> !parts.containsKey(one.target())
                                || !effects.onlySuspends(command, parts.get(one.target())))
                        .toList(),
                Maps.transformValues(parts, Candidate.Part::change));
        found = new Found(
                Map.copyOf(
                        Maps.transformValues(parts, part -> part.baseSnapshot().base())),
                Multimaps.index(all, DestructiveEffect::target));
    }

    /** Returns the effects of the final candidate. It asks the adapters again only if another change came in between. */
    List<DestructiveEffect> effectsOf(Map<TargetId, Candidate.Part> parts) {
        Found known = found;
        return known != null && parts.entrySet().stream().allMatch(part -> known.isOf(part.getKey(), part.getValue()))
                ? known.effects().values().asList()
                : effects.of(command, parts, removals);
    }
}
