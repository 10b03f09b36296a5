package dev.trimtab.adapter.kit;

import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.TargetId;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/** What the server gives to an {@link Adapter} that runs inside it. */
public interface AdapterContext {
    /** The target's model, with the module {@code trimtab-adapter} beside it. */
    LoadedModel model();

    /** The backend's {@code option} list. An adapter refuses the names that it does not know. */
    Map<String, String> options();

    /** The server's settings below {@code adapters.NAME}. An adapter refuses the names that it does not know. */
    Map<String, String> settings();

    /** What the target may use. A {@linkplain Adapter#isShared shared} adapter has no target of its own, and may use nothing here. */
    Access access();

    /** What one of the adapter's targets may use at present. */
    Access access(TargetId target);

    /** The names of the adapters inside the server that one of this adapter's targets has at present. */
    default Set<String> adapters(TargetId target) {
        return Set.of();
    }

    Storage storage();

    /** The other running instances of the same adapter. */
    default Siblings siblings() {
        return new Siblings();
    }

    /** To be asked before each write to a system. */
    default Fence fence() {
        return Fence.NONE;
    }

    /** A folder of the backend's own that may be lost at any time. It is neither encrypted nor backed up. */
    Path cacheFolder();

    /** A file in {@link #cacheFolder} for what is confidential. A server encrypts it with its data key; this default, for tests, does not. */
    default CacheFile encryptedFile(String name) {
        return new DurableFile(cacheFolder().resolve(name));
    }
}
