package dev.trimtab.southbound.gnmi;

import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.grpc.StatusReason;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Explains why there is no connection to a backend, and how to fix it. */
final class ConnectionProblem {
    private ConnectionProblem() {}

    /**
     * The explanation.
     *
     * @param pinCommand the command that pins the backend's certificate; empty without credentials
     */
    static String of(String address, ConnectionSettings settings, Status status, String pinCommand) {
        String place = address + ", port " + settings.port();
        Throwable cause = status.getCause();
        if (has(UnknownHostException.class, cause)) {
            return "the name " + address + " is not known";
        }
        if (has(NotSslRecordException.class, cause)) {
            return place + " does not speak TLS; if that is meant to be, set connection/tls to false";
        }
        if (has(DeviceTrust.NotPinnedException.class, cause)) {
            return place + " shows another certificate than the pinned one;" + " if it was renewed, pin it with "
                    + pinCommand;
        }
        if (has(CertificateExpiredException.class, cause)) {
            return place + " has a certificate that has expired";
        }
        if (has(CertificateNotYetValidException.class, cause)) {
            return place + " has a certificate that is not valid yet";
        }
        if (has(CertPathBuilderException.class, cause) || has(CertPathValidatorException.class, cause)) {
            return place + " has a certificate that is signed by nobody whom this server trusts;"
                    + " its authority belongs into the file ca.crt of connection/credentials, or pin it there"
                    + (pinCommand.isEmpty() ? "" : " with " + pinCommand);
        }
        if (has(CertificateException.class, cause)) {
            return place + " has a certificate for another name; if that is meant to be, set connection/tls-name";
        }
        if (has(SSLException.class, cause)) {
            return isTimeout(cause)
                    ? place + " takes the connection and then does not answer"
                    : place
                            + " ends the TLS handshake; it may want a certificate from this server, in connection/credentials";
        }
        if (has(ConnectException.class, cause)) {
            return isTimeout(cause)
                    ? place + " does not answer within "
                            + settings.connectTimeout().toSeconds() + " s"
                    : place + " takes no connections: nothing listens there, or the network is in the way";
        }
        if (has(Http2Exception.class, cause) && !settings.security().tls()) {
            return place + " does not answer in gNMI without TLS; it may want TLS, or speak NETCONF";
        }
        if (String.valueOf(status.getDescription()).contains("while performing TLS negotiation")) {
            return place
                    + " closes the connection instead of a TLS handshake; it may speak NETCONF, or gNMI without TLS";
        }
        return "no connection to " + place + ": " + StatusReason.of(status);
    }

    private static boolean isTimeout(@Nullable Throwable cause) {
        for (Throwable one = cause; one != null; one = one.getCause()) {
            if (String.valueOf(one.getMessage()).contains("timed out")) {
                return true;
            }
        }
        return false;
    }

    private static boolean has(Class<? extends Throwable> kind, @Nullable Throwable cause) {
        for (Throwable one = cause; one != null; one = one.getCause()) {
            if (kind.isInstance(one)) {
                return true;
            }
        }
        return false;
    }
}
