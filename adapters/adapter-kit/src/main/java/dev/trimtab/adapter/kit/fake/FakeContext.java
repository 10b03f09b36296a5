package dev.trimtab.adapter.kit.fake;

import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Fence;
import dev.trimtab.adapter.kit.Siblings;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** An {@link AdapterContext} for tests. Its storage is in memory, and it allows everything until told otherwise. Thread-safe. */
public final class FakeContext implements AdapterContext {
    private final LoadedModel model;
    private final Path folder;
    private final Map<String, String> options = new ConcurrentHashMap<>();
    private final Map<String, String> settings = new ConcurrentHashMap<>();
    private final Set<String> forbidden = ConcurrentHashMap.newKeySet();
    private final NavigableMap<String, String> entries = new ConcurrentSkipListMap<>();
    private final AtomicLong generation = new AtomicLong();
    private volatile boolean isLeader = true;
    private volatile Proxies proxies = Proxies.NONE;
    private volatile Siblings siblings = new Siblings();

    /** A context with its cache in {@code folder/cache}, and the credentials NAME in {@code folder/credentials/NAME}. */
    public FakeContext(LoadedModel model, Path folder) {
        this.model = model;
        this.folder = folder;
    }

    public FakeContext option(String name, String value) {
        options.put(name, value);
        return this;
    }

    public FakeContext setting(String name, String value) {
        settings.put(name, value);
        return this;
    }

    public FakeContext proxies(Proxies ofServer) {
        proxies = ofServer;
        return this;
    }

    /** Makes this the context of another instance of the same adapter, as for a second target. */
    public FakeContext beside(FakeContext other) {
        siblings = other.siblings;
        return this;
    }

    @Override
    public Siblings siblings() {
        return siblings;
    }

    /** Forbids a host (with its port, if the address has one), a repository, or the name of credentials. */
    public FakeContext forbid(String name) {
        forbidden.add(name);
        return this;
    }

    /** Puts entries that were read earlier in the place of all present ones, as a restore from a backup does. */
    public void restore(Map<String, String> backup) {
        entries.clear();
        entries.putAll(backup);
        generation.incrementAndGet();
    }

    /** Says whether the {@link #fence} lets the adapter write. */
    public void lead(boolean leads) {
        isLeader = leads;
    }

    @Override
    public Fence fence() {
        return () -> {
            if (!isLeader) {
                throw new BackendUnavailableException("this node does not lead the cluster");
            }
        };
    }

    @Override
    public LoadedModel model() {
        return model;
    }

    @Override
    public Map<String, String> options() {
        return Map.copyOf(options);
    }

    @Override
    public Map<String, String> settings() {
        return Map.copyOf(settings);
    }

    @Override
    public Path cacheFolder() {
        return folder.resolve("cache");
    }

    @Override
    public Access access(TargetId target) {
        return access();
    }

    @Override
    public Access access() {
        return new Access() {
            @Override
            public void requireHost(URI address) throws BackendRefusedException {
                require(String.valueOf(address.getAuthority()));
            }

            @Override
            public Proxies proxies() {
                return proxies;
            }

            @Override
            public void requireRepository(String repository) throws BackendRefusedException {
                require(repository);
            }

            @Override
            public Credentials login(String name) throws BackendRefusedException {
                require(name);
                Path credentials = folder.resolve("credentials").resolve(name);
                if (!Files.isDirectory(credentials)) {
                    throw new BackendRefusedException("there are no credentials " + name);
                }
                return Credentials.in(credentials);
            }
        };
    }

    private void require(String name) throws BackendRefusedException {
        if (forbidden.contains(name)) {
            throw new BackendRefusedException(name + " is not listed in adapter-access");
        }
    }

    @Override
    public Storage storage() {
        return new Storage() {
            @Override
            public SortedMap<String, String> read(String prefix) {
                return new TreeMap<>(entries.subMap(prefix, prefix + Character.MAX_VALUE));
            }

            @Override
            public void write(Map<String, @Nullable String> changes) {
                changes.forEach((key, value) -> entries.compute(key, (_, _) -> value));
            }

            @Override
            public long generation() {
                return generation.get();
            }
        };
    }
}
