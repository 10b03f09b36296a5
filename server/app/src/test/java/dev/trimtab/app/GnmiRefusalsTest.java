package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.trimtab.api.rest.BadTokens;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.proto.gnmi.CapabilityRequest;
import dev.trimtab.proto.gnmi.Encoding;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.Subscription;
import dev.trimtab.proto.gnmi.SubscriptionList;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.store.raft.RaftConfigStore;
import dev.trimtab.store.raft.RaftSettings;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every call of gNMI: without good credentials, and for the target of another enterprise. A call that is added without a request here fails. */
class GnmiRefusalsTest {
    private static final dev.trimtab.proto.gnmi.Path PREFIX =
            dev.trimtab.proto.gnmi.Path.newBuilder().setTarget("umbrella").build();
    private static final dev.trimtab.proto.gnmi.Path SITE = GnmiPaths.encode(dev.trimtab.model.Path.parse("/site"));

    private static final Map<String, Message> REQUESTS = Map.of(
            "Capabilities", CapabilityRequest.getDefaultInstance(),
            "Get",
                    GetRequest.newBuilder()
                            .setPrefix(PREFIX)
                            .addPath(SITE)
                            .setEncoding(Encoding.JSON_IETF)
                            .build(),
            "Set", SetRequest.newBuilder().setPrefix(PREFIX).addDelete(SITE).build(),
            "Subscribe",
                    SubscribeRequest.newBuilder()
                            .setSubscribe(SubscriptionList.newBuilder()
                                    .setPrefix(PREFIX)
                                    .setMode(SubscriptionList.Mode.ONCE)
                                    .addSubscription(Subscription.newBuilder().setPath(SITE)))
                            .build());
    /** What somebody of another enterprise is answered; all models are everybody's. */
    private static final Map<String, Status.Code> HIDDEN = Map.of(
            "Capabilities", Status.Code.OK,
            "Get", Status.Code.NOT_FOUND,
            "Set", Status.Code.NOT_FOUND,
            "Subscribe", Status.Code.NOT_FOUND);

    /** What somebody is answered who may only read. It also shows that there is something to hide. */
    private static final Map<String, Status.Code> READER = Map.of(
            "Capabilities", Status.Code.OK,
            "Get", Status.Code.OK,
            "Set", Status.Code.PERMISSION_DENIED,
            "Subscribe", Status.Code.OK);

    private static RunningServer server;
    private static ManagedChannel channel;
    private static Map<String, String> badTokens = Map.of();

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        server = new RunningServer(folder, Map.of());
        server.addUser("anna", "'enterprise-administrator@acme'");
        server.send(
                "PUT",
                "/system/v1.0.x/system/system/targets/target/umbrella",
                "{'model': 'aether', 'version': '2.1.0'}");
        server.send("PUT", "/aether/v2.1.x/umbrella/site/rome", "{}");
        String token =
                server.send("POST", "/api/v1/login", "").body().path("token").asText();
        server.restart(() -> badTokens = badTokens(token, folder));
        channel = NettyChannelBuilder.forAddress("127.0.0.1", server.gnmiPort())
                .usePlaintext()
                .build();
    }

    /** Signed with the key that is in the server's store. */
    private static Map<String, String> badTokens(String token, Path folder) {
        var key = ServerConfig.parse(RunningServer.settings(folder)).dataKey().read();
        try (var store = RaftConfigStore.open(RaftSettings.singleNode(folder.resolve("data"), key))) {
            return BadTokens.of(token, store);
        }
    }

    @AfterAll
    static void stop() {
        channel.shutdownNow();
        server.close();
    }

    static Collection<MethodDescriptor<?, ?>> calls() {
        return gNMIGrpc.getServiceDescriptor().getMethods();
    }

    @ParameterizedTest
    @MethodSource("calls")
    void callAsksWhoItIsAndHidesWhatBelongsToOthers(MethodDescriptor<Message, Message> call) throws Exception {
        String name = String.valueOf(call.getBareMethodName());

        assertThat(status(call, "")).isEqualTo(Status.Code.UNAUTHENTICATED);
        for (Map.Entry<String, String> bad : badTokens.entrySet()) {
            assertThat(status(call, "Bearer " + bad.getValue()))
                    .as(bad.getKey())
                    .isEqualTo(Status.Code.UNAUTHENTICATED);
        }
        assertThat(status(call, RunningServer.basic("reader", RunningServer.PASSWORD)))
                .isEqualTo(READER.get(name));
        for (String user : new String[] {"anna", "nobody"}) {
            assertThat(status(call, RunningServer.basic(user, RunningServer.PASSWORD)))
                    .as(user)
                    .isEqualTo(HIDDEN.get(name));
        }
    }

    private static Status.Code status(MethodDescriptor<Message, Message> method, String authorization)
            throws Exception {
        var metadata = new Metadata();
        if (!authorization.isEmpty()) {
            metadata.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), authorization);
        }
        var ended = new CompletableFuture<Status>();
        ClientCall<Message, Message> call = channel.newCall(method, CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        ended.complete(status);
                    }
                },
                metadata);
        call.request(Integer.MAX_VALUE);
        call.sendMessage(REQUESTS.get(method.getBareMethodName()));
        call.halfClose();
        return ended.get(30, TimeUnit.SECONDS).getCode();
    }
}
