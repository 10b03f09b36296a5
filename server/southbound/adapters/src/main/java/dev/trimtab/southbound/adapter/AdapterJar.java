package dev.trimtab.southbound.adapter;

import dev.trimtab.adapter.kit.Adapter;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The adapters of one jar of the plugin folder. The jar sees the program's classes. */
public final class AdapterJar implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AdapterJar.class);

    private final URLClassLoader loader;
    private final List<Adapter> adapters;

    private AdapterJar(URLClassLoader loader) {
        this.loader = loader;
        this.adapters = ServiceLoader.load(Adapter.class, loader).stream()
                .filter(provider -> loader.equals(provider.type().getClassLoader()))
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    /** Loads the adapters that a jar declares; there may be none. */
    public static AdapterJar open(Path jar) throws AdapterException, IOException {
        var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, AdapterJar.class.getClassLoader());
        try {
            return new AdapterJar(loader);
        } catch (ServiceConfigurationError | LinkageError e) {
            loader.close();
            throw new AdapterException("an adapter cannot be created: " + e.getMessage(), e);
        }
    }

    public boolean isEmpty() {
        return adapters.isEmpty();
    }

    List<Adapter> adapters() {
        return adapters;
    }

    @Override
    public void close() {
        try {
            loader.close();
        } catch (IOException e) {
            log.atWarn().setCause(e).log("the jar of an adapter does not close");
        }
    }
}
