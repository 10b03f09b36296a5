package dev.trimtab.core.transaction;

import com.google.common.collect.Maps;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.Examination;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.ConsentRequiredException;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.log.Base;
import dev.trimtab.model.TargetId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Refuses one command unless it allows its destructive effects. A builder asks {@link #admit}. If the candidate may have effects, the command's
 * own thread calls {@link #examine}, which may wait for adapters, and the command is built again. Source: ADR 168.
 */
final class ConsentCheck implements Examination {
    private final DestructiveEffects effects;
    private final Command command;
    private final Map<TargetId, List<DestructiveEffect>> removals;
    private volatile @Nullable Found found;

    /** The effects of a candidate, with the configurations that it was built on. */
    private record Found(Map<TargetId, Base> bases, List<DestructiveEffect> effects) {
        boolean isOf(TargetId target, Candidate.Part part) {
            return part.baseSnapshot().base().equals(bases.get(target));
        }

        boolean isUnknownAt(TargetId target) {
            return effects.stream()
                    .anyMatch(one -> one.target().equals(target) && one.kind() == DestructiveEffect.Kind.UNKNOWN);
        }
    }

    ConsentCheck(DestructiveEffects effects, Command command) {
        this.effects = effects;
        this.command = command;
        this.removals = effects.ofPossibleRemovals(command);
    }

    @Override
    public Optional<Set<TargetId>> admit(Candidate candidate) {
        Found known = found;
        Set<TargetId> unexamined = new HashSet<>();
        for (Map.Entry<TargetId, Candidate.Part> entry : candidate.parts().entrySet()) {
            TargetId target = entry.getKey();
            Candidate.Part part = entry.getValue();
            if (effects.onlySuspends(command, part)) {
                continue;
            }
            boolean isExamined = known != null && known.isOf(target, part);
            boolean needsBackends = effects.arePossibleAtBackends(command, part);
            if ((known == null && needsBackends)
                    || (!isExamined
                            && !command.terms()
                                    .consent()
                                    .lackingFor(effects.ofFeatures(command, part))
                                    .isEmpty())) {
                return Optional.empty();
            }
            // Asking again after each concurrent commit could go on for ever, so delivery asks instead.
            if (!target.equals(TargetId.SYSTEM)
                    && (needsBackends
                            ? !isExamined || (known != null && known.isUnknownAt(target))
                            : effects.hasUnknownBackend(target))) {
                unexamined.add(target);
            }
        }
        return Optional.of(unexamined);
    }

    /** @throws ConsentRequiredException if the parts of a candidate have an effect that the command does not allow */
    void examine(Map<TargetId, Candidate.Part> parts) {
        List<DestructiveEffect> all = effects.of(command, parts, removals);
        List<DestructiveEffect> lacking = command.terms().consent().lackingFor(all).stream()
                .filter(one ->
                        !parts.containsKey(one.target()) || !effects.onlySuspends(command, parts.get(one.target())))
                .toList();
        if (!lacking.isEmpty()) {
            throw new ConsentRequiredException(
                    effects.seenBy(command.principal(), lacking, Maps.transformValues(parts, Candidate.Part::change)),
                    command.terms().consent());
        }
        found = new Found(
                Map.copyOf(
                        Maps.transformValues(parts, part -> part.baseSnapshot().base())),
                all);
    }

    /** Returns the effects of the final candidate. It asks the adapters again only if another change came in between. */
    List<DestructiveEffect> effectsOf(Map<TargetId, Candidate.Part> parts) {
        Found known = found;
        return known != null && parts.entrySet().stream().allMatch(part -> known.isOf(part.getKey(), part.getValue()))
                ? known.effects()
                : effects.of(command, parts, removals);
    }
}
