package dev.trimtab.app.rest;

import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.app.FeatureList;
import dev.trimtab.app.keys.KeysFeature;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.encryption.KeyLog;
import dev.trimtab.southbound.control.UnrestoredTargets;
import dev.trimtab.southbound.netconf.session.CallHome;
import dev.trimtab.store.keys.DataKeys;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The REST fixture with the features of production. */
public final class AllFeatures {
    private AllFeatures() {}

    public static RestFixture rest(Path folder) {
        return new RestFixture(folder, of(folder));
    }

    static List<Function<Platform, Feature>> of(Path folder) {
        return FeatureList.of(
                ServerConfig.parse(Map.of("data", folder.toString(), "credentials", folder.toString())),
                new CallHome(),
                new UnrestoredTargets(ConfigStore.inMemory(), _ -> {}, _ -> {}),
                _ -> {
                    throw new IllegalStateException("these tests have no adapters");
                },
                new KeysFeature.Local(
                        new DataKeys(KeyLog.inMemory(), TreeMap::new, InstantSource.system()),
                        folder,
                        Optional.empty(),
                        false));
    }
}
