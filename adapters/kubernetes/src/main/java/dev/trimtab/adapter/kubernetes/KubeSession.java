package dev.trimtab.adapter.kubernetes;

import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.net.URI;
import java.net.URISyntaxException;
import org.jspecify.annotations.Nullable;

/** Keeps one client, and replaces it when the address or the credentials' files change. Thread-safe. */
public final class KubeSession implements AutoCloseable {
    private final Access access;
    private @Nullable KubeClient client;

    public KubeSession(Access access) {
        this.access = access;
    }

    /** Checks the allow-lists and reads the files at each call; see {@link KubeConnection#of}. The session closes the client. */
    public synchronized KubeClient client(@Nullable String server, @Nullable String credentials, @Nullable String proxy)
            throws BackendRefusedException {
        KubeConnection connection = KubeConnection.of(access, server == null ? null : uri(server), credentials, proxy);
        if (client == null || !client.connection().equals(connection)) {
            close();
            client = new KubeClient(connection);
        }
        return client;
    }

    private static URI uri(String server) throws BackendRefusedException {
        try {
            return new URI(server).parseServerAuthority();
        } catch (URISyntaxException e) {
            throw new BackendRefusedException("'" + server + "' is no URL: " + e.getReason());
        }
    }

    @Override
    public synchronized void close() {
        if (client != null) {
            client.close();
            client = null;
        }
    }
}
