package dev.trimtab.feature.telemetry.dial;

import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.Optional;

/** Decides which addresses a target may name as a site's Prometheus. */
@FunctionalInterface
public interface SiteAccess {
    /** Why the address is not allowed; empty if it is. */
    Optional<String> refusal(TargetId target, URI address);
}
