package dev.trimtab.southbound.netconf.session;

import static java.util.Objects.requireNonNull;

import dev.trimtab.connections.Credentials;
import dev.trimtab.core.target.ConnectionSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.PublicKey;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.kex.KexProposalOption;
import org.jspecify.annotations.Nullable;

/** The connections of one device that calls home: one that is logged in, and a newer one that is not yet. Thread-safe. */
final class Caller {
    /** After this, a connection that no session uses is closed. */
    private static final Executor AFTER_IDLE_TIME =
            CompletableFuture.delayedExecutor(2, TimeUnit.MINUTES, Thread::startVirtualThread);

    private final PublicKey key;
    private final AtomicReference<@Nullable ClientSession> waiting = new AtomicReference<>();
    private final Set<Transport> channels = ConcurrentHashMap.newKeySet();
    private volatile @Nullable ClientSession loggedIn;
    private volatile String address = "";
    private volatile Instant lastCall = Instant.EPOCH;
    private String login = "";

    Caller(PublicKey key) {
        this.key = key;
    }

    void called(ClientSession session) {
        address = ((InetSocketAddress) session.getRemoteAddress()).getAddress().getHostAddress();
        lastCall = Instant.now();
        close(waiting.getAndSet(session));
    }

    CallHome.Status status() {
        return new CallHome.Status(HostKey.of("call-home", key), address, lastCall, isConnected());
    }

    boolean isConnected() {
        return isOpen(waiting.get()) || isLoggedIn();
    }

    boolean isLoggedIn() {
        return isOpen(loggedIn);
    }

    /** Logs in on the newest call, if one waits. Only a successful login closes the connection before it. */
    synchronized void answer(ConnectionSettings settings, Credentials credentials) throws IOException {
        if (!KnownHosts.ofAnyHost(credentials).has(key)) {
            throw new IOException(
                    "its host key is not accepted yet. If it is the device's, store the credentials again with 'trimtab credentials set "
                            + credentials.name() + " ... --ssh-host " + KeyUtils.getFingerPrint(key) + "'");
        }
        ClientSession call = waiting.get();
        if (call == null || !call.isOpen()) {
            return;
        }
        if (call.getNegotiatedKexParameter(KexProposalOption.ALGORITHMS).endsWith("-sha1")
                && !requireNonNull(settings.netconf()).allowsSha1()) {
            throw new IOException(
                    "it has only SHA-1 key exchanges. The profile netconf-sha1, or the setting connection/netconf/sha1-key-exchange, allows them");
        }
        try {
            call.setUsername(credentials.require("username").token());
            SshClients.logIn(call, credentials, settings.connectTimeout());
        } catch (IOException e) {
            close(call);
            throw e;
        }
        ClientSession older = loggedIn;
        loggedIn = call;
        login = loginOf(credentials);
        waiting.compareAndSet(call, null);
        close(older);
    }

    /** Opens one more session on the newest connection. SSH cannot change the user of a connection. */
    synchronized Transport open(ConnectionSettings settings, Credentials credentials) throws IOException {
        answer(settings, credentials);
        ClientSession session = loggedIn;
        if (session == null || !session.isOpen()) {
            throw new IOException("its call has ended");
        }
        if (!login.equals(loginOf(credentials))) {
            close(session);
            throw new IOException("its call had another login and was closed; it has to call again");
        }
        Transport channel = SshClients.subsystem(
                session, requireNonNull(settings.netconf()).sshSubsystem(), settings.connectTimeout());
        channels.add(channel);
        var _ = channel.closed().thenRunAsync(() -> release(channel, session), AFTER_IDLE_TIME);
        return channel;
    }

    private synchronized void release(Transport channel, ClientSession session) {
        channels.remove(channel);
        if (channels.isEmpty()) {
            close(session);
        }
    }

    private static String loginOf(Credentials credentials) {
        return credentials.name() + "/" + credentials.text("username");
    }

    void hangUp() {
        close(waiting.get());
        close(loggedIn);
    }

    private static boolean isOpen(@Nullable ClientSession session) {
        return session != null && session.isOpen();
    }

    private static void close(@Nullable ClientSession session) {
        if (session != null) {
            session.close(true);
        }
    }
}
