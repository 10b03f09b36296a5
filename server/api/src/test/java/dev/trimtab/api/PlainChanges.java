package dev.trimtab.api;

import dev.trimtab.changes.ChangeService;
import dev.trimtab.changes.view.DeviceViews;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.queries.past.PastService;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.southbound.control.Backends;
import java.util.Optional;

/** Makes the change service of a server that has no features. */
public final class PlainChanges {
    private PlainChanges() {}

    public static ChangeService of(Kernel kernel, Backends backends) {
        var sets = new ChangeSets(kernel.store(), kernel.transactions(), kernel.reads(), kernel.clock());
        return new ChangeService(
                new DeviceViews(kernel, new PastService(kernel.store(), kernel.models(), kernel.reads()), backends),
                sets,
                new ChangeRequests(kernel, sets, _ -> Optional.empty(), Audit.NONE),
                Optional::empty);
    }
}
