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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A real etcd with its defaults, so with an fsync before each answer, asked through the same gRPC client as the server. */
final class Etcd implements AutoCloseable {
    private static final MethodDescriptor<byte[], byte[]> PUT = Echo.method("etcdserverpb.KV/Put");
    private static final MethodDescriptor<byte[], byte[]> STATUS = Echo.method("etcdserverpb.Maintenance/Status");
    private static final int START_SECONDS = 60;

    private final List<Process> processes;
    private final List<ManagedChannel> channels;
    private final int leader;

    private Etcd(List<Process> processes, List<Integer> ports) {
        this.processes = processes;
        channels = ports.stream().map(Client::channel).toList();
        leader = awaitLeader(channels);
    }

    /** One member. */
    static Optional<Etcd> start(Path folder) {
        return start(folder, 1);
    }

    /** Returns when the leader takes a put; empty where {@code etcd} is not on the path. */
    static Optional<Etcd> start(Path folder, int members) {
        List<Integer> ports = Stream.generate(Etcd::freePort).limit(members).toList();
        List<String> peers = Stream.generate(() -> "http://127.0.0.1:" + freePort())
                .limit(members)
                .toList();
        String all = IntStream.range(0, members)
                .mapToObj(i -> "m" + i + "=" + peers.get(i))
                .collect(Collectors.joining(","));
        List<Process> processes = new ArrayList<>();
        try {
            for (int i = 0; i < members; i++) {
                String clients = "http://127.0.0.1:" + ports.get(i);
                processes.add(new ProcessBuilder(
                                "etcd",
                                "--name=m" + i,
                                "--data-dir=" + folder.resolve("m" + i),
                                "--listen-client-urls=" + clients,
                                "--advertise-client-urls=" + clients,
                                "--listen-peer-urls=" + peers.get(i),
                                "--initial-advertise-peer-urls=" + peers.get(i),
                                "--initial-cluster=" + all)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start());
            }
            return Optional.of(new Etcd(processes, ports));
        } catch (IOException _) {
            return Optional.empty();
        } catch (RuntimeException e) {
            processes.forEach(Process::destroyForcibly);
            throw e;
        }
    }

    private static int awaitLeader(List<ManagedChannel> channels) {
        CallOptions patient = CallOptions.DEFAULT.withWaitForReady().withDeadlineAfter(START_SECONDS, TimeUnit.SECONDS);
        channels.forEach(channel -> put(channel, "ready", "", patient));
        return IntStream.range(0, channels.size())
                .filter(member ->
                        isLeader(ClientCalls.blockingUnaryCall(channels.get(member), STATUS, patient, new byte[0])))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no member of etcd leads"));
    }

    /** The times from a kill of the leader until a follower takes a put, each with three new members; empty without etcd. */
    static Optional<Sample> failOvers(Path folder, int kills) {
        long[] nanos = IntStream.range(0, kills)
                .boxed()
                .flatMap(kill -> start(folder.resolve("kill-" + kill), 3).stream())
                .mapToLong(etcd -> {
                    try (etcd) {
                        return etcd.killLeader();
                    }
                })
                .toArray();
        return nanos.length == 0 ? Optional.empty() : Optional.of(Sample.ofOneByOne(nanos));
    }

    /** A put that went to the dead leader is lost, so each attempt has a short timeout. */
    private long killLeader() {
        ManagedChannel follower = channels.get((leader + 1) % channels.size());
        long killed = System.nanoTime();
        processes.get(leader).destroyForcibly().onExit().join();
        ClusterBench.retry(
                () -> put(follower, "after", "", CallOptions.DEFAULT.withDeadlineAfter(50, TimeUnit.MILLISECONDS)));
        return System.nanoTime() - killed;
    }

    /** A StatusResponse has the leader in field 4, and in field 1 a header with the member in field 2. */
    private static boolean isLeader(byte[] status) {
        try {
            UnknownFieldSet fields = UnknownFieldSet.parseFrom(status);
            UnknownFieldSet header = UnknownFieldSet.parseFrom(
                    fields.getField(1).getLengthDelimitedList().getFirst());
            return header.getField(2).getVarintList().equals(fields.getField(4).getVarintList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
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
        put(channels.get(leader), key, value, CallOptions.DEFAULT);
    }

    /** A PutRequest has the key in field 1 and the value in field 2. */
    private static void put(ManagedChannel channel, String key, String value, CallOptions options) {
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
        channels.forEach(ManagedChannel::shutdownNow);
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
