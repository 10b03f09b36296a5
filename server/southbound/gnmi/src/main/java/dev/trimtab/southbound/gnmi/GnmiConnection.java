package dev.trimtab.southbound.gnmi;

import static java.util.Objects.requireNonNull;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.MoreExecutors;
import dev.trimtab.connections.Backoff;
import dev.trimtab.connections.Later;
import dev.trimtab.proto.gnmi.CapabilityRequest;
import dev.trimtab.proto.gnmi.CapabilityResponse;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a connection to one backend: tries its addresses in turn until one answers, and begins again when it is lost. Each time the
 * channel becomes ready is a new session.
 *
 * <p>Thread-safe.
 */
final class GnmiConnection implements AutoCloseable {
    /** The backoff between connection attempts. That of gRPC grows to two minutes, which would delay the reconnection to a backend that is back. */
    private static final Backoff RETRIES = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(5));

    final Throttling throttling = new Throttling();
    final RecentSets sets = new RecentSets();

    private final Dialer dialer;
    private final EngineRoute route;
    private final Runnable onSession;
    private @Nullable ManagedChannel channel;
    /** The channel to the engine of an adapter for entries, in the present session. */
    private @Nullable ManagedChannel engine;
    /** This channel carries what the backend reports. It is null while nobody subscribes. */
    private @Nullable ManagedChannel reports;
    /** The channel {@link #reports}, with the bounds on the size of answers. */
    private @Nullable Channel boundedReports;

    private int subscriptions;
    private String address = "";
    private long sessions;
    /** Tries since the last session. */
    private int tries;

    private boolean closed;
    private volatile long session;
    private volatile String problem = "";

    /** @param onSession called after each change of {@link #session} or {@link #problem} */
    GnmiConnection(Dialer dialer, EngineRoute route, Runnable onSession) {
        this.route = route;
        this.dialer = dialer;
        this.onSession = onSession;
    }

    long session() {
        return session;
    }

    /** Why there is no connection; empty while there is one, and before the first try has failed. */
    String problem() {
        return problem;
    }

    String login() throws BackendUnavailableException {
        try {
            return dialer.login();
        } catch (DialException e) {
            throw new BackendUnavailableException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the current channel. Without a connection, it returns a channel whose calls fail. */
    synchronized Channel channel() {
        if (engine != null) {
            return ClientInterceptors.intercept(engine, sets);
        }
        if (channel == null || route.isAdapter()) {
            throw Status.UNAVAILABLE.withDescription(problem).asRuntimeException();
        }
        return dialer.bounded(ClientInterceptors.intercept(channel, throttling, sets));
    }

    /** Whether the backend is an adapter for entries, as far as that is known. */
    boolean hasEngine() {
        return route.isAdapter();
    }

    /** Returns whether the backend is an adapter for entries. If so, the calls of this session go to its engine from now on. Blocks. */
    boolean findEngine() throws BackendUnavailableException {
        long asked;
        ManagedChannel network;
        synchronized (this) {
            if (engine != null) {
                return true;
            }
            asked = session;
            network = channel;
        }
        if (network == null || asked == 0) {
            throw new BackendUnavailableException(problem.isEmpty() ? "there is no connection" : problem);
        }
        Optional<ManagedChannel> opened = route.open(network);
        if (opened.isPresent() && !use(opened.get(), asked)) {
            opened.get().shutdownNow();
            throw new BackendUnavailableException(GnmiStatuses.ENDED);
        }
        opened.ifPresent(one -> followEngine(one, false));
        return opened.isPresent();
    }

    private synchronized boolean use(ManagedChannel opened, long asked) {
        engine = session == asked ? opened : engine;
        return session == asked;
    }

    /** An engine stops when its adapter has other functions. A new session then finds the next one. */
    private void followEngine(ManagedChannel opened, boolean wasReady) {
        ConnectivityState state = opened.getState(true);
        if (state == ConnectivityState.READY
                || (!wasReady && state != ConnectivityState.TRANSIENT_FAILURE && state != ConnectivityState.SHUTDOWN)) {
            opened.notifyWhenStateChanged(state, () -> followEngine(opened, state == ConnectivityState.READY));
        } else if (loseEngine(opened)) {
            failed("the adapter is being restarted");
            onSession.run();
        }
    }

    @SuppressWarnings("ReferenceEquality") // the end of an abandoned channel is ignored
    private synchronized boolean loseEngine(ManagedChannel opened) {
        return engine == opened && channel != null && enter(channel, false);
    }

    /**
     * Begins a call that streams.
     *
     * @param isWide whether it may stream more than the server can consume. It then has a second connection, because a full one would
     *     delay the responses to Sets
     */
    void report(boolean isWide, Consumer<Channel> call) {
        try {
            call.accept(isWide && !hasEngine() ? reports() : dialer.reporting(channel()));
        } catch (DialException e) {
            failed(String.valueOf(e.getMessage()));
        }
    }

    private synchronized Channel reports() throws DialException {
        if (reports != null) {
            subscriptions++;
            return requireNonNull(boundedReports);
        }
        ManagedChannel opened = dialer.openForReports(address);
        Channel bounded = dialer.bounded(opened);
        if (closed || session == 0) {
            opened.shutdownNow(); // calls on the closed channel fail, and the next session opens a new one
        } else {
            reports = opened;
            boundedReports = bounded;
            subscriptions = 1;
        }
        return bounded;
    }

    /** Notes that a call of {@link #report} has ended. After the last such call, the second connection is closed. */
    synchronized void reportEnded(Channel on) {
        if (reports != null && on.equals(boundedReports) && --subscriptions == 0) {
            endReports();
        }
    }

    /**
     * Asks for the capabilities over a channel of its own, and then makes one more call there.
     *
     * @param isAnswer whether a status means that the device has accepted the login
     */
    <T> T logIn(Duration timeout, Predicate<Status> isAnswer, Function<Channel, T> next)
            throws BackendUnavailableException {
        String place = presentAddress();
        ManagedChannel opened;
        try {
            opened = dialer.open(place);
        } catch (DialException e) {
            throw new BackendUnavailableException(String.valueOf(e.getMessage()));
        }
        try {
            var _ = gNMIGrpc.newBlockingStub(opened)
                    .withDeadlineAfter(timeout)
                    .capabilities(CapabilityRequest.getDefaultInstance());
            return next.apply(ClientInterceptors.intercept(opened, sets));
        } catch (StatusRuntimeException e) {
            if (!isAnswer.test(e.getStatus())) {
                throw new BackendUnavailableException(dialer.explain(place, e.getStatus()));
            }
            return next.apply(ClientInterceptors.intercept(opened, sets));
        } finally {
            opened.shutdownNow();
        }
    }

    private synchronized String presentAddress() {
        return address;
    }

    /** Begins to connect and returns at once. */
    synchronized void dial() {
        if (closed) {
            return;
        }
        if (channel != null) {
            channel.shutdownNow();
            channel = null;
        }
        String next = dialer.addresses().get(tries++ % dialer.addresses().size());
        address = next;
        try {
            ManagedChannel opened = dialer.open(next);
            channel = opened;
            Thread.ofVirtual().name("trimtab-connect").start(() -> follow(opened, next));
        } catch (DialException e) {
            Thread.ofVirtual().name("trimtab-connect").start(() -> failed(String.valueOf(e.getMessage())));
        }
    }

    /** Checks the channel's state, requests a connection, and runs again when the state changes. */
    private void follow(ManagedChannel opened, String place) {
        ConnectivityState state = opened.getState(true);
        if (enter(opened, state == ConnectivityState.READY)) {
            onSession.run();
        }
        if (state == ConnectivityState.TRANSIENT_FAILURE) {
            askWhy(opened, place);
        } else if (state != ConnectivityState.SHUTDOWN) {
            opened.notifyWhenStateChanged(state, () -> follow(opened, place));
        } else if (isPresent(opened)) {
            failed(Dialer.NEW_AUTHORITY);
        }
    }

    /** Returns false for a channel that this connection has ended itself. */
    @SuppressWarnings("ReferenceEquality")
    private synchronized boolean isPresent(ManagedChannel opened) {
        return channel == opened && !closed;
    }

    /** Notes a state of the channel, and returns whether the session has changed. */
    @SuppressWarnings("ReferenceEquality") // the states of an abandoned channel are ignored
    private synchronized boolean enter(ManagedChannel opened, boolean ready) {
        if (channel != opened || ready == (session != 0)) {
            return false;
        }
        session = ready ? ++sessions : 0;
        if (ready) {
            tries = 0;
            problem = "";
        } else {
            endReports();
            endEngine();
        }
        return true;
    }

    /** Makes a call to find out why the connection has failed. A channel does not give the reason. */
    private void askWhy(ManagedChannel failed, String place) {
        var call = gNMIGrpc.newFutureStub(failed)
                .withDeadlineAfter(RETRIES.first())
                .capabilities(CapabilityRequest.getDefaultInstance());
        Futures.addCallback(
                call,
                new FutureCallback<CapabilityResponse>() {
                    @Override
                    public void onSuccess(CapabilityResponse answer) {
                        follow(failed, place); // the backend is reachable again
                    }

                    @Override
                    public void onFailure(Throwable failure) {
                        failed(dialer.explain(place, Status.fromThrowable(failure)));
                    }
                },
                MoreExecutors.directExecutor());
    }

    private void failed(String reason) {
        if (!reason.equals(problem)) {
            problem = reason;
            onSession.run();
        }
        Later.run(rest(), this::dial);
    }

    /** Returns the pause before the next attempt. Shuts down a channel that would otherwise keep reconnecting meanwhile. */
    private synchronized Duration rest() {
        if (channel != null && session == 0) {
            channel.shutdownNow();
            channel = null;
        }
        int addresses = dialer.addresses().size();
        return tries % addresses == 0 ? RETRIES.beforeRedial(tries) : RETRIES.after(tries);
    }

    private void endReports() {
        if (reports != null) {
            reports.shutdownNow();
            reports = null;
        }
    }

    private void endEngine() {
        ManagedChannel ended = engine;
        engine = null;
        route.disconnect();
        if (ended != null) {
            ended.shutdownNow();
        }
    }

    @Override
    public void close() {
        shutDown();
        // An adapter may be slow to stop. The one thread for the reports of all backends needs the lock meanwhile.
        dialer.close();
        route.close();
    }

    private synchronized void shutDown() {
        closed = true;
        endReports();
        endEngine();
        session = 0;
        if (channel != null) {
            channel.shutdownNow();
        }
    }
}
