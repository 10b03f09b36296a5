package dev.trimtab.adapter.git;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.kex.KexProposalOption;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.command.AbstractCommandSupport;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.transport.PacketLineOut;
import org.eclipse.jgit.transport.PreReceiveHook;
import org.eclipse.jgit.transport.ReceivePack;
import org.eclipse.jgit.transport.RefAdvertiser.PacketLineOutRefAdvertiser;
import org.eclipse.jgit.transport.UploadPack;
import org.jspecify.annotations.Nullable;

/** Serves a repository on loopback over smart HTTP, HTTPS and SSH. */
final class GitServers implements AutoCloseable {
    /** That of the last login over SSH. */
    volatile String keyExchange = "";

    private static final char[] PASSWORD = "changeit".toCharArray();

    private final Repository repository;
    private final List<AutoCloseable> servers = new ArrayList<>();
    private volatile PreReceiveHook hook = PreReceiveHook.NULL;

    GitServers(Repository repository) {
        this.repository = repository;
    }

    void onPush(PreReceiveHook next) {
        hook = next;
    }

    /** The URL of a server that asks nobody to log in. */
    String http() throws IOException {
        return "http://127.0.0.1:" + start(HttpServer.create(loopback(), 0), null) + "/origin.git";
    }

    /** The URL of a server that wants this login. */
    String https(PrivateKey key, X509Certificate certificate, String login)
            throws IOException, GeneralSecurityException {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        keys.setKeyEntry("own", key, PASSWORD, new X509Certificate[] {certificate});
        var manager = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        manager.init(keys, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(manager.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(loopback(), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        return "https://localhost:"
                + start(server, "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)))
                + "/origin.git";
    }

    private int start(HttpServer server, @Nullable String authorization) {
        server.createContext("/origin.git/", exchange -> {
            try (exchange) {
                if (authorization == null
                        || authorization.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                    serve(exchange);
                } else {
                    exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"git\"");
                    exchange.sendResponseHeaders(401, -1);
                }
            }
        });
        server.createContext("/moved.git/", exchange -> {
            exchange.getResponseHeaders()
                    .add("Location", exchange.getRequestURI().toString().replace("moved", "origin"));
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });
        server.start();
        servers.add(() -> server.stop(0));
        return server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        boolean isPush = exchange.getRequestURI().toString().endsWith("git-receive-pack");
        boolean isAdvertisement = exchange.getRequestMethod().equals("GET");
        String service = isPush ? "git-receive-pack" : "git-upload-pack";
        exchange.getResponseHeaders()
                .add("Content-Type", "application/x-" + service + (isAdvertisement ? "-advertisement" : "-result"));
        exchange.sendResponseHeaders(200, 0);
        OutputStream out = exchange.getResponseBody();
        InputStream in = "gzip".equals(exchange.getRequestHeaders().getFirst("Content-Encoding"))
                ? new GZIPInputStream(exchange.getRequestBody())
                : exchange.getRequestBody();
        var lines = new PacketLineOut(out);
        if (isAdvertisement) {
            lines.writeString("# service=" + service + "\n");
            lines.end();
        }
        ReceivePack receive = receive();
        receive.setBiDirectionalPipe(false);
        try (var upload = new UploadPack(repository)) {
            upload.setBiDirectionalPipe(false);
            if (isAdvertisement && isPush) {
                receive.sendAdvertisedRefs(new PacketLineOutRefAdvertiser(lines));
            } else if (isAdvertisement) {
                upload.sendAdvertisedRefs(new PacketLineOutRefAdvertiser(lines));
            } else if (isPush) {
                receive.receive(in, out, null);
            } else {
                upload.upload(in, out, null);
            }
        }
    }

    private ReceivePack receive() {
        var receive = new ReceivePack(repository);
        receive.setCheckReceivedObjects(true);
        receive.setPreReceiveHook(hook);
        return receive;
    }

    /** The port of a server that lets in the owner of this key. */
    int ssh(KeyPair host, PublicKey user) throws IOException {
        SshServer server = SshServer.setUpDefaultServer();
        server.setHost("127.0.0.1");
        server.setKeyPairProvider(KeyPairProvider.wrap(host));
        server.setPublickeyAuthenticator((_, key, session) -> {
            keyExchange = session.getNegotiatedKexParameter(KexProposalOption.ALGORITHMS);
            return KeyUtils.compareKeys(key, user);
        });
        server.setCommandFactory((_, command) -> new AbstractCommandSupport(command, null) {
            @Override
            public void run() {
                try (var upload = new UploadPack(repository)) {
                    if (command.startsWith("git-receive-pack")) {
                        receive().receive(getInputStream(), getOutputStream(), getErrorStream());
                    } else {
                        upload.upload(getInputStream(), getOutputStream(), getErrorStream());
                    }
                    onExit(0);
                } catch (IOException e) {
                    onExit(1);
                }
            }
        });
        server.start();
        servers.add(() -> server.stop(true));
        return server.getPort();
    }

    private static InetSocketAddress loopback() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    @Override
    public void close() {
        for (AutoCloseable server : servers) {
            try {
                server.close();
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        }
        servers.clear();
    }
}
