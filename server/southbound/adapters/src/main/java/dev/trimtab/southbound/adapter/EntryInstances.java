package dev.trimtab.southbound.adapter;

import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.entries.EntryEngine;
import dev.trimtab.engine.schema.LoadedModel;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** The running engine of an adapter for entries, with one instance in front of it for each version of the model. Not thread-safe. */
final class EntryInstances implements AutoCloseable {
    final EntryEngine engine;
    private final Map<LoadedModel, AdapterInstance> instances = new HashMap<>();

    EntryInstances(EntryEngine engine) {
        this.engine = engine;
    }

    /** Returns the name on the in-process transport for the targets of a context's model. */
    String address(AdapterContext context) throws IOException {
        AdapterInstance instance = instances.get(context.model());
        if (instance == null) {
            instance = new AdapterInstance(engine.backend(context.model()), context);
            instances.put(context.model(), instance);
        }
        return instance.address();
    }

    @Override
    public void close() {
        try {
            instances.values().forEach(AdapterInstance::close);
        } finally {
            engine.close();
        }
    }
}
