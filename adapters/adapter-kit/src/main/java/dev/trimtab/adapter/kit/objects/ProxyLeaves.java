package dev.trimtab.adapter.kit.objects;

import dev.trimtab.connections.proxy.ProxiedUri;
import java.net.URI;

/**
 * The leaf {@code proxy} and the leaf-list {@code no-proxy} of a node such as a site.
 *
 * @param prefix their module and a colon, if RFC 7951 writes that
 */
public record ProxyLeaves(String prefix) {
    public static final ProxyLeaves AETHER_SITE = new ProxyLeaves("trimtab-aether:");

    /** The address of one of the site's systems, with the proxy that it is behind. The client must {@linkplain SharedClient#usesProxies use proxies}. */
    public URI route(ConfigNode site, URI address) {
        return site.optionalText(prefix + "proxy")
                .map(proxy -> ProxiedUri.of(address, proxy, site.texts(prefix + "no-proxy")))
                .orElse(address);
    }
}
