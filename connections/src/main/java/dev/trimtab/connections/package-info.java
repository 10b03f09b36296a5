/**
 * What a connection to another system needs: credentials, TLS, an HTTP client and backoff.
 *
 * <p>It needs only the JDK, because the client, the adapter kit and the server all build on it. Source: docs/adr/0092.
 */
@NullMarked
package dev.trimtab.connections;

import org.jspecify.annotations.NullMarked;
