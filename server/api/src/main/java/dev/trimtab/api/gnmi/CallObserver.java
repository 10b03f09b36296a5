package dev.trimtab.api.gnmi;

import static java.util.Objects.requireNonNull;

import dev.trimtab.instruments.Instruments;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Scope;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts, times and traces every RPC, also one that is refused for its credentials. */
final class CallObserver implements ServerInterceptor {
    private static final String EDGE = "gnmi";
    private static final String SUBSCRIBE = "gnmi.gNMI/Subscribe";
    private static final Map<String, Metadata.Key<String>> TRACE_HEADERS = Stream.of("traceparent", "tracestate")
            .collect(Collectors.toMap(name -> name, name -> Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER)));

    private final Instruments instruments;

    CallObserver(Instruments instruments) {
        this.instruments = instruments;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        var observed = new Observed<>(call, headers);
        return new SimpleForwardingServerCallListener<>(next.startCall(observed, headers)) {
            @Override
            public void onHalfClose() { // a unary call is answered here
                try (Scope _ = observed.span.makeCurrent()) {
                    super.onHalfClose();
                }
            }

            @Override
            public void onCancel() {
                observed.end(Status.Code.CANCELLED);
                super.onCancel();
            }

            @Override
            public void onComplete() { // gRPC itself has closed it, unless it is counted already
                observed.end(Status.Code.UNKNOWN);
                super.onComplete();
            }
        };
    }

    private final class Observed<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final long start = System.nanoTime();
        private final AtomicBoolean isOver = new AtomicBoolean();
        private final String method;
        private final Span span;

        Observed(ServerCall<Q, A> call, Metadata headers) {
            super(call);
            method = call.getMethodDescriptor().getFullMethodName();
            span = method.equals(SUBSCRIBE)
                    ? Span.getInvalid()
                    : instruments.tracing().call(method, name -> headers.get(requireNonNull(TRACE_HEADERS.get(name))));
            if (method.equals(SUBSCRIBE)) {
                instruments.metrics().subscription(EDGE, 1);
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            end(status.getCode());
            super.close(status, trailers);
        }

        void end(Status.Code code) {
            if (isOver.compareAndSet(false, true)) {
                instruments.metrics().call(EDGE, method, code.name(), System.nanoTime() - start);
                if (method.equals(SUBSCRIBE)) {
                    instruments.metrics().subscription(EDGE, -1);
                }
                span.setAttribute("rpc.grpc.status_code", code.value())
                        .setStatus(code == Status.Code.OK ? StatusCode.UNSET : StatusCode.ERROR)
                        .end();
            }
        }
    }
}
