package dev.trimtab.southbound.gnmi;

import dev.trimtab.connections.CertificatePins;
import dev.trimtab.connections.Tls;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Judges a backend's certificate. One that is pinned, or is itself in {@code ca.crt}, needs no name. Any other needs the backend's name and
 * a trusted CA. The JDK's CA certificates count only without a pin and without {@code ca.crt}.
 */
final class DeviceTrust extends X509ExtendedTrustManager {
    private final Set<String> pins;
    private final Set<String> listed;
    private final Tls tls;
    private final Consumer<X509Certificate> onShown;

    /** The backend has a pin, and shows another certificate. */
    static final class NotPinnedException extends CertificateException {
        private static final long serialVersionUID = 1;

        NotPinnedException() {
            super("the certificate is not the pinned one");
        }
    }

    DeviceTrust(Tls tls, Set<String> pins, Consumer<X509Certificate> onShown) {
        this.tls = tls;
        this.pins = pins;
        this.listed = tls.trusted().stream().map(CertificatePins::fingerprint).collect(Collectors.toSet());
        this.onShown = onShown;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        onShown.accept(chain[0]);
        String shown = CertificatePins.fingerprint(chain[0]);
        if (pins.contains(shown) || listed.contains(shown)) {
            return;
        }
        if (!pins.isEmpty() && listed.isEmpty()) {
            throw new NotPinnedException();
        }
        var authorities = (X509ExtendedTrustManager) (listed.isEmpty() ? Tls.trustManagerOfJdk() : tls.trustManager());
        authorities.checkServerTrusted(chain, type, engine);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw unused();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw unused();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        throw unused();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw unused();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw unused();
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }

    private static CertificateException unused() {
        return new CertificateException("only the server of a gRPC channel can be checked");
    }
}
