package dev.trimtab.adapter.git;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.io.File;
import java.io.IOException;
import org.eclipse.jgit.internal.storage.file.FileRepository;
import org.eclipse.jgit.lib.AnyObjectId;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectLoader;
import org.eclipse.jgit.lib.ObjectReader;

/**
 * A clone as a push reads it. JGit walks all folders of the remote's commit to find the objects that it need not send, so this keeps them
 * in memory. A collection of garbage must not use it: its reader cannot copy packed objects.
 */
final class PushedClone extends FileRepository {
    private static final int BYTES_MAX = 32 << 20;
    private static final int ENTRY_BYTES = 160;

    private final Cache<ObjectId, byte[]> folders = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(BYTES_MAX)
            .<ObjectId, byte[]>weigher((_, bytes) -> ENTRY_BYTES + bytes.length)
            .softValues()
            .build();

    PushedClone(File folder) throws IOException {
        super(folder);
    }

    @Override
    public ObjectReader newObjectReader() {
        ObjectReader files = super.newObjectReader();
        return new ObjectReader.Filter() {
            @Override
            protected ObjectReader delegate() {
                return files;
            }

            @Override
            public ObjectLoader open(AnyObjectId id, int type) throws IOException {
                if (type != Constants.OBJ_TREE) {
                    return files.open(id, type);
                }
                byte[] bytes = folders.getIfPresent(id);
                if (bytes == null) {
                    bytes = files.open(id, type).getCachedBytes();
                    folders.put(id.copy(), bytes);
                }
                return new ObjectLoader.SmallObject(type, bytes);
            }
        };
    }
}
