package dev.trimtab.southbound.adapter;

import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Settings of the adapters inside the server.
 *
 * @param cache folder for what adapters can fetch again; {@code adapter-cache}, default beside the data folder, with its name and {@code .cache}
 * @param settings by the adapters' names; {@code adapters.NAME.KEY}
 */
public record AdapterConfig(Path cache, Map<String, Map<String, String>> settings) {
    /** The key of an adapter's setting, with the adapter's name and the rest as groups. */
    public static final Pattern KEY = Pattern.compile("adapters\\.([a-z][a-z0-9-]*)\\.([a-z][a-z0-9-]*)");

    public AdapterConfig {
        settings = Map.copyOf(settings);
    }
}
