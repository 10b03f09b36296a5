package dev.trimtab.southbound.netconf;

import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.southbound.netconf.session.CallHome;

/** The ways to devices that the server cannot reach directly. */
public record DeviceRoutes(Proxies proxies, CallHome callHome) {
    public static DeviceRoutes none() {
        return new DeviceRoutes(Proxies.NONE, new CallHome());
    }
}
