package dev.trimtab.api.gnmi;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Sends any bytes to any method. */
final class RawBytes {
    private static final Marshaller<byte[]> BYTES = new Marshaller<>() {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    };

    private RawBytes() {}

    /**
     * How the server ends a call.
     *
     * @param half whether the client then says that this was all
     */
    static Status send(Channel channel, String method, CallOptions options, boolean half, byte[]... messages) {
        var ended = new CompletableFuture<Status>();
        ClientCall<byte[], byte[]> call = open(channel, method, options, ended);
        for (byte[] message : messages) {
            call.sendMessage(message);
        }
        if (half) {
            call.halfClose();
        }
        return ended.orTimeout(10, TimeUnit.SECONDS).join();
    }

    /** A call that was sent nothing yet. */
    static ClientCall<byte[], byte[]> open(
            Channel channel, String method, CallOptions options, CompletableFuture<Status> ended) {
        var descriptor = MethodDescriptor.newBuilder(BYTES, BYTES)
                .setType(MethodType.BIDI_STREAMING)
                .setFullMethodName(method)
                .build();
        ClientCall<byte[], byte[]> call = channel.newCall(descriptor, options);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        ended.complete(status);
                    }
                },
                new Metadata());
        call.request(Integer.MAX_VALUE);
        return call;
    }
}
