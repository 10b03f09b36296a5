package dev.trimtab.adapter.open5gs;

import com.google.common.base.Throwables;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoSocketReadException;
import com.mongodb.MongoTimeoutException;
import com.mongodb.ServerAddress;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.connection.ClusterConnectionMode;
import com.mongodb.connection.ServerDescription;
import com.mongodb.event.ClusterDescriptionChangedEvent;
import com.mongodb.event.ClusterListener;
import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.connections.proxy.ProxiedUri;
import java.net.URISyntaxException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The servers of one database, and which of them takes writes. Each has a direct connection, because the driver's own discovery would
 * connect to every host that a replica set announces. Thread-safe.
 */
final class Members implements AutoCloseable {
    static final int CONNECT_SECONDS = 3;

    private final DbUri uri;
    private final MongoClientSettings settings;
    private final Supplier<Access> access;
    private final Map<ServerAddress, MongoClient> clients = new LinkedHashMap<>();

    /** Gets a permit when the driver learns something about a server. */
    private final Semaphore news = new Semaphore(0);

    /** The other members that each one has named last. They are needed when it is down. */
    private final Map<ServerAddress, List<ServerAddress>> announced = new HashMap<>();

    /** Why an announced member gets no connection. */
    private final Map<ServerAddress, String> forbidden = new LinkedHashMap<>();

    private @Nullable String setName;
    private boolean isClosed;

    /** A server that takes writes: a primary, a single server or a router. */
    record Primary(MongoClient client, boolean isReplicated) {}

    Members(DbUri uri, MongoClientSettings settings, Supplier<Access> access) {
        this.uri = uri;
        this.settings = settings;
        this.access = access;
        uri.hosts().forEach(host -> clients.put(host, connect(host)));
    }

    static void requireAllowed(DbUri uri, ServerAddress host, Access access) throws BackendRefusedException {
        try {
            access.requireRoute(uri.member(host));
        } catch (URISyntaxException _) {
            throw new BackendRefusedException(host + " is no valid host name");
        }
    }

    private MongoClient connect(ServerAddress host) {
        ClusterListener listener = new ClusterListener() {
            @Override
            public void clusterDescriptionChanged(ClusterDescriptionChangedEvent event) {
                news.release();
            }
        };
        return MongoClients.create(MongoClientSettings.builder(settings)
                .applyToClusterSettings(cluster -> cluster.hosts(List.of(host))
                        .mode(ClusterConnectionMode.SINGLE)
                        .addClusterListener(listener)
                        .serverSelectionTimeout(CONNECT_SECONDS, TimeUnit.SECONDS))
                .applyToServerSettings(server -> server.heartbeatFrequency(1, TimeUnit.SECONDS))
                .build());
    }

    /** Waits a short time for one. The failure says what is known of each server. */
    Primary primary() throws BackendUnavailableException {
        return primaryBefore(System.nanoTime() + TimeUnit.SECONDS.toNanos(CONNECT_SECONDS));
    }

    private synchronized Primary primaryBefore(long deadline) throws BackendUnavailableException {
        while (!isClosed) {
            news.drainPermits();
            List<ServerDescription> servers = servers();
            learn(servers);
            Set<ServerAddress> allowed = dropForbidden();
            Optional<ServerDescription> primary = servers.stream()
                    .filter(server -> allowed.contains(server.getAddress()) && belongs(server) && server.isPrimary())
                    .max(Comparator.comparing(
                            ServerDescription::getElectionId, Comparator.nullsFirst(Comparator.naturalOrder())));
            if (primary.isPresent()) {
                return new Primary(
                        Objects.requireNonNull(clients.get(primary.get().getAddress())),
                        !primary.get().isStandAlone());
            }
            allowed.forEach(host -> clients.computeIfAbsent(host, this::connect));
            if (!awaitNews(deadline - System.nanoTime())) {
                throw Database.unavailable(uri.address(), whyNoPrimary());
            }
        }
        throw Database.unavailable(uri.address(), "has just been disconnected");
    }

    private boolean awaitNews(long nanos) {
        try {
            return nanos > 0 && news.tryAcquire(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private List<ServerDescription> servers() {
        return clients.values().stream()
                .flatMap(client -> client.getClusterDescription().getServerDescriptions().stream())
                .toList();
    }

    /** A member's name for itself is left out. Behind a forwarded port, that name may lead to another database. */
    private void learn(List<ServerDescription> servers) throws BackendUnavailableException {
        List<String> names = uri.replicaSet()
                .map(List::of)
                .orElseGet(() -> servers.stream()
                        .filter(server -> uri.hosts().contains(server.getAddress()))
                        .map(ServerDescription::getSetName)
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList());
        if (names.size() > 1) {
            throw Database.unavailable(uri.address(), "has hosts of several replica sets: " + names);
        }
        setName = names.isEmpty() ? setName : names.getFirst();
        for (ServerDescription server : servers) {
            if (belongs(server) && !uri.isDirect()) {
                announced.put(
                        server.getAddress(),
                        server.getHosts().stream()
                                .filter(host -> !host.equalsIgnoreCase(server.getCanonicalAddress()))
                                .map(ServerAddress::new)
                                .toList());
            }
        }
    }

    private boolean belongs(ServerDescription server) {
        if (server.getSetName() != null) {
            return server.getSetName().equals(setName);
        }
        return server.isOk()
                && uri.replicaSet().isEmpty()
                && uri.hosts().contains(server.getAddress())
                && (uri.hosts().size() == 1 || server.isShardRouter());
    }

    /** Answers the hosts that may have a connection, and closes the others. */
    private Set<ServerAddress> dropForbidden() {
        Set<ServerAddress> hosts = new LinkedHashSet<>(uri.hosts());
        announced.values().forEach(hosts::addAll);
        forbidden.clear();
        Access now = access.get();
        for (ServerAddress host : hosts) {
            try {
                requireAllowed(uri, host, now);
            } catch (BackendRefusedException e) {
                forbidden.put(host, "the member " + host + " gets no connection: " + e.reason());
            }
        }
        hosts.removeAll(forbidden.keySet());
        announced.keySet().retainAll(hosts);
        for (ServerAddress host : List.copyOf(clients.keySet())) {
            if (!hosts.contains(host)) {
                Objects.requireNonNull(clients.remove(host)).close();
            }
        }
        return hosts;
    }

    private String whyNoPrimary() {
        List<ServerDescription> servers = servers();
        if (servers.size() == 1 && forbidden.isEmpty()) {
            return describe(servers.getFirst());
        }
        return Stream.concat(
                        forbidden.values().stream(),
                        servers.stream().map(server -> server.getAddress() + " " + describe(server)))
                .collect(Collectors.joining("; ", "has no primary in reach: ", ""));
    }

    private String describe(ServerDescription server) {
        if (!server.isOk()) {
            return ProxiedUri.proxy(uri.address())
                    .flatMap(proxy -> access.get()
                            .proxies()
                            .problem(
                                    proxy,
                                    server.getAddress().getHost(),
                                    server.getAddress().getPort()))
                    .map(problem -> "does not answer: " + problem)
                    .orElseGet(() -> silence(server.getException()));
        }
        if (belongs(server)) {
            return "is not the primary";
        }
        return server.getSetName() == null
                ? "is in no replica set"
                : "is in the replica set %s, not in %s".formatted(server.getSetName(), setName);
    }

    /** Says why a server does not answer. */
    String silence(@Nullable Throwable failure) {
        Throwable cause = failure == null ? null : Throwables.getRootCause(failure);
        String reason;
        if (cause == null || cause instanceof MongoTimeoutException) {
            reason = "no connection within " + CONNECT_SECONDS + " s";
        } else if (cause instanceof MongoSocketReadException) {
            reason = "it closes the connection; check the setting tls and the client certificate";
        } else {
            reason = String.valueOf(cause.getMessage());
        }
        return "does not answer%s: %s".formatted(settings.getSslSettings().isEnabled() ? " over TLS" : "", reason);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        clients.values().forEach(MongoClient::close);
    }
}
