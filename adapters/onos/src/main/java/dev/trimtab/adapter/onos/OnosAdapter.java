package dev.trimtab.adapter.onos;

import dev.trimtab.adapter.kit.Adapter;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import dev.trimtab.model.ModelId;
import java.io.IOException;
import java.util.Map;
import java.util.Set;

/** The adapter {@code onos}: slices for a target of {@code aether}, the network for one of {@code fabric}. Source: ADR 73. */
public final class OnosAdapter implements Adapter {
    private static final ModelId FABRIC = new ModelId("fabric", "1.0.0");

    @Override
    public String name() {
        return "onos";
    }

    @Override
    public boolean serves(ModelId model) {
        return model.equals(FABRIC)
                || (model.name().equals("aether") && model.version().startsWith("2.1."));
    }

    @Override
    public void checkOptions(Map<String, String> options) {
        var _ = Onos.readBack(options);
    }

    @Override
    public Backend start(AdapterContext context) throws IOException {
        if (!Set.of("forget").containsAll(context.settings().keySet())) {
            throw new IllegalArgumentException("the adapter onos has only the setting forget");
        }
        var onos = Onos.of(context.options(), context.access());
        boolean isNetwork = context.model().id().equals(FABRIC);
        return new ObjectsBackend(
                isNetwork ? new NetworkTranslation() : new SlicingTranslation(""),
                isNetwork ? new NetworkClient(onos) : new SlicingClient(onos),
                ObjectsSettings.defaults(),
                context,
                ObjectsSettings.forgotten(context.settings()));
    }
}
