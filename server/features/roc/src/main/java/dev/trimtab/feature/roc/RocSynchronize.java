package dev.trimtab.feature.roc;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.contract.roc.AetherSynchronizationDto;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.service.BackendCorrections;
import dev.trimtab.southbound.service.BackendService;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code POST /sdcore/synchronize/{service}}: gives the backends of the caller's enterprises their configuration again.
 *
 * <p>ROC takes the last segment for the host of its adapter. Here it is never an address: only configured backends are contacted.
 */
public record RocSynchronize(ReadService reads, Backends backends, BackendService backendService) {

    public AetherSynchronizationDto post(Call<?> call) {
        Principal principal = call.principal();
        List<TargetId> enterprises = reads.all(principal, Action.READ).stream()
                .filter(target -> target.model().id().name().equals("aether"))
                .map(target -> target.view().snapshot().target())
                .filter(target -> reads.mayChangeAll(principal, target))
                .toList();
        if (enterprises.isEmpty()) {
            throw new Failure.Denied(principal.subject() + " may not change all of any enterprise").asException();
        }
        List<TargetId> driven = enterprises.stream().filter(backends::drives).toList();
        if (driven.isEmpty()) {
            throw new Failure.FailedPrecondition("none of your enterprises has a backend").asException();
        }
        List<String> begun = new ArrayList<>();
        List<String> sentences = new ArrayList<>();
        for (TargetId target : driven) {
            var done = backendService.corrections().correct(principal, target, BackendCorrections.Request.OF_MANY);
            String skipped = BackendCorrections.skipped(target, done.holds());
            if (skipped.isEmpty()) {
                begun.add(target.value());
            } else {
                sentences.add(target + ": " + skipped);
            }
        }
        if (!begun.isEmpty()) {
            sentences.addFirst("synchronization has begun for " + String.join(", ", begun));
        }
        return new AetherSynchronizationDto(String.join(". ", sentences));
    }
}
