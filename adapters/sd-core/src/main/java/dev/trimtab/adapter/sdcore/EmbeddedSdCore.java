package dev.trimtab.adapter.sdcore;

import dev.trimtab.adapter.kit.Adapter;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.model.ModelId;
import java.io.IOException;

/** The SD-Core adapter inside the server. Its settings have the names of the options of {@link SdCoreAdapter}'s process. */
public final class EmbeddedSdCore implements Adapter {
    @Override
    public String name() {
        return "sd-core";
    }

    @Override
    public boolean serves(ModelId model) {
        return model.name().equals("aether") && model.version().startsWith("2.1.");
    }

    /** Several enterprises may have the same core, and must not take each other's objects. */
    @Override
    public boolean isShared() {
        return true;
    }

    @Override
    public Backend start(AdapterContext context) throws IOException {
        Arguments.Cores cores = Arguments.ofSettings(context.settings());
        return new ObjectsBackend(
                new SdCoreTranslation(),
                SdCoreAdapter.client(
                        cores.patience(),
                        context.encryptedFile(Subscribers.FILE),
                        cores.options(),
                        context.access().proxies()),
                cores.patience().objects(),
                context,
                cores.options().forgotten());
    }
}
