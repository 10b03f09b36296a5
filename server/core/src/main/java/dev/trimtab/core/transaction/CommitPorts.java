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
        List<CommitObserver> observers) {
    public static CommitPorts of(Renderer renderer) {
        return new CommitPorts(List.of(), List.of(), Optional.of(renderer), List.of());
    }
}
