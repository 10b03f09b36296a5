package dev.trimtab.api.gnmi;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Sends the warnings of a call in its trailers: gNMI's messages have no place for them. */
final class WarningTrailers implements ServerInterceptor {
    /** Clients refuse metadata of more than 8 KiB. */
    private static final int WARNINGS_MAX = 5;

    private static final Metadata.Key<String> WARNING =
            Metadata.Key.of("trimtab-warning", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<Queue<String>> WARNINGS = Context.key("warnings");

    /** Adds lines of ASCII to the call that is being answered. */
    static void add(List<String> warnings) {
        Objects.requireNonNull(WARNINGS.get(), "an RPC came past its interceptors")
                .addAll(warnings);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Queue<String> warnings = new ConcurrentLinkedQueue<>();
        var warning = new ForwardingServerCall.SimpleForwardingServerCall<>(call) {
            @Override
            public void close(Status status, Metadata trailers) {
                warnings.stream().limit(WARNINGS_MAX).forEach(line -> trailers.put(WARNING, line));
                super.close(status, trailers);
            }
        };
        return Contexts.interceptCall(Context.current().withValue(WARNINGS, warnings), warning, headers, next);
    }
}
