package dev.trimtab.api.gnmi;

import dev.trimtab.engine.failure.Failure;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Carries one call to the leader and its answers back, as bytes. Each side gets a message only when it has room for it. */
final class ForwardedCall extends ServerCall.Listener<InputStream> {
    /** In the trailers of each status that the leader itself has sent. */
    static final Metadata.Key<String> ANSWERED = Metadata.Key.of("trimtab-answered", Metadata.ASCII_STRING_MARSHALLER);

    private static final Set<Status.Code> OF_CONNECTION =
            Set.of(Status.Code.UNAVAILABLE, Status.Code.CANCELLED, Status.Code.INTERNAL, Status.Code.UNKNOWN);

    private final ServerCall<InputStream, InputStream> client;
    private final ClientCall<InputStream, InputStream> leader;
    private final Supplier<Failure> whenLost;
    private final AtomicBoolean requestWaits = new AtomicBoolean();
    private final AtomicBoolean answerWaits = new AtomicBoolean();
    private volatile @Nullable StatusRuntimeException refusal;

    /** @param whenLost what the client is told if the connection to the leader breaks */
    ForwardedCall(ServerCall<InputStream, InputStream> client, Channel channel, Supplier<Failure> whenLost) {
        this.client = client;
        this.leader = channel.newCall(client.getMethodDescriptor(), CallOptions.DEFAULT);
        this.whenLost = whenLost;
    }

    ForwardedCall start(Metadata headers) {
        Sender.of(client).writeTo(headers);
        leader.start(new Answers(), headers);
        leader.request(1);
        client.request(1);
        return this;
    }

    @Override
    public void onMessage(InputStream message) {
        if (refusal != null) {
            return;
        }
        try {
            leader.sendMessage(copy(message));
        } catch (StatusRuntimeException e) { // this node has no memory for it
            refusal = e;
            leader.cancel("refused by the node that forwards", e);
            return;
        }
        requestWaits.set(true);
        nextRequest();
    }

    private void nextRequest() {
        boolean isOnly = client.getMethodDescriptor().getType().clientSendsOneMessage();
        if ((isOnly || leader.isReady()) && requestWaits.getAndSet(false)) {
            client.request(1);
        }
    }

    private void nextAnswer() {
        boolean isOnly = client.getMethodDescriptor().getType().serverSendsOneMessage();
        if ((isOnly || client.isReady()) && answerWaits.getAndSet(false)) {
            leader.request(1);
        }
    }

    /** gRPC closes a message's stream when the listener returns. */
    private static InputStream copy(InputStream message) {
        try {
            return new ByteArrayInputStream(message.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void onHalfClose() {
        if (refusal == null) {
            leader.halfClose();
        }
    }

    @Override
    public void onCancel() {
        leader.cancel("the client has left", null);
    }

    @Override
    public void onReady() {
        nextAnswer();
    }

    static void fail(ServerCall<?, ?> call, StatusRuntimeException failure) {
        call.close(failure.getStatus(), Objects.requireNonNullElseGet(failure.getTrailers(), Metadata::new));
    }

    private final class Answers extends ClientCall.Listener<InputStream> {
        @Override
        public void onHeaders(Metadata headers) {
            client.sendHeaders(headers);
        }

        @Override
        public void onMessage(InputStream message) {
            client.sendMessage(copy(message));
            answerWaits.set(true);
            nextAnswer();
        }

        @Override
        public void onReady() {
            nextRequest();
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            StatusRuntimeException own = refusal;
            if (own != null) {
                fail(client, own);
            } else if (trailers.removeAll(ANSWERED) == null && OF_CONNECTION.contains(status.getCode())) {
                fail(client, GnmiFailures.ofSet(whenLost.get().asException()));
            } else {
                client.close(status, trailers);
            }
        }
    }
}
