package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.Adapter;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.model.ModelId;
import dev.trimtab.plugin.lifecycle.LifecyclePlugin;
import java.util.Map;

/** Deploys a target of the model {@code lifecycle} to its clusters. */
public final class LifecycleAdapter implements Adapter {
    @Override
    public String name() {
        return "lifecycle";
    }

    @Override
    public boolean serves(ModelId model) {
        return model.equals(LifecyclePlugin.ID);
    }

    @Override
    public void checkOptions(Map<String, String> options) {
        var _ = LifecycleSettings.of(Map.of(), options);
    }

    @Override
    public Backend start(AdapterContext context) {
        return new LifecycleBackend(context, LifecycleSettings.of(context.settings(), context.options()));
    }
}
