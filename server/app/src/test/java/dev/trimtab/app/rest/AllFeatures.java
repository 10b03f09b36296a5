package dev.trimtab.app.rest;

import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.app.FeatureList;
import dev.trimtab.core.southbound.UnrestoredTargets;
import dev.trimtab.core.store.ConfigStore;
import java.nio.file.Path;

/** The REST fixture with the features of production. */
public final class AllFeatures {
    private AllFeatures() {}

    public static RestFixture rest(Path folder) {
        return new RestFixture(
                folder,
                FeatureList.of(
                        folder, folder, new UnrestoredTargets(ConfigStore.inMemory(), _ -> {}), _ -> {
                    throw new IllegalStateException("these tests have no adapters");
                }));
    }
}
