package dev.trimtab.adapter.kit.internal;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.net.URI;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.regex.Pattern;

/**
 * Carries the trace of a gNMI call to the HTTP requests that an adapter makes for it, and tells the server how long they took.
 * Thread-safe. See ADR 64.
 */
public final class SetTrace {
    private static final Metadata.Key<String> PARENT = Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> REQUEST =
            Metadata.Key.of("trimtab-request", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<SetTrace> CURRENT = Context.key("trimtab-trace");
    private static final Pattern FORM = Pattern.compile("00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}");
    /** Trailers have 8 KiB. */
    private static final int BYTES_MAX = 6000;
    /** A refusal needs most of them. */
    private static final int BYTES_BESIDE_REFUSAL_MAX = 500;
    /** What HTTP/2 counts for a trailer beside its value. */
    private static final int OVERHEAD = 47;

    private static final int REQUESTS_MAX = 64;

    private final String parent;
    private final long began = System.nanoTime();
    private final Queue<String> requests = new ArrayBlockingQueue<>(REQUESTS_MAX);

    private SetTrace(String parent) {
        this.parent = parent;
    }

    /** The trace of the call that this thread works for. */
    public static Optional<SetTrace> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** Work for another thread that belongs to this thread's trace. */
    public static Runnable carried(Runnable work) {
        return Context.ROOT.withValue(CURRENT, CURRENT.get()).wrap(work);
    }

    /** The value of the header {@code traceparent}. */
    public String parent() {
        return parent;
    }

    /**
     * Notes a request that has just ended. Its path is left out: it may name a subscriber.
     *
     * @param start in {@link System#nanoTime}
     * @param status 0 if there was no answer
     */
    public void note(long start, String method, URI uri, int status) {
        String host = uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort());
        var _ = requests.offer(
                (start - began) + " " + (System.nanoTime() - start) + " " + status + " " + method + " " + host);
    }

    /** A service whose calls have a trace, if their clients send one. */
    public static ServerServiceDefinition around(ServerServiceDefinition service) {
        return ServerInterceptors.intercept(service, new ServerInterceptor() {
            @Override
            public <Q, A> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                String parent = headers.get(PARENT);
                if (parent == null || !FORM.matcher(parent).matches()) {
                    return next.startCall(call, headers);
                }
                var trace = new SetTrace(parent);
                return Contexts.interceptCall(
                        Context.current().withValue(CURRENT, trace), trace.reporting(call), headers, next);
            }
        });
    }

    private <Q, A> ServerCall<Q, A> reporting(ServerCall<Q, A> call) {
        return new ForwardingServerCall.SimpleForwardingServerCall<>(call) {
            @Override
            public void close(Status status, Metadata trailers) {
                int room = status.isOk() ? BYTES_MAX : BYTES_BESIDE_REFUSAL_MAX;
                for (String request : requests) {
                    room -= request.length() + OVERHEAD;
                    if (room >= 0) {
                        trailers.put(REQUEST, request);
                    }
                }
                super.close(status, trailers);
            }
        };
    }
}
