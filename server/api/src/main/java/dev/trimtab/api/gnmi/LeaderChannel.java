package dev.trimtab.api.gnmi;

import dev.trimtab.cluster.Routing;
import dev.trimtab.store.node.ClusterTls;
import dev.trimtab.store.node.NodeAddress;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ConnectivityState;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The connection over which a node forwards gRPC calls. It follows the leader. Thread-safe. */
final class LeaderChannel implements AutoCloseable {
    /** How long a former leader has to answer. One that is paused or cut off never does. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private static final Duration RECONNECT = Duration.ofMillis(200);

    /** Finds a connection that has died while the leader stays. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);

    private final ClusterTls tls;
    private final Routing routing;
    private volatile @Nullable Open open;
    private long reconnected = System.nanoTime();

    private record Open(NodeAddress leader, ManagedChannel channel) {}

    LeaderChannel(ClusterTls tls, Routing routing) {
        this.tls = tls;
        this.routing = routing;
    }

    /** Called after each change of the route. */
    synchronized void follow() {
        Open before = open;
        NodeAddress leader = routing.current() instanceof Routing.Remote(NodeAddress address) ? address : null;
        if (before != null && before.leader().equals(leader)) {
            return;
        }
        open = leader == null ? null : new Open(leader, connect(leader));
        if (before != null) {
            before.channel().shutdown();
            CompletableFuture.delayedExecutor(GRACE.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(before.channel()::shutdownNow);
        }
    }

    private ManagedChannel connect(NodeAddress leader) {
        ChannelCredentials credentials = TlsChannelCredentials.newBuilder()
                .keyManager(tls.keyManager())
                .trustManager(tls.trustManager())
                .build();
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(leader.bareHost(), leader.grpcPort(), credentials)
                .maxInboundMessageSize(Integer.MAX_VALUE) // the leader bounds its answers
                .proxyDetector(_ -> null)
                .directExecutor()
                .disableRetry()
                .keepAliveTime(KEEP_ALIVE.toSeconds(), TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE.toSeconds(), TimeUnit.SECONDS)
                .keepAliveWithoutCalls(true)
                .build();
        channel.getState(true);
        return channel;
    }

    /** The channel if it is connected. A call on one that is not could not tell "not sent" from "not answered". */
    Optional<Channel> connected() {
        Open now = open;
        if (now == null) {
            return Optional.empty();
        }
        ConnectivityState state = now.channel().getState(true);
        if (state == ConnectivityState.TRANSIENT_FAILURE) {
            reconnect(now.channel());
        }
        return state == ConnectivityState.READY ? Optional.of(now.channel()) : Optional.empty();
    }

    private synchronized void reconnect(ManagedChannel channel) {
        if (System.nanoTime() - reconnected > RECONNECT.toNanos()) {
            reconnected = System.nanoTime();
            channel.resetConnectBackoff();
        }
    }

    @Override
    public synchronized void close() {
        Open before = open;
        open = null;
        if (before != null) {
            before.channel().shutdownNow();
        }
    }
}
