package dev.trimtab.adapter.ocudu;

import dev.trimtab.adapter.kit.Adapter;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.http.Authorities;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import dev.trimtab.model.ModelId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The adapter {@code ocudu}. Source: ADR 72. */
public final class OcuduAdapter implements Adapter {
    @Override
    public String name() {
        return "ocudu";
    }

    @Override
    public boolean serves(ModelId model) {
        return model.name().equals("aether") && model.version().startsWith("2.1.");
    }

    /** Enterprises may share a base station, and must not set the shares of each other's slices. */
    @Override
    public boolean isShared() {
        return true;
    }

    @Override
    public Backend start(AdapterContext context) throws IOException {
        Map<String, String> settings = context.settings();
        if (!Set.of("authorities", "forget").containsAll(settings.keySet())) {
            throw new IllegalArgumentException("the adapter ocudu has only the settings authorities and forget");
        }
        Authorities authorities = Optional.ofNullable(settings.get("authorities"))
                .map(file -> Authorities.of(Path.of(file)))
                .orElse(Authorities.OF_JAVA);
        return new ObjectsBackend(
                new RadioTranslation(),
                new RadioClient(authorities, context.access().proxies()),
                ObjectsSettings.defaults(),
                context,
                ObjectsSettings.forgotten(settings));
    }
}
