package dev.trimtab.api.rest.http;

import java.net.URI;
import java.util.Optional;
import java.util.Set;

/**
 * How REST is served.
 *
 * @param origins other sites whose pages may use the server like its own; {@code rest-origins}, default none
 * @param url where people reach the server, if that is not where it listens; {@code rest-url}, default none
 * @param proxies in front of the server that say for whom they ask; {@code rest-proxies}, default none
 * @param compressionLevel of gzip, 0 for none; {@code rest-compression-level}, default 6
 * @param requestsPerSecond most requests of one user in a second, 0 for any number; {@code rest-requests-per-second}, default 0
 */
public record HttpSettings(
        Set<String> origins, Optional<URI> url, Proxies proxies, int compressionLevel, int requestsPerSecond) {
    public HttpSettings {
        origins = Set.copyOf(origins);
    }
}
