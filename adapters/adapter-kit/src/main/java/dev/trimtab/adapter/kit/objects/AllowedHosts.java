package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.Locale;
import java.util.Set;

/** Keeps the kit from calling a host that a target may not use. */
@FunctionalInterface
interface AllowedHosts {
    /** For an adapter in a process of its own, whose network is for its operator to restrict. */
    AllowedHosts ALL = (_, _) -> {};

    void require(TargetId target, URI endpoint) throws BackendException;

    /** Checks the endpoints that are URLs of HTTP or WebSocket. What other endpoints stand for, only their client knows. */
    static AllowedHosts of(AdapterContext context, SharedClient client) {
        Set<String> schemes = Set.of("http", "https", "ws", "wss");
        return (target, endpoint) -> {
            if (!schemes.contains(String.valueOf(endpoint.getScheme()).toLowerCase(Locale.ROOT))) {
                return;
            }
            if (client.usesProxies()) {
                context.access(target).requireRoute(endpoint);
            } else {
                context.access(target).requireHost(endpoint);
            }
        };
    }
}
