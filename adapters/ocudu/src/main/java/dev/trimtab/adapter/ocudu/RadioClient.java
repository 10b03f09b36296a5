package dev.trimtab.adapter.ocudu;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.adapter.kit.http.Authorities;
import dev.trimtab.adapter.kit.objects.Batch;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Sets the shares of slices at base stations. They cannot be read back, and a base station forgets them when it restarts. */
final class RadioClient implements SystemClient {
    private final HttpClient http;
    private final Map<URI, Station> stations = new ConcurrentHashMap<>();
    /** The connection over which each policy was accepted last. */
    private final Map<ObjectKey, Long> sentOver = new ConcurrentHashMap<>();

    private volatile Consumer<URI> onLost = _ -> {};

    RadioClient(Authorities authorities) {
        HttpClient.Builder builder = HttpClient.newBuilder();
        authorities.context().ifPresent(builder::sslContext);
        http = builder.build();
    }

    @Override
    public List<ObjectKind> kinds() {
        return List.of(Policies.KIND);
    }

    @Override
    public void attach(ClientContext context) {
        onLost = context::changed;
    }

    @Override
    public Optional<String> unverifiable() {
        return Optional.of("a base station cannot be asked which shares it has");
    }

    @Override
    public boolean canDelete(ObjectKind kind) {
        return true;
    }

    @Override
    public void put(WantedObject object, boolean isKnown) throws BackendException {
        send(List.of(object));
    }

    /** A base station refuses the neutral policy only for a slice that it does not have. */
    @Override
    public void delete(ObjectKey key) throws BackendException {
        var _ = station(key.endpoint()).set(Policies.neutral(key.name()));
        sentOver.remove(key);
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
                send(puts);
            }
        });
    }

    /** A share that grows may fit only after another has shrunk. So refused ones are sent again as long as others get through. */
    private void send(List<WantedObject> policies) throws BackendException {
        List<WantedObject> refused = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        for (WantedObject policy : policies) {
            Station station = station(policy.system());
            long connection = station.connect();
            Optional<String> error = station.set(policy.body());
            if (error.isPresent()) {
                refused.add(policy);
                reasons.add(policy.key() + " was refused: " + error.get());
            } else {
                sentOver.put(policy.key(), connection);
            }
        }
        if (refused.isEmpty()) {
            return;
        }
        if (refused.size() == policies.size()) {
            throw new BackendRefusedException(
                    String.join("; ", reasons) + " (the slice has to be in the base station's own configuration)");
        }
        send(refused);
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
    public Optional<String> preview(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes) {
        var text = new StringBuilder();
        puts.forEach(policy -> text.append(line("set", policy.key(), policy.body())));
        deletes.forEach(key -> text.append(line("reset", key, Policies.neutral(key.name()))));
        return Optional.of(text.toString());
    }

    private static String line(String verb, ObjectKey key, JsonNode policy) {
        return "%s the shares of slice %s: at least %d %%, at most %d %%, dedicated %d %%\n"
                .formatted(
                        verb,
                        key.name(),
                        policy.path(Policies.MIN).asInt(0),
                        policy.path(Policies.MAX).asInt(100),
                        policy.path(Policies.DEDICATED).asInt(0));
    }

    private Station station(URI address) {
        return stations.computeIfAbsent(address, _ -> new Station(http, address, () -> onLost.accept(address)));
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
