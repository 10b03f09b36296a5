package dev.trimtab.app.southbound;

import dev.trimtab.app.adapter.AdapterConfig;
import dev.trimtab.app.adapter.AdapterHost;
import dev.trimtab.app.adapter.Adapters;
import dev.trimtab.core.store.ConfigStore;
import dev.trimtab.core.target.ChangeFeed;
import dev.trimtab.core.target.Targets;
import dev.trimtab.core.transaction.TestModels;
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
                    Path.of("none"),
                    () -> {}));

    private NoAdapters() {}
}
