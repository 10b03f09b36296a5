package dev.trimtab.adapter.open5gs;

import dev.trimtab.adapter.kit.Adapter;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import dev.trimtab.model.ModelId;
import java.io.IOException;

/** The adapter {@code open5gs}. Its only setting is {@code forget}. */
public final class Open5gsAdapter implements Adapter {
    @Override
    public String name() {
        return "open5gs";
    }

    @Override
    public boolean serves(ModelId model) {
        return model.name().equals("aether") && model.version().startsWith("2.1.");
    }

    /** Several enterprises may have the same database, and must not take each other's subscribers. */
    @Override
    public boolean isShared() {
        return true;
    }

    @Override
    public Backend start(AdapterContext context) throws IOException {
        for (String setting : context.settings().keySet()) {
            if (!setting.equals("forget")) {
                throw new IllegalArgumentException("the adapter open5gs has no setting " + setting + ", only forget");
            }
        }
        return new ObjectsBackend(
                new Open5gsTranslation(),
                new Open5gsClient(context),
                ObjectsSettings.defaults(),
                context,
                ObjectsSettings.forgotten(context.settings()));
    }
}
