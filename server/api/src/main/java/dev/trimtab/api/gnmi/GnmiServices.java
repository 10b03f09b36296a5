package dev.trimtab.api.gnmi;

import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.instruments.Instruments;
import dev.trimtab.queries.past.PastService;

/** The services that the gNMI edge asks. */
record GnmiServices(
        Models models,
        ReadService reads,
        Ownership ownership,
        PastService past,
        TransactionService transactions,
        ChangeService changes,
        RequestMemory memory,
        Supervisor supervisor,
        Instruments instruments) {
    static GnmiServices of(Platform core) {
        return new GnmiServices(
                core.kernel().models(),
                core.kernel().reads(),
                core.ownership(),
                core.past(),
                core.kernel().transactions(),
                core.changes(),
                core.base().memory(),
                core.base().supervisor(),
                core.base().instruments());
    }
}
