package dev.trimtab.southbound.netconf.session;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import dev.trimtab.connections.Credentials;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.NetconfSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.UnresolvedAddressException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.sshd.client.ClientBuilder;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.channel.ChannelSubsystem;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.client.session.ClientSession.ClientSessionEvent;
import org.apache.sshd.common.AttributeRepository;
import org.apache.sshd.common.NamedResource;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.SshException;
import org.apache.sshd.common.future.CancelOption;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionListener;
import org.apache.sshd.common.util.security.SecurityUtils;
import org.apache.sshd.core.CoreModuleProperties;
import org.jspecify.annotations.Nullable;

/**
 * Opens the subsystem {@code netconf} of SSH servers. It uses nothing of the user's own SSH setup, and logs in only to a host whose key the
 * same credentials pin. All connections share its few threads. Thread-safe.
 */
public final class SshDialer implements AutoCloseable {
    private static final String KEY = "ssh-privatekey";
    private static final AttributeRepository.AttributeKey<Contact> CONTACT = new AttributeRepository.AttributeKey<>();

    /** A connection keeps a buffer of up to this size. */
    private static final long WINDOW_BYTES = 64 << 10;

    private final SshClient client = SshClient.setUpDefaultClient();
    private final Set<Transport> open = ConcurrentHashMap.newKeySet();

    /** What one connection accepts, and the key that the device presented. */
    private record Contact(KnownHosts pinned, boolean allowsSha1, AtomicReference<@Nullable PublicKey> shown) {
        Contact(KnownHosts pinned, boolean allowsSha1) {
            this(pinned, allowsSha1, new AtomicReference<>());
        }

        static Contact of(Session session) {
            return ((ClientSession) session).getConnectionContext().getAttribute(CONTACT);
        }
    }

    public SshDialer() {
        client.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
        client.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
        client.setServerKeyVerifier((session, _, key) -> {
            Contact.of(session).shown().set(key);
            return Contact.of(session).pinned().has(key);
        });
        client.addSessionListener(new SessionListener() {
            @Override
            public void sessionCreated(Session session) {
                preferPinned(session);
                if (Contact.of(session).allowsSha1()) {
                    addSha1(session);
                }
            }
        });
        CoreModuleProperties.NIO_WORKERS.set(client, 2);
        CoreModuleProperties.TCP_NODELAY.set(client, true);
        CoreModuleProperties.IDLE_TIMEOUT.set(client, Duration.ZERO);
        CoreModuleProperties.WINDOW_SIZE.set(client, WINDOW_BYTES);
        CoreModuleProperties.NIO2_READ_BUFFER_SIZE.set(client, 8 << 10);
        CoreModuleProperties.PASSWORD_PROMPTS.set(client, 1);
        CoreModuleProperties.PREFERRED_AUTHS.set(client, "publickey,password,keyboard-interactive");
        client.start();
    }

    /** A host with several keys has to show one that is pinned. */
    private static void preferPinned(Session session) {
        KnownHosts pinned = Contact.of(session).pinned();
        session.setSignatureFactories(session.getSignatureFactories().stream()
                .filter(algorithm -> !algorithm.getName().contains("-cert-"))
                .sorted(Comparator.comparing(algorithm -> !pinned.signsWith(algorithm.getName())))
                .toList());
    }

    @SuppressWarnings("deprecation") // only where the operator allows it, and as the last choice
    private static void addSha1(Session session) {
        session.setKeyExchangeFactories(Stream.concat(
                        session.getKeyExchangeFactories().stream(),
                        Stream.of(BuiltinDHFactories.dhg14, BuiltinDHFactories.dhgex)
                                .map(ClientBuilder.DH2KEX))
                .toList());
    }

    /** Asks a host for its key, and does not log in. So SHA-1 may be used: nothing secret is sent, and a person compares the key. */
    public HostKey hostKey(String address, int port, Duration timeout) throws IOException {
        var contact = new Contact(new KnownHosts(List.of()), true);
        connect("trimtab", address, port, timeout, contact).close(true);
        return HostKey.of(address, port, requireNonNull(contact.shown().get()));
    }

    /**
     * Logs in.
     *
     * @throws dev.trimtab.connections.CredentialsException if a file is missing or wrong
     */
    public Transport open(String address, ConnectionSettings settings, Credentials credentials) throws IOException {
        int port = settings.port();
        Duration timeout = settings.connectTimeout();
        NetconfSettings netconf = requireNonNull(settings.netconf());
        var contact = new Contact(KnownHosts.of(credentials, address, port), netconf.allowsSha1());
        ClientSession session = connect(credentials.require("username").token(), address, port, timeout, contact);
        try {
            PublicKey shown = requireNonNull(contact.shown().get());
            if (!contact.pinned().has(shown)) {
                throw notPinned(address, port, shown, contact.pinned(), credentials.name());
            }
            logIn(session, credentials, timeout);
            return subsystem(session, netconf.sshSubsystem(), timeout);
        } catch (IOException | RuntimeException e) {
            session.close(true);
            throw e;
        }
    }

    private static IOException notPinned(String address, int port, PublicKey shown, KnownHosts pinned, String name) {
        HostKey key = HostKey.of(address, port, shown);
        return new IOException("its host key " + (pinned.keys().isEmpty() ? "is not accepted yet" : "has changed")
                + ": it shows " + key.type() + " " + key.fingerprint()
                + ". If that is the device's, pin it in known_hosts of the credentials: store them again with 'trimtab credentials set "
                + name
                + " ... --ssh-host " + (address.contains(":") ? "[" + address + "]" : address) + ":" + port + "'");
    }

    /** Returns when the host has shown its key. */
    private ClientSession connect(String user, String address, int port, Duration timeout, Contact contact)
            throws IOException {
        ClientSession session;
        try {
            session = client.connect(user, address, port, AttributeRepository.ofKeyValuePair(CONTACT, contact))
                    .verify(timeout, CancelOption.CANCEL_ON_TIMEOUT, CancelOption.CANCEL_ON_INTERRUPT)
                    .getSession();
        } catch (IOException | UnresolvedAddressException e) {
            throw new IOException(
                    switch (Throwables.getRootCause(e)) {
                        case UnresolvedAddressException _ -> "the name is not known";
                        case TimeoutException _ -> "no connection within " + timeout.toSeconds() + " s";
                        case Throwable cause -> "no connection: " + cause.getMessage();
                    },
                    e);
        }
        var events = session.waitFor(EnumSet.of(ClientSessionEvent.WAIT_AUTH, ClientSessionEvent.CLOSED), timeout);
        if (contact.shown().get() == null) {
            boolean isSsh = session.getServerVersion() != null;
            boolean isSlow = isSsh && !events.contains(ClientSessionEvent.CLOSED);
            session.close(true);
            if (isSlow) {
                throw new IOException("no SSH key exchange within " + timeout.toSeconds() + " s");
            }
            throw new IOException(
                    isSsh
                            ? "the SSH key exchange failed; the device may have only outdated algorithms. The profile netconf-sha1, or the setting connection/netconf/sha1-key-exchange, allows SHA-1"
                            : "it does not answer in SSH");
        }
        return session;
    }

    private static void logIn(ClientSession session, Credentials credentials, Duration timeout) throws IOException {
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
        } catch (IOException | GeneralSecurityException | RuntimeException _) { // its message may quote the key
            throw credentials.problem(KEY + " is no private key without a passphrase");
        }
    }

    private Transport subsystem(ClientSession session, String name, Duration timeout) throws IOException {
        ChannelSubsystem channel = session.createSubsystemChannel(name);
        channel.setErr(OutputStream.nullOutputStream());
        try {
            channel.open().verify(timeout);
        } catch (IOException e) {
            throw new IOException("it accepts the login, but does not start NETCONF", e);
        }
        var closed = new CompletableFuture<Boolean>();
        channel.addCloseFutureListener(_ -> closed.complete(true));
        var transport = new Transport(channel.getInvertedOut(), channel.getInvertedIn(), closed);
        open.add(transport);
        var _ = closed.thenRun(() -> {
            open.remove(transport);
            Thread.startVirtualThread(() -> session.close(true));
        });
        return transport;
    }

    /** Gives sessions a moment to send {@code close-session}. */
    @Override
    public void close() {
        CompletableFuture.allOf(open.stream().map(Transport::closed).toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> true)
                .completeOnTimeout(false, NetconfSession.CLOSE_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        client.stop();
    }
}
