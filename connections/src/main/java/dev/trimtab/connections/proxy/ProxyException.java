package dev.trimtab.connections.proxy;

import java.io.IOException;

/** There is no connection through a proxy. The message names the proxy. */
public final class ProxyException extends IOException {
    public ProxyException(String proxy, String problem) {
        super("the proxy " + proxy + " " + problem);
    }
}
