package dev.trimtab.southbound.service;

import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.preview.BackendPreviews;

/** The users' operations on backends, with their rights. Every edge calls them. */
public record BackendService(
        BackendResults results,
        BackendPreviews previews,
        BackendDrift drift,
        BackendCorrections corrections,
        BackendImports imports,
        PriorImports priorImports) {
    public BackendService(Backends backends, ReadService reads, TransactionService transactions) {
        this(
                new BackendResults(backends, reads, transactions),
                new BackendPreviews(backends, reads),
                new BackendDrift(backends, reads),
                new BackendCorrections(backends, reads, transactions),
                new BackendImports(backends, reads, transactions),
                new PriorImports(backends, reads, transactions));
    }

    public boolean drives(TargetId target) {
        return results.backends().drives(target);
    }
}
