package dev.trimtab.southbound.adapter;

import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.adapter.kit.entries.Enrolment;
import dev.trimtab.adapter.kit.entries.EntryEngine;
import dev.trimtab.adapter.kit.entries.RemoteSystem;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSettings;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.adapter.v1.Description;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the engines of the adapters for entries that are in other processes: one for each address, for as long as a connection uses it.
 * Thread-safe. Source: ADR 243.
 */
public final class RemoteAdapters {
    /** The beginning of the names of their storages. No adapter inside the server can have it. */
    private static final String SPACE = "_remote/";

    private static final String ADDRESSES = "_addresses";

    private final AdapterHost host;
    private final AdapterHost.Services services;
    private final Map<String, Slot> slots = new ConcurrentHashMap<>();

    RemoteAdapters(AdapterHost host, AdapterHost.Services services) {
        this.host = host;
        this.services = services;
    }

    /** Reserves the engine at a target's address for one connection. */
    public Lease lease(TargetId target, ConnectionSettings settings) {
        return new Lease(target, settings, slots.computeIfAbsent(name(settings), Slot::new));
    }

    private static String name(ConnectionSettings settings) {
        String place = Objects.toString(settings.proxy(), "") + "@"
                + settings.addresses().getFirst() + ":" + settings.port();
        return SPACE + URLEncoder.encode(place.toLowerCase(Locale.ROOT), StandardCharsets.UTF_8);
    }

    private Storage storage(String name) {
        return new RecordStorage(services.store(), name, services.generation());
    }

    /** One connection's use of an engine. */
    public final class Lease implements AutoCloseable {
        private final TargetId target;
        private final ConnectionSettings settings;
        private final Slot slot;
        private volatile RemoteSystem.@Nullable Connection connection;
        private boolean isClosed;

        private Lease(TargetId target, ConnectionSettings settings, Slot slot) {
            this.target = target;
            this.settings = settings;
            this.slot = slot;
        }

        /**
         * Starts the engine unless it runs with these functions, and returns its name on the in-process transport.
         *
         * @param adapter the way to the adapter, until {@link #disconnect}
         */
        public String connect(RemoteSystem.Connection adapter, Description description) throws AdapterException {
            Optional<TargetSettings> present = services.targets().settings(target);
            if (present.filter(one -> one.backends().containsValue(settings)).isPresent() && !settings.exclusive()) {
                throw new AdapterException(
                        "this adapter needs the target's whole configuration: set its connection/exclusive to true");
            }
            try {
                Storage storage = storage(slot.name);
                Optional<ModelId> model =
                        present.isPresent() ? present.map(TargetSettings::model) : EntryEngine.modelOf(target, storage);
                AdapterContext context = host.sharedContext(slot.name, model);
                connection = adapter;
                Started started = slot.enter(this, description, context);
                if (present.isPresent()) {
                    new Enrolment(started.engine(), started.remote(), target, context.model())
                            .run(storage, description.getHasLedgers(), () -> earlier(present.get()));
                }
                return started.address();
            } catch (IOException | BackendException | IllegalArgumentException | FailureException e) {
                disconnect();
                throw new AdapterException("the adapter cannot be used: " + e.getMessage(), e);
            }
        }

        /** The storages of all addresses that a target does not name. */
        private List<Storage> earlier(TargetSettings present) {
            Set<String> named = present.backends().values().stream()
                    .map(RemoteAdapters::name)
                    .collect(Collectors.toSet());
            return new RecordStorage(services.store(), ADDRESSES, services.generation())
                    .read("").keySet().stream()
                            .filter(name -> !named.contains(name))
                            .map(RemoteAdapters.this::storage)
                            .toList();
        }

        /** The connection is lost. The engine keeps what it knows of the target. */
        public void disconnect() {
            connection = null;
        }

        @Override
        public void close() {
            disconnect();
            slot.leave(this);
        }
    }

    private record Started(EntryEngine engine, RemoteSystem remote, String address) {}

    /** Holds the engine of one address. */
    private final class Slot {
        private final String name;
        /** Read without the lock by the engine's own threads. */
        private final Map<TargetId, List<Lease>> leases = new ConcurrentHashMap<>();

        private @Nullable RemoteSystem remote;
        private @Nullable EntryInstances running;

        Slot(String name) {
            this.name = name;
        }

        synchronized Started enter(Lease lease, Description description, AdapterContext context)
                throws IOException, AdapterException {
            if (lease.isClosed || host.isClosed()) {
                throw new AdapterException("the connection is closed");
            }
            List<Lease> ofTarget = leases.computeIfAbsent(lease.target, _ -> new CopyOnWriteArrayList<>());
            if (!ofTarget.contains(lease)) {
                ofTarget.add(lease);
            }
            if (remote == null || running == null || !remote.isDescribedBy(description)) {
                stop();
                storage(ADDRESSES).write(Map.of(name, ""));
                remote = new RemoteSystem(description, this::connection);
                running = new EntryInstances(new EntryEngine(description.getName(), remote, context));
            }
            return new Started(running.engine, remote, running.address(context));
        }

        private Optional<RemoteSystem.Connection> connection(TargetId target) {
            return leases.getOrDefault(target, List.of()).stream()
                    .flatMap(lease -> Stream.ofNullable(lease.connection))
                    .reduce((_, newer) -> newer);
        }

        synchronized void leave(Lease lease) {
            lease.isClosed = true;
            leases.computeIfPresent(lease.target, (_, ofTarget) -> {
                ofTarget.remove(lease);
                return ofTarget.isEmpty() ? null : ofTarget;
            });
            if (leases.isEmpty()) {
                stop();
            }
        }

        synchronized void stop() {
            EntryInstances stopped = running;
            running = null;
            if (stopped != null) {
                stopped.close();
            }
        }
    }

    void stop() {
        slots.values().forEach(Slot::stop);
    }
}
