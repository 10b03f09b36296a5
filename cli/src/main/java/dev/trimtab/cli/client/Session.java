package dev.trimtab.cli.client;

import dev.trimtab.client.TlsFiles;
import java.net.URI;

/**
 * Who is logged in where.
 *
 * @param server base URL that the token is for
 * @param user for the person to see
 * @param token sent to that server and to no other
 * @param expires until when the token is good, as the server wrote it; empty when it did not say
 * @param tls how that server is reached
 */
public record Session(URI server, String user, String token, String expires, TlsFiles tls) {
    @Override
    public String toString() {
        return "Session[" + user + " at " + server + "]";
    }
}
