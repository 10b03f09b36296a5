package dev.trimtab.api.gnmi;

import dev.trimtab.api.memory.OpenRequest;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.memory.WorkingMemory;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Objects;

/** Charges a call to its user for as long as it is open. As an interceptor it belongs inside the authentication. */
record CallMemory(RequestMemory memory) implements ServerInterceptor {
    /** The stream, its headers and a thread. */
    private static final long OPEN_BYTES = 12 << 10;

    private static final Context.Key<OpenRequest> REQUEST = Context.key("memory of the call");

    /** That of the call that is being answered. */
    static OpenRequest request() {
        return Objects.requireNonNull(REQUEST.get(), "a call of a user came past its charge");
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String user = Caller.subject().orElse(null);
        if (user == null) {
            return next.startCall(call, headers);
        }
        OpenRequest request;
        try {
            request = new OpenRequest(memory, user, OPEN_BYTES);
        } catch (FailureException e) {
            ForwardedCall.fail(call, GnmiFailures.ofRead(e));
            return new ServerCall.Listener<>() {};
        }
        Context charged = Context.current().withValue(REQUEST, request);
        charged.addListener(_ -> request.close(), Runnable::run); // gRPC cancels the context of every call that ends
        return new SimpleForwardingServerCallListener<>(Contexts.interceptCall(charged, call, headers, next)) {
            // A unary call is answered here.
            @Override
            public void onHalfClose() {
                ScopedValue.where(WorkingMemory.OF_REQUEST, request).run(super::onHalfClose);
            }
        };
    }
}
