package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.SystemAlarm;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectChange;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.Ownership;
import dev.trimtab.adapter.kit.objects.SystemClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What the targets have in common. Each of them reads and writes through a {@link TargetClient}, with its own logins. */
final class Open5gsClient implements SystemClient {
    static final List<ObjectKind> KINDS = List.of(Core.CONNECTION, Subscriber.KIND);

    private final AdapterContext adapter;
    private final Map<TargetId, TargetClient> targets = new ConcurrentHashMap<>();
    private final MetricsServers metrics = new MetricsServers();
    private final DatabaseInspector inspector = new DatabaseInspector(this::forTarget);
    private final SequenceNumbers numbers;
    private @Nullable Shared shared;

    /** What the clients of all targets use. */
    record Shared(ClientContext context, Owners owners, SequenceNumbers numbers) {}

    Open5gsClient(AdapterContext adapter) throws IOException {
        this.adapter = adapter;
        this.numbers = new SequenceNumbers(adapter.storage());
    }

    @Override
    public void attach(ClientContext context) {
        try {
            shared = new Shared(context, new Owners(context, adapter.storage()), numbers);
        } catch (IOException e) {
            throw new UncheckedIOException("the adapter's storage cannot be read", e);
        }
    }

    @Override
    public TargetClient forTarget(TargetId target) {
        return targets.computeIfAbsent(target, _ -> {
            try {
                return new TargetClient(target, new Connections(target, adapter), Objects.requireNonNull(shared));
            } catch (IOException e) {
                throw new UncheckedIOException("the adapter's storage cannot be read", e);
            }
        });
    }

    @Override
    public List<ObjectKind> kinds() {
        return KINDS;
    }

    @Override
    public void put(WantedObject object, boolean isKnown) {
        throw new IllegalStateException("only the client of a target writes");
    }

    @Override
    public void delete(ObjectKey key) {
        throw new IllegalStateException("only the client of a target writes");
    }

    @Override
    public Map<ObjectKey, JsonNode> read(URI endpoint, Collection<ObjectKey> keys) {
        throw new IllegalStateException("only the client of a target reads");
    }

    @Override
    public Optional<Inspector> inspector() {
        return Optional.of(inspector);
    }

    @Override
    public Collection<SystemAlarm> alarms(TargetId target, URI database) {
        List<SystemAlarm> alarms = new ArrayList<>(inspector.alarms(target, database));
        forTarget(target).connections().cores(database).forEach(core -> alarms.addAll(metrics.alarms(core)));
        return alarms;
    }

    /** What the metrics servers of the database's sites say, by {@link MetricsServers#name}. */
    @Override
    public JsonNode report(URI database) {
        ObjectNode report = JsonNodeFactory.instance.objectNode();
        targets.values().forEach(client -> metrics.poll(client.connections(), database, report));
        return report;
    }

    @Override
    public boolean hasDestructiveEffects() {
        return true;
    }

    @Override
    public List<DestructiveEffect> effects(List<ObjectChange> changes) {
        List<DestructiveEffect> effects = new ArrayList<>();
        Set<Path> moved = moved(changes);
        for (ObjectChange change : changes) {
            if (change instanceof ObjectChange.Deleted(WantedObject before, Ownership _)
                    && isSubscriber(before)
                    && !moved.contains(before.origin())) {
                effects.add(
                        effect(before, "deletes the subscriber %s, with the fields that the model does not describe"));
            } else if (change instanceof ObjectChange.Updated(WantedObject before, WantedObject after)
                    && Subscriber.of(after.body()).sessions().size()
                            < Subscriber.of(before.body()).sessions().size()) {
                effects.add(effect(before, "deletes a session of the subscriber %s, with its PCC rules"));
            }
        }
        return effects;
    }

    /** The cards whose site leaves one database for another. Their documents stay; see {@link Relocation}. */
    private static Set<Path> moved(List<ObjectChange> changes) {
        Set<PathElement> leavingSites = new HashSet<>();
        Set<Path> added = new HashSet<>();
        for (ObjectChange change : changes) {
            if (change instanceof ObjectChange.Deleted(WantedObject before, Ownership _) && !isSubscriber(before)) {
                leavingSites.add(before.origin().elements().getFirst());
            } else if (change instanceof ObjectChange.Added(WantedObject after) && isSubscriber(after)) {
                added.add(after.origin());
            }
        }
        added.removeIf(card -> !leavingSites.contains(card.elements().getFirst()));
        return added;
    }

    private static DestructiveEffect effect(WantedObject object, String text) {
        return new DestructiveEffect(
                object.system().toString(),
                DestructiveEffect.Kind.DELETE,
                object.origin(),
                text.formatted(object.key().name()));
    }

    @Override
    public List<String> warnings(List<ObjectChange> changes) {
        boolean hasSessions = changes.stream().anyMatch(change -> switch (change) {
            case ObjectChange.Updated(WantedObject before, WantedObject _) ->
                isSubscriber(before) && !Subscriber.of(before.body()).isSuspended();
            case ObjectChange.Deleted(WantedObject before, Ownership _) -> isSubscriber(before);
            case ObjectChange.Added _, ObjectChange.Released _ -> false;
        });
        if (!moved(changes).isEmpty()) {
            return List.of(
                    "The new endpoint must have the subscribers already. If it is another database, the old one keeps its documents, unmanaged.");
        }
        if (changes.stream()
                .anyMatch(change ->
                        change instanceof ObjectChange.Released(WantedObject before) && isSubscriber(before))) {
            return List.of("Adopted subscribers stay in the database, and keep their service.");
        }
        return hasSessions ? List.of(TargetClient.SESSION_LASTS) : List.of();
    }

    static boolean isSubscriber(WantedObject object) {
        return object.key().kind().equals(Subscriber.KIND);
    }

    @Override
    public void disconnect(URI database) {
        targets.values().forEach(client -> client.connections().disconnect(database));
    }

    @Override
    public void close() {
        metrics.close();
        targets.values().forEach(TargetClient::close);
    }
}
