package dev.trimtab.connections.proxy;

import java.io.IOException;

/** There is no connection through a proxy. The message names the proxy. */
public final class ProxyException extends IOException {
    /** In the message if the proxy works, and the system behind it does not. */
    public static final String NO_DESTINATION = "answers, but cannot reach";

    public ProxyException(String proxy, String problem) {
        super("the proxy " + proxy + " " + problem);
    }
}
