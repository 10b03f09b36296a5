package dev.trimtab.api.rest;

import dev.trimtab.access.identity.Credentials;
import dev.trimtab.api.rest.http.HttpsCertificate;
import dev.trimtab.api.rest.http.RestSettings;
import java.util.EnumSet;
import java.util.Optional;
import org.eclipse.jetty.alpn.server.ALPNServerConnectionFactory;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.http.UriCompliance.Violation;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;

/** How Jetty listens for REST, on a single node and on a node of a cluster. */
final class RestConnectors {
    /** A node adds headers to what it forwards. */
    static final int FORWARDED_HEADER_BYTES_MAX = Credentials.HEADER_BYTES_MAX + (8 << 10);

    /** Less than the headers may have, because answers repeat a URL in theirs. */
    private static final int URL_CHARACTERS_MAX = 8 << 10;

    private RestConnectors() {}

    /**
     * Lets percent-encoded slashes, dots and the like through, which are part of keys here. Jetty refuses them because whoever
     * decodes twice is misled; here the URL is split first and decoded once, see {@link dev.trimtab.api.rest.http.Urls}.
     */
    static HttpConfiguration configure(HttpConfiguration http) {
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(Credentials.HEADER_BYTES_MAX);
        http.addCustomizer((request, _) -> {
            if (String.valueOf(request.getHttpURI().getPathQuery()).length() > URL_CHARACTERS_MAX) {
                throw new HttpException.RuntimeException(HttpStatus.URI_TOO_LONG_414);
            }
            return request;
        });
        http.setUriCompliance(UriCompliance.from(EnumSet.of(
                Violation.AMBIGUOUS_PATH_SEPARATOR,
                Violation.AMBIGUOUS_PATH_ENCODING,
                Violation.AMBIGUOUS_PATH_SEGMENT,
                Violation.AMBIGUOUS_PATH_PARAMETER,
                Violation.AMBIGUOUS_EMPTY_SEGMENT,
                Violation.SUSPICIOUS_PATH_CHARACTERS)));
        return http;
    }

    /** The public port: HTTP/1.1, and with a certificate also HTTP/2. */
    static ServerConnector forClients(
            Server server, HttpConfiguration http, RestSettings settings, Optional<HttpsCertificate> certificate) {
        certificate.ifPresent(_ -> http.addCustomizer(new SecureRequestCustomizer(false)));
        ServerConnector connector = certificate
                .map(tls -> new ServerConnector(
                        server,
                        tls.jetty(),
                        new ALPNServerConnectionFactory(),
                        new HTTP2ServerConnectionFactory(http),
                        new HttpConnectionFactory(http)))
                .orElseGet(() -> new ServerConnector(server, new HttpConnectionFactory(http)));
        connector.setHost(settings.host());
        connector.setPort(settings.port());
        return connector;
    }
}
