package dev.trimtab.app;

import dev.trimtab.connections.CredentialSource;
import dev.trimtab.connections.proxy.Neighbours;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.Leadership;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.adapter.AdapterHost;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.Connector;
import dev.trimtab.southbound.gnmi.GnmiConnector;
import dev.trimtab.southbound.netconf.DeviceRoutes;
import dev.trimtab.southbound.netconf.NetconfConnector;
import dev.trimtab.southbound.netconf.session.CallHome;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Connects to each backend with the protocol that its settings name. */
record Protocols(GnmiConnector gnmi, NetconfConnector netconf) implements Connector, AutoCloseable {
    static Protocols of(
            CredentialSource credentials,
            Proxies proxies,
            CallHome callHome,
            int messageBytesMax,
            AdapterHost adapters,
            Leadership leadership,
            Targets targets) {
        Function<TargetId, Optional<LoadedModel>> models =
                target -> targets.find(target).map(TargetView::model);
        return new Protocols(
                new GnmiConnector(credentials, proxies, messageBytesMax, adapters, models),
                new NetconfConnector(
                        credentials, new DeviceRoutes(proxies, callHome), messageBytesMax, leadership, models));
    }

    @Override
    public Backend connect(TargetId target, ConnectionSettings settings, Runnable onSession) {
        return (settings.netconf() == null ? gnmi : netconf).connect(target, settings, onSession);
    }

    @Override
    public Backend connect(
            TargetId target, ConnectionSettings settings, Supplier<String> identity, Runnable onSession) {
        return (settings.netconf() == null ? gnmi : netconf).connect(target, settings, identity, onSession);
    }

    @Override
    public Neighbours neighbours() {
        return gnmi.neighbours();
    }

    @Override
    public void close() {
        netconf.close();
    }
}
