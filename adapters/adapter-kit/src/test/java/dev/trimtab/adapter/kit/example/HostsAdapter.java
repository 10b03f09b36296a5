package dev.trimtab.adapter.kit.example;

import dev.trimtab.adapter.kit.Adapter;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import dev.trimtab.model.ModelId;
import java.io.IOException;

/** The adapter {@code hosts}. */
public final class HostsAdapter implements Adapter {
    @Override
    public String name() {
        return "hosts";
    }

    @Override
    public boolean serves(ModelId model) {
        return model.equals(new ModelId("hosts", "1.0.0"));
    }

    @Override
    public Backend start(AdapterContext context) throws IOException {
        if (!context.options().isEmpty() || !context.settings().isEmpty()) {
            throw new IllegalArgumentException("the adapter hosts has no options and no settings");
        }
        return new ObjectsBackend(new HostsTranslation(), new HostsClient(), ObjectsSettings.defaults(), context);
    }
}
