package dev.trimtab.cli.client;

import dev.trimtab.client.TlsFiles;
import dev.trimtab.contract.identity.LoginDto;
import java.net.URI;
import java.time.Instant;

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
    /** The session at the same server after a login. */
    public Session with(String name, LoginDto login) {
        String end =
                login.expires().equals(Instant.EPOCH) ? "" : login.expires().toString();
        return new Session(server, name, login.tokenOr(""), end, tls);
    }

    @Override
    public String toString() {
        return "Session[" + user + " at " + server + "]";
    }
}
