package dev.trimtab.adapter.kit;

import java.net.URI;
import java.nio.file.Path;

/** What administrators allow the adapters of one target to use: the lists in its {@code adapter-access}. Thread-safe. */
public interface Access {
    /** Refuses an address whose host, with its port, is not listed. */
    void requireHost(URI address) throws BackendRefusedException;

    /** Refuses the URL or path of a Git repository that is not listed. */
    void requireRepository(String repository) throws BackendRefusedException;

    /**
     * A folder of credentials, with files such as {@code ca.crt}, {@code token}, {@code username} and {@code password}.
     *
     * @throws BackendRefusedException when the name is not listed, or there is no such folder
     */
    Path credentials(String name) throws BackendRefusedException;
}
