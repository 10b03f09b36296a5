package dev.trimtab.adapter.kit;

import java.io.IOException;
import java.util.Optional;

/** A small file that is read and replaced as a whole. One writer at a time. */
public interface CacheFile {
    /** The content; empty if there is none. */
    Optional<byte[]> read() throws IOException;

    /** Replaces the content. */
    void write(byte[] content) throws IOException;
}
