package dev.trimtab.api.rest;

import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * The REST server of one term in which this node leads. It stops only after its last request: the connections are those of the
 * {@link RestFront} and stay open, so a request that it dropped would never end. Thread-safe.
 */
final class LocalLeader implements AutoCloseable {
    private final RestServer server;
    /** The running requests, and one more until it is closed. */
    private final AtomicInteger references = new AtomicInteger(1);

    LocalLeader(RestServer server) {
        this.server = server;
    }

    /** Returns false if it does not take the request. */
    boolean handle(Request request, Response response, Callback callback) throws Exception {
        if (references.getAndUpdate(count -> count == 0 ? 0 : count + 1) == 0) {
            return false;
        }
        Request.addCompletionListener(request, _ -> {
            if (references.decrementAndGet() == 0) {
                Thread.startVirtualThread(server::close); // not on one of its own threads
            }
        });
        return server.handler().handle(request, response, callback);
    }

    /** To be called once. Does not wait for the running requests. */
    @Override
    public void close() {
        if (references.decrementAndGet() == 0) {
            server.close();
        }
    }
}
