package dev.trimtab.adapter.kit;

import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** A backend's own keys and values in the server's store: durable, encrypted and part of every backup. Thread-safe. */
public interface Storage {
    /** The entries whose keys begin with a prefix. */
    SortedMap<String, String> read(String prefix) throws IOException;

    /**
     * Returns when the changes are durable. Each entry is written as a whole; after a failure some of them may be written.
     *
     * @param changes a null value deletes its key
     */
    void write(Map<String, @Nullable String> changes) throws IOException;

    /** Changes when the store is restored from a backup. What was written in another generation may be out of date. */
    long generation();
}
