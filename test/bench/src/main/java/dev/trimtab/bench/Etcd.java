package dev.trimtab.bench;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** One real etcd with its defaults, so with an fsync before each answer, asked through the same gRPC client as the server. */
final class Etcd implements AutoCloseable {
    private static final MethodDescriptor<byte[], byte[]> PUT = Echo.method("etcdserverpb.KV/Put");
    private static final int START_SECONDS = 60;

    private final Process process;
    private final ManagedChannel channel;

    private Etcd(Process process, int port) {
        this.process = process;
        this.channel = Client.channel(port);
    }

    /** Returns when it takes a put; empty where {@code etcd} is not on the path. */
    static Optional<Etcd> start(Path folder) {
        int port = freePort();
        String clients = "http://127.0.0.1:" + port;
        String peers = "http://127.0.0.1:" + freePort();
        Etcd etcd;
        try {
            etcd = new Etcd(
                    new ProcessBuilder(
                                    "etcd",
                                    "--data-dir=" + folder,
                                    "--listen-client-urls=" + clients,
                                    "--advertise-client-urls=" + clients,
                                    "--listen-peer-urls=" + peers,
                                    "--initial-advertise-peer-urls=" + peers,
                                    "--initial-cluster=default=" + peers)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start(),
                    port);
        } catch (IOException _) {
            return Optional.empty();
        }
        try {
            etcd.put(
                    "ready",
                    "",
                    CallOptions.DEFAULT.withWaitForReady().withDeadlineAfter(START_SECONDS, TimeUnit.SECONDS));
            return Optional.of(etcd);
        } catch (RuntimeException e) {
            etcd.close();
            throw e;
        }
    }

    private static int freePort() {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException("no port is free", e);
        }
    }

    void put(String key, String value) {
        put(key, value, CallOptions.DEFAULT);
    }

    /** A PutRequest has the key in field 1 and the value in field 2. */
    private void put(String key, String value, CallOptions options) {
        byte[] request = UnknownFieldSet.newBuilder()
                .addField(1, text(key))
                .addField(2, text(value))
                .build()
                .toByteArray();
        var _ = ClientCalls.blockingUnaryCall(channel, PUT, options, request);
    }

    private static UnknownFieldSet.Field text(String text) {
        return UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFromUtf8(text))
                .build();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        process.destroyForcibly().onExit().join();
    }
}
