package dev.trimtab.connections.proxy;

import java.net.URI;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The address of a system behind a named proxy: {@code http://via-berlin@10.0.0.5:5000}. Ledgers, allow-lists and messages have this form,
 * so they tell equal addresses at two sites apart.
 */
public final class ProxiedUri {
    private static final Pattern VIA = Pattern.compile("://via-([a-z0-9][a-z0-9.-]{0,62})@");
    private static final Pattern PROXIED = Pattern.compile("[A-Za-z+]+" + VIA);
    private static final Pattern BEFORE_HOST = Pattern.compile("://([^/?#]*@)?");

    private ProxiedUri() {}

    /** The address behind a proxy; as it is for null or an empty name. */
    public static URI of(URI address, @Nullable String proxy) {
        return URI.create(of(address.toString(), proxy));
    }

    /** The same for a text that may be no valid URI. */
    public static String of(String address, @Nullable String proxy) {
        return proxy == null || proxy.isEmpty()
                ? address
                : BEFORE_HOST.matcher(address).replaceFirst(Matcher.quoteReplacement("://" + prefix(proxy)));
    }

    /** The same, unless the address names a proxy itself, or its host is one of {@code noProxy}. */
    public static URI of(URI address, @Nullable String proxy, Collection<String> noProxy) {
        String host = new HostPort(String.valueOf(address.getHost()), 0).host();
        return proxy(address).isPresent() || noProxy.stream().anyMatch(host::equalsIgnoreCase)
                ? address
                : of(address, proxy);
    }

    public static boolean isName(String proxy) {
        return VIA.matcher("://" + prefix(proxy)).matches();
    }

    /** The text before the host of a system behind this proxy. */
    public static String prefix(String proxy) {
        return "via-" + proxy + "@";
    }

    /** Empty for a system that is reached directly. */
    public static Optional<String> proxy(URI address) {
        Matcher via = PROXIED.matcher(address.toString());
        return via.lookingAt() ? Optional.of(via.group(1)) : Optional.empty();
    }

    /** The proxy of the first such address in a message. */
    public static Optional<String> proxyIn(String message) {
        return VIA.matcher(message).results().findFirst().map(via -> via.group(1));
    }

    /** The address as the site knows it. Only for a client that gets its proxy in another way. */
    public static URI atSite(URI address) {
        return proxy(address).isEmpty()
                ? address
                : URI.create(VIA.matcher(address.toString()).replaceFirst("://"));
    }
}
