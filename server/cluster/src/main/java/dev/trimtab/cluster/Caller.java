package dev.trimtab.cluster;

import dev.trimtab.core.authz.Origin;
import dev.trimtab.core.authz.Principal;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Set;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;

/**
 * The sender of a command, by its certificate of the cluster.
 *
 * @param subject of the certificate
 * @param via the member that passed the command on, and on whose word subject and address rest; empty if none did
 */
record Caller(String subject, String address, String via) {
    /** On a command that is passed on: its first sender. */
    static final String HEADER = "Trimtab-Caller";

    /** This node acts by itself. */
    static final Caller SELF = new Caller("", "", "");

    private static final int TEXT_MAX = 256;

    Caller {
        subject = subject.substring(0, Math.min(subject.length(), TEXT_MAX));
        address = address.substring(0, Math.min(address.length(), TEXT_MAX));
    }

    static Caller of(Request request) {
        var session = (EndPoint.SslSessionData) request.getAttribute(EndPoint.SslSessionData.ATTRIBUTE);
        X509Certificate shown = session.peerCertificates()[0];
        var sender = new Caller(shown.getSubjectX500Principal().getName(), Request.getRemoteAddr(request), "");
        String[] first = String.valueOf(request.getHeaders().get(HEADER)).split(" ", -1);
        return first.length == 2
                ? new Caller(decode(first[0]), decode(first[1]), sender.subject + " at " + sender.address)
                : sender;
    }

    /** The value of {@link #HEADER}. */
    String header() {
        return URLEncoder.encode(subject, StandardCharsets.UTF_8) + " "
                + URLEncoder.encode(address, StandardCharsets.UTF_8);
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    Principal principal() {
        return equals(SELF)
                ? new Principal("", Set.of(), "machine")
                : new Principal(subject, Set.of(), "cluster certificate", new Origin("cluster", address));
    }
}
