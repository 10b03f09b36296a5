package dev.trimtab.app;

import dev.trimtab.adapter.kit.BackendRefusedException;
import java.util.Optional;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.southbound.adapter.AdapterHost;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.core.feed.Targets;
import java.net.URI;
import dev.trimtab.model.TargetId;
/** Allows a site's Prometheus if its target's {@code adapter-access} lists it, also where the target has no adapter. */
record ListedSites(Targets targets, Proxies proxies) {
Optional<String> refusal(TargetId target, URI address) {
try {
AdapterHost.access(ConnectionProbe.listed(targets.require(TargetId.SYSTEM), target), CredentialSource.NONE, proxies).requireRoute(address);
return Optional.empty();
} catch (BackendRefusedException e) {
return Optional.of(e.reason());
}
}
}
