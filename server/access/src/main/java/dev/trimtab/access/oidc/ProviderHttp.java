package dev.trimtab.access.oidc;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import dev.trimtab.connections.proxy.OutboundProxy;
import java.io.IOException;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/** Sends requests to the provider, within a time limit. Follows no redirects: requests carry secrets. */
final class ProviderHttp {
    private static final int CONNECT_MILLIS = 3_000;
    private static final int ANSWER_MILLIS = 5_000;

    private final Optional<SSLSocketFactory> tls;
    private final OutboundProxy proxy;

    ProviderHttp(Optional<SSLContext> tls, OutboundProxy proxy) {
        this.proxy = proxy;
        this.tls = tls.map(SSLContext::getSocketFactory);
    }

    HTTPResponse send(HTTPRequest request) throws IOException {
        request.setConnectTimeout(CONNECT_MILLIS);
        request.setReadTimeout(ANSWER_MILLIS);
        request.setFollowRedirects(false);
        tls.ifPresent(request::setSSLSocketFactory);
        proxy.select(request.getURL()).ifPresent(request::setProxy);
        return request.send();
    }
}
