package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.SystemAlarm;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import dev.trimtab.adapter.kit.objects.SharedClient;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What the targets have in common. Each of them reads and writes through a {@link TargetClient}, with its own logins. */
final class Open5gsClient implements SharedClient {
    static final List<ObjectKind> KINDS = List.of(Core.CONNECTION, Subscriber.KIND);

    private final AdapterContext adapter;
    private final Map<TargetId, TargetClient> targets = new ConcurrentHashMap<>();
    private final MetricsServers metrics;
    private final DatabaseInspector inspector = new DatabaseInspector(this::forTarget);
    private final SequenceNumbers numbers;
    private @Nullable Shared shared;

    /**
     * What the clients of all targets use.
     *
     * @param forgotten the databases that are gone for good
     * @param baselines which cards have settings that only their baseline has
     */
    record Shared(
            ClientContext context,
            Owners owners,
            SequenceNumbers numbers,
            Set<URI> forgotten,
            Notes baselines,
            RunningSessions sessions,
            FormerCards formerCards,
            Map<String, Pace> paces) {
        Pace pace(URI database) {
            return paces.computeIfAbsent(owners.identity(database), _ -> new Pace());
        }
    }

    Open5gsClient(AdapterContext adapter) throws IOException {
        this.metrics = new MetricsServers(adapter.access().proxies());
        this.adapter = adapter;
        this.numbers = new SequenceNumbers(adapter.storage());
    }

    @Override
    public void attach(ClientContext context) {
        try {
            shared = new Shared(
                    context,
                    new Owners(context, adapter.storage()),
                    numbers,
                    ObjectsSettings.forgotten(adapter.settings()),
                    new Notes(adapter.storage(), "baseline"),
                    new RunningSessions(context, new Notes(adapter.storage(), "session")),
                    new FormerCards(adapter.storage()),
                    new ConcurrentHashMap<>());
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
    public boolean handlesNewAddresses() {
        return true;
    }

    @Override
    public boolean mayBeExchanged() {
        return true;
    }

    @Override
    public List<ObjectKind> kinds() {
        return KINDS;
    }

    /** It takes a subscriber over only with the same keys, or by an import. */
    @Override
    public boolean decidesTakeOvers() {
        return true;
    }

    @Override
    public Optional<Inspector> inspector() {
        return Optional.of(inspector);
    }

    @Override
    public Collection<SystemAlarm> alarms(TargetId target, URI database) throws BackendException {
        List<SystemAlarm> alarms = new ArrayList<>(inspector.alarms(target, database));
        forTarget(target).connections().cores(database).forEach(core -> alarms.addAll(metrics.alarms(core)));
        forTarget(target).detachments(database).alarm().ifPresent(alarms::add);
        return alarms;
    }

    /** What the metrics servers of the database's sites say, by {@link MetricsServers#name}. */
    @Override
    public JsonNode report(URI database) {
        ObjectNode report = JsonNodeFactory.instance.objectNode();
        if (targets.values().stream()
                .flatMap(client -> client.connections().cores(database).stream())
                .anyMatch(core -> HeldCards.isCounted(core)
                        || (targets.size() > 1 && !core.metrics().isEmpty()))) {
            HeldCards.report(Objects.requireNonNull(shared), database, report);
        }
        targets.values().forEach(client -> metrics.poll(client.connections(), database, report));
        addSessions(database, report);
        return report;
    }

    private void addSessions(URI database, ObjectNode report) {
        List<Core> cores = new ArrayList<>();
        Connections any = null;
        for (TargetClient client : targets.values()) {
            for (Core core : client.connections().cores(database)) {
                if (!core.metrics().isEmpty()) {
                    cores.add(core);
                    any = client.connections();
                }
            }
        }
        try {
            if (any != null) {
                Objects.requireNonNull(shared).sessions().addTo(report, any.database(database), cores);
            }
        } catch (BackendException _) {
            // The report then says nothing of them. The database's own status says why.
        }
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
