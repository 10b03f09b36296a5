package dev.trimtab.adapter.ocudu;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.adapter.kit.http.Authorities;
import dev.trimtab.adapter.kit.objects.Batch;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.connections.HttpClients;
import dev.trimtab.connections.proxy.Proxies;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Sets the shares of slices at base stations. They cannot be read back, and a base station forgets them when it restarts. */
final class RadioClient implements SystemClient {
    /** In the one error that is not about the command's form. A base station gives it while none of its cells is active. */
    private static final String NO_ACTIVE_CELL = "failed to be applied";

    private final HttpClient http;
    private final Proxies proxies;
    private final Map<URI, Station> stations = new ConcurrentHashMap<>();
    /** The connection over which each policy was accepted last. */
    private final Map<ObjectKey, Long> sentOver = new ConcurrentHashMap<>();

    private volatile @Nullable ClientContext context;

    RadioClient(Authorities authorities, Proxies proxies) {
        this.proxies = proxies;
        http = HttpClients.create(HttpClients.CONNECT_TIMEOUT, authorities.context(), proxies);
    }

    @Override
    public boolean usesProxies() {
        return true;
    }

    @Override
    public List<ObjectKind> kinds() {
        return List.of(Policies.KIND);
    }

    @Override
    public void attach(ClientContext context) {
        this.context = context;
    }

    @Override
    public Optional<String> unverifiable() {
        return Optional.of(
                "a base station cannot be asked which shares it has, and also accepts those of a slice that is not in its own configuration");
    }

    @Override
    public boolean isRestorable(ObjectKind kind) {
        return true;
    }

    @Override
    public boolean canDelete(ObjectKind kind) {
        return true;
    }

    /** A base station adds up nothing, so the shares of all targets are added up here. */
    @Override
    public void check(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes) throws BackendRefusedException {
        Map<String, JsonNode> policies = new HashMap<>(accepted(endpoint));
        int before = Policies.reserved(policies.values().stream());
        deletes.forEach(key -> policies.remove(key.name()));
        puts.forEach(policy -> policies.put(policy.key().name(), policy.body()));
        int after = Policies.reserved(policies.values().stream());
        if (after > Math.max(before, Policies.WHOLE)) {
            throw new BackendRefusedException(
                    "the minimum shares of all sites and enterprises at " + endpoint + " would be " + after
                            + " % of the radio. Lower rrm-min by " + (after - Math.max(before, Policies.WHOLE)));
        }
    }

    private Map<String, JsonNode> accepted(URI station) {
        return Objects.requireNonNull(context).accepted(Policies.KIND, station);
    }

    @Override
    public void put(WantedObject object, boolean isKnown) throws BackendException {
        long connection = station(object.system()).connect();
        set(object.key(), object.body());
        sentOver.put(object.key(), connection);
    }

    @Override
    public void delete(ObjectKey key) throws BackendException {
        set(key, Policies.neutral(key.name()));
        sentOver.remove(key);
    }

    private void set(ObjectKey key, JsonNode policy) throws BackendException {
        Optional<String> error = station(key.endpoint()).set(policy);
        if (error.isPresent()) {
            throw error.get().contains(NO_ACTIVE_CELL)
                    ? new BackendUnavailableException(
                            key.endpoint() + " takes no shares while none of its cells is active: " + error.get())
                    : new BackendRefusedException(key + " was refused: " + error.get());
        }
    }

    @Override
    public Map<ObjectKey, JsonNode> read(URI endpoint, Collection<ObjectKey> keys) {
        throw new IllegalStateException("a base station cannot be read");
    }

    /** Shares are freed before they are given away. */
    @Override
    public Optional<Batch> begin(URI endpoint, Optional<TransactionInfo> transaction) {
        List<WantedObject> puts = new ArrayList<>();
        return Optional.of(new Batch() {
            @Override
            public void put(WantedObject object, boolean isKnown) {
                puts.add(object);
            }

            @Override
            public void delete(ObjectKey key) throws BackendException {
                RadioClient.this.delete(key);
            }

            @Override
            public void commit() throws BackendException {
                Map<String, JsonNode> before = accepted(endpoint);
                puts.sort(Comparator.comparingInt(
                        policy -> policy.body().path(Policies.MIN).asInt()
                                - before.getOrDefault(policy.key().name(), MissingNode.getInstance())
                                        .path(Policies.MIN)
                                        .asInt()));
                send(puts);
            }
        });
    }

    private void send(List<WantedObject> policies) throws BackendException {
        for (WantedObject policy : policies) {
            put(policy, true);
        }
    }

    /** A new connection may mean a restart, so it gets all shares again. */
    @Override
    public Optional<String> notReady(URI system, List<WantedObject> wanted) throws BackendException {
        if (!wanted.isEmpty()) {
            long connection = station(system).connect();
            send(wanted.stream()
                    .filter(policy -> sentOver.getOrDefault(policy.key(), 0L) != connection)
                    .toList());
        }
        return Optional.empty();
    }

    @Override
    public Optional<String> preview(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes)
            throws BackendRefusedException {
        check(endpoint, puts, deletes);
        var text = new StringBuilder();
        puts.forEach(policy -> text.append(line("set", policy.key(), policy.body())));
        deletes.forEach(key -> text.append(line("reset", key, Policies.neutral(key.name()))));
        return Optional.of(text.toString());
    }

    private static String line(String verb, ObjectKey key, JsonNode policy) {
        return "%s the shares of slice %s: at least %d %%, at most %d %%\n"
                .formatted(
                        verb,
                        key.name(),
                        policy.path(Policies.MIN).asInt(),
                        policy.path(Policies.MAX).asInt());
    }

    private Station station(URI address) {
        return stations.computeIfAbsent(
                address,
                _ -> new Station(
                        http,
                        proxies,
                        address,
                        () -> Objects.requireNonNull(context).changed(address)));
    }

    @Override
    public void disconnect(URI system) {
        Optional.ofNullable(stations.remove(system)).ifPresent(Station::close);
        sentOver.keySet().removeIf(key -> key.endpoint().equals(system));
    }

    @Override
    public void close() {
        stations.values().forEach(Station::close);
        http.shutdownNow();
    }
}
