package dev.trimtab.southbound.gnmi;

import dev.trimtab.connections.CredentialSource;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.encryption.Keyring;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.southbound.adapter.AdapterConfig;
import dev.trimtab.southbound.adapter.AdapterHost;
import dev.trimtab.southbound.adapter.Adapters;
import java.nio.file.Path;
import java.util.Map;

/** For tests whose backends are all on the network. */
final class NoAdapters {
    static final AdapterHost HOST = new AdapterHost(
            new Adapters(),
            new AdapterConfig(Path.of("none"), Map.of()),
            new AdapterHost.Services(
                    TestModels.all(),
                    new Targets(new ChangeFeed(16)),
                    ConfigStore.inMemory(),
                    0,
                    CredentialSource.NONE,
                    Proxies.NONE,
                    Keyring.inMemory(),
                    () -> {}));

    private NoAdapters() {}
}
