package dev.trimtab.adapter.kit.entries;

import dev.trimtab.adapter.kit.Adapter;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.model.ModelId;
import java.io.IOException;

/** An adapter whose system has one object for each entry of the model. One instance serves all targets, and all versions of the model. */
public interface EntryAdapter extends Adapter {
    /**
     * Makes the functions for the system. It should not call the system yet.
     *
     * @throws IllegalArgumentException when a setting is wrong; users see the message
     */
    EntrySystem open(AdapterContext context) throws IOException;

    /** By default, it serves each version of the model that has its name. */
    @Override
    default boolean serves(ModelId model) {
        return model.name().equals(name());
    }

    @Override
    default boolean isShared() {
        return true;
    }

    @Override
    default Backend start(AdapterContext context) throws IOException {
        return new EntryEngine(name(), open(context), context).onlyBackend(context.model());
    }
}
