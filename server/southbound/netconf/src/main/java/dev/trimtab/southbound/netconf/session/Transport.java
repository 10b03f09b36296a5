package dev.trimtab.southbound.netconf.session;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;

/**
 * The byte streams of one session.
 *
 * @param closed completes when the connection has ended; to complete it ends the connection
 * @param identity the fingerprint of the host key, with a mark if a second device has that key
 * @param user the account that has logged in
 */
public record Transport(
        InputStream in, OutputStream out, CompletableFuture<Boolean> closed, String identity, String user) {}
