package dev.trimtab.southbound.netconf.session;

import static java.util.Objects.requireNonNull;

import dev.trimtab.connections.Credentials;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.sshd.client.ClientBuilder;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.channel.ChannelSubsystem;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.NamedResource;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.SshException;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.util.security.SecurityUtils;
import org.apache.sshd.core.CoreModuleProperties;

/** The SSH setup and login, which are the same whichever side opens the connection. */
final class SshClients {
    private static final String KEY = "ssh-privatekey";

    /** This key exchange costs up to a second for each session, so it is the last choice. ML-KEM is then the first, and curve25519 follows. */
    private static final String SLOW_KEY_EXCHANGE = "sntrup761";

    /** Some devices send a whole reply without waiting for the window. A connection buffers up to this much while its reader lags. */
    private static final long WINDOW_BYTES = 2 << 20;

    private SshClients() {}

    /** A client that is not started, and has no key verifier yet. It takes no host certificates. */
    static SshClient create() {
        SshClient client = SshClient.setUpDefaultClient();
        client.setSignatureFactories(client.getSignatureFactories().stream()
                .filter(algorithm -> !algorithm.getName().contains("-cert-"))
                .toList());
        client.setKeyExchangeFactories(client.getKeyExchangeFactories().stream()
                .sorted(Comparator.comparing(exchange -> exchange.getName().startsWith(SLOW_KEY_EXCHANGE)))
                .toList());
        client.setSessionFactory(new PreambleSession.Factory(client));
        client.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
        client.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
        CoreModuleProperties.NIO_WORKERS.set(client, 2);
        CoreModuleProperties.TCP_NODELAY.set(client, true);
        CoreModuleProperties.IDLE_TIMEOUT.set(client, Duration.ZERO);
        CoreModuleProperties.WINDOW_SIZE.set(client, WINDOW_BYTES);
        CoreModuleProperties.NIO2_READ_BUFFER_SIZE.set(client, 8 << 10);
        CoreModuleProperties.PASSWORD_PROMPTS.set(client, 1);
        CoreModuleProperties.PREFERRED_AUTHS.set(client, "publickey,password,keyboard-interactive");
        return client;
    }

    @SuppressWarnings("deprecation") // only where the operator allows it, and as the last choice
    static void addSha1(Session session) {
        session.setKeyExchangeFactories(Stream.concat(
                        session.getKeyExchangeFactories().stream(),
                        Stream.of(BuiltinDHFactories.dhg14, BuiltinDHFactories.dhgex)
                                .map(ClientBuilder.DH2KEX))
                .toList());
    }

    static void logIn(ClientSession session, Credentials credentials, Duration timeout) throws IOException {
        String password = credentials.text("password");
        if (password.isEmpty() && !credentials.has(KEY)) {
            throw credentials.problem("SSH needs the file password or " + KEY);
        }
        if (credentials.has(KEY)) {
            keys(credentials).forEach(session::addPublicKeyIdentity);
        }
        if (!password.isEmpty()) {
            session.addPasswordIdentity(password);
            session.setUserInteraction(new PasswordPrompt(password));
        }
        try {
            session.auth().verify(timeout);
        } catch (SshException e) {
            throw e.getDisconnectCode() == SshConstants.SSH2_DISCONNECT_NO_MORE_AUTH_METHODS_AVAILABLE
                    ? new LoginRefusedException("it refuses the login of the credentials '" + credentials.name() + "'")
                    : new IOException("the login got no answer", e);
        }
    }

    private static Iterable<KeyPair> keys(Credentials credentials) {
        var text = new ByteArrayInputStream(credentials.require(KEY).bytes());
        try {
            return requireNonNull(SecurityUtils.loadKeyPairIdentities(null, NamedResource.ofName(KEY), text, null));
        } catch (IOException
                | GeneralSecurityException
                | RuntimeException _) { // the exception's message may quote the key
            throw credentials.problem(KEY + " is no private key without a passphrase");
        }
    }

    /** Opens a channel. Closing it leaves the connection open. */
    static Transport subsystem(ClientSession session, String name, Duration timeout, String mark) throws IOException {
        ChannelSubsystem channel = session.createSubsystemChannel(name);
        channel.setErr(OutputStream.nullOutputStream());
        try {
            channel.open().verify(timeout);
        } catch (IOException e) {
            channel.close(false);
            throw new IOException("it accepts the login, but does not start NETCONF", e);
        }
        var closed = new CompletableFuture<Boolean>();
        channel.addCloseFutureListener(_ -> closed.complete(true));
        var _ = closed.thenRun(() -> Thread.startVirtualThread(() -> channel.close(false)));
        return new Transport(
                channel.getInvertedOut(),
                channel.getInvertedIn(),
                closed,
                KeyUtils.getFingerPrint(session.getServerKey()) + mark,
                session.getUsername());
    }
}
