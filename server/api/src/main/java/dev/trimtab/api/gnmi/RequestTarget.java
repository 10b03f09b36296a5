package dev.trimtab.api.gnmi;

import dev.trimtab.core.feed.Targets;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import java.util.function.Supplier;

/**
 * The one target that a request is for.
 *
 * @param bySetting whether the request names none, and the server's settings do
 */
record RequestTarget(TargetId id, boolean bySetting) {

    /** Runs a call; if it finds no such target, the failure says where the name comes from that the request does not have. */
    <T> T explain(Supplier<T> call) {
        try {
            return call.get();
        } catch (FailureException e) {
            if (bySetting && e.failure().equals(Targets.notFound(id).failure())) {
                throw new Failure.NotFound("the request names no target, and the setting gnmi-target names " + id
                                + ", which does not exist")
                        .asException();
            }
            throw e;
        }
    }
}
