package dev.trimtab.app.start;

import dev.trimtab.connections.CredentialFile;
import dev.trimtab.connections.proxy.NoProxy;
import dev.trimtab.connections.proxy.OutboundProxy;
import dev.trimtab.core.runtime.StartException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads the settings of the company's proxy. */
final class ProxyOptions {
    private ProxyOptions() {}

    static Optional<OutboundProxy.Settings> read(ServerConfig.Settings settings) {
        String url = settings.optional("outbound-proxy");
        Optional<Path> login = settings.file("outbound-proxy-login");
        String exceptions = settings.optional("outbound-no-proxy");
        if (url == null) {
            if (login.isPresent() || exceptions != null) {
                throw new StartException("setting outbound-proxy is missing, and its login and exceptions need it");
            }
            return Optional.empty();
        }
        if (url.contains("@")) { // the text is not shown: it may have a password
            throw new StartException(
                    "setting outbound-proxy has a login; put that into a file, and name it in outbound-proxy-login");
        }
        if (!url.matches("(http|socks5)://[^/?#]{1,260}/?")) {
            throw new StartException("setting outbound-proxy must be http://HOST:PORT or socks5://HOST:PORT");
        }
        NoProxy noProxy = checked("outbound-no-proxy", () -> new NoProxy(Objects.requireNonNullElse(exceptions, "")));
        var proxy = new OutboundProxy.Settings(
                checked("outbound-proxy", () -> URI.create(url)),
                login.<Supplier<String>>map(
                        file -> () -> CredentialFile.read(file).line()),
                noProxy);
        var _ = checked("outbound-proxy", proxy::server);
        return Optional.of(proxy);
    }

    private static <T> T checked(String key, Supplier<T> value) {
        try {
            return value.get();
        } catch (IllegalArgumentException e) {
            throw new StartException("setting " + key + " is wrong: " + e.getMessage(), e);
        }
    }
}
