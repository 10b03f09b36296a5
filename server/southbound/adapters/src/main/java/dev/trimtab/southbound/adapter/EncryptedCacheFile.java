package dev.trimtab.southbound.adapter;

import dev.trimtab.adapter.kit.CacheFile;
import dev.trimtab.adapter.kit.DurableFile;
import dev.trimtab.core.log.encryption.DataKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file of an adapter's cache, encrypted with the data key.
 *
 * @param plain its name without the ending {@code .encrypted}; an earlier release may have left it there in the clear
 */
record EncryptedCacheFile(Path plain, DataKey key) implements CacheFile {
    private static final String PURPOSE = "adapter-cache";

    @Override
    public Optional<byte[]> read() throws IOException {
        Optional<byte[]> earlier = new DurableFile(plain).read();
        if (earlier.isPresent()) {
            write(earlier.get());
            Files.deleteIfExists(beside(".next"));
            Files.delete(plain);
        }
        return new DurableFile(beside(".encrypted")).read().flatMap(this::decrypt);
    }

    private Optional<byte[]> decrypt(byte[] encrypted) {
        try {
            return Optional.of(key.decrypt(PURPOSE, encrypted));
        } catch (IOException _) {
            return Optional.empty(); // of a server with another key; a cache may be lost
        }
    }

    @Override
    public void write(byte[] content) throws IOException {
        new DurableFile(beside(".encrypted")).write(key.encrypt(PURPOSE, content));
    }

    private Path beside(String ending) {
        return plain.resolveSibling(plain.getFileName() + ending);
    }
}
