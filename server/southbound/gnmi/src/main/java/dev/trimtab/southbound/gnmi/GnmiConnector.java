package dev.trimtab.southbound.gnmi;

import dev.trimtab.connections.CredentialSource;
import dev.trimtab.connections.proxy.Neighbours;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.vendor.Vendors;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.adapter.AdapterHost;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.Connector;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Speaks gNMI to each target's backend. Thread-safe. */
public final class GnmiConnector implements Connector {
    private final CredentialSource credentials;
    private final Proxies proxies;
    private final int messageBytesMax;
    private final AdapterHost adapters;
    private final Function<TargetId, Optional<LoadedModel>> models;
    private final TlsContexts contexts = new TlsContexts();
    /** Handles the subscriptions of all backends. It is one thread, so that the other processors stay free for changes. */
    private final Executor reports = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("trimtab-reports").factory());

    /**
     * Creates a connector.
     *
     * @param messageBytesMax largest answer taken from a backend
     * @param models gives the present model of a target
     */
    public GnmiConnector(
            CredentialSource credentials,
            Proxies proxies,
            int messageBytesMax,
            AdapterHost adapters,
            Function<TargetId, Optional<LoadedModel>> models) {
        this.models = models;
        this.proxies = proxies;
        this.adapters = adapters;
        this.credentials = credentials;
        this.messageBytesMax = messageBytesMax;
    }

    @Override
    public Neighbours neighbours() {
        return proxies.neighbours();
    }

    @Override
    public Backend connect(TargetId target, ConnectionSettings stored, Runnable onSession) {
        ConnectionSettings settings = models.apply(target)
                .flatMap(Vendors::ownOf)
                .filter(own -> own.profile().equals(stored.profile().vendor().profile()))
                .map(own -> stored.with(stored.profile().withHabitsOf(own)))
                .orElse(stored);
        ConnectionSettings.Embedded adapter = settings.adapter();
        Dialer dialer = adapter == null
                ? new NetworkDialer(settings, contexts, credentials, proxies, messageBytesMax, reports)
                : new InProcessDialer(adapters, target, adapter, reports);
        var connection = new GnmiConnection(
                dialer,
                new EngineRoute(() -> adapters.remote().lease(target, stored), settings.requestTimeout()),
                onSession);
        connection.dial();
        var profile = new LearnedProfile(settings.profile(), onSession);
        return new GnmiBackend(
                new DevicePaths(target, profile, () -> models.apply(target)), profile, connection, settings);
    }
}
