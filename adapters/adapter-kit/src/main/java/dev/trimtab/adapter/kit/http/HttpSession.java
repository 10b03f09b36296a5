package dev.trimtab.adapter.kit.http;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.connections.proxy.Proxies;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Keeps one client for credentials that may change, and replaces it when they trust another CA. Thread-safe. */
public final class HttpSession implements AutoCloseable {
    private final HttpPatience patience;
    private final Proxies proxies;
    private @Nullable Client client;
    private boolean isClosed;

    /** What a client is made for. It takes a renewed client certificate by itself, for its next connection. */
    private record Trust(String authorities, boolean showsCertificate) {}

    private record Client(Trust trust, AtomicReference<Credentials> newest, JsonHttp http) {}

    public HttpSession(HttpPatience patience) {
        this(patience, Proxies.NONE);
    }

    public HttpSession(HttpPatience patience, Proxies proxies) {
        this.proxies = proxies;
        this.patience = patience;
    }

    /**
     * The client for one request. It has no login: send one that is made of the same credentials. The session closes it.
     *
     * @throws BackendRefusedException if a file cannot be used
     */
    public synchronized JsonHttp client(Credentials credentials) throws BackendException {
        if (isClosed) {
            throw new BackendUnavailableException("the adapter stops");
        }
        try {
            var trust = new Trust(credentials.text("ca.crt"), credentials.has("tls.crt"));
            if (client == null || !client.trust().equals(trust)) {
                var newest = new AtomicReference<>(credentials);
                var http = new JsonHttp(patience, Login.NONE, Authorities.renewing(newest::get), proxies);
                release();
                client = new Client(trust, newest, http);
            }
            client.newest().set(credentials);
            return client.http();
        } catch (CredentialsException e) {
            throw new BackendRefusedException(e.getMessage());
        }
    }

    private void release() {
        if (client != null) {
            client.http().close();
        }
    }

    /** Breaks off what runs. */
    @Override
    public synchronized void close() {
        isClosed = true;
        release();
    }
}
