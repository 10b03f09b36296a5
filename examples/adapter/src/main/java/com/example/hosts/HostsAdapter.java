package com.example.hosts;

import dev.trimtab.adapter.kit.Adapter;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import dev.trimtab.model.ModelId;
import java.io.IOException;

/** The adapter {@code name-server}. */
public final class HostsAdapter implements Adapter {
    @Override
    public String name() {
        return "name-server";
    }

    @Override
    public boolean serves(ModelId model) {
        return model.equals(HostsModel.ID);
    }

    @Override
    public Backend start(AdapterContext context) throws IOException {
        if (!context.options().isEmpty() || !context.settings().isEmpty()) {
            throw new IllegalArgumentException("the adapter name-server has no options and no settings");
        }
        return new ObjectsBackend(new HostsTranslation(), new HostsClient(), ObjectsSettings.defaults(), context);
    }
}
