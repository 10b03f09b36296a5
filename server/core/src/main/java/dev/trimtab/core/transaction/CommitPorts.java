package dev.trimtab.core.transaction;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.StopValue;
import dev.trimtab.core.candidate.Renderer;
import java.util.List;
import java.util.Optional;

/** The implementations of the ports that a change passes. */
public record CommitPorts(
        List<AdmissionCheck> checks,
        List<StopValue> stops,
        Optional<Renderer> renderer,
        Optional<EffectSource> effects,
        List<CommitObserver> observers) {
    public static CommitPorts of(Renderer renderer) {
        return new CommitPorts(List.of(), List.of(), Optional.of(renderer), Optional.empty(), List.of());
    }

    public static CommitPorts of(EffectSource effects) {
        return new CommitPorts(List.of(), List.of(), Optional.empty(), Optional.of(effects), List.of());
    }
}
