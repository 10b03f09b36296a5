package dev.trimtab.feature.telemetry.dial;

import java.util.Optional;
import java.net.URI;
import dev.trimtab.model.TargetId;
/** Decides which addresses a target may name as a site's Prometheus. */
@FunctionalInterface
public interface SiteAccess {
/** Why the address is not allowed; empty if it is. */
Optional<String> refusal(TargetId target, URI address);
}
